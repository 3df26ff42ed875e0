import { count, type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { Adviser } from '../../model/problem.ts';
import { decoded } from '../../model/reading.ts';
import { causeOf } from './cause.ts';
import type { DubboZnode } from './znodes.ts';

export const enTexts = {
  disabled: (n: number, of: number) => `${count(n)} of ${count(of)} disabled`,
  unproven: 'A persistent registration does not show whether its provider is running.',
  persistent: (n: number, first: string): FindingText => ({
    text: `${plural(n, 'provider is', 'providers are')} registered persistently and may be dead`,
    evidence: `The znode for ${first} is not ephemeral (for example, because of dynamic=false), so it remains after the provider stops.`,
    source: 'registration znode’s Stat',
    consequence: 'If one of these providers dies, consumers keep calling it and those calls fail.',
    fix: `Check that ${first} is accepting connections. With dynamic=true, a registration is removed when its provider stops.`,
  }),
};

const FAILS = 'Calls fail with “No provider available”.';
const RETURNS = 'A provider registers again when it restarts or gets a new session.';
const UNMAPPED =
  'Running consumers keep working, but consumers that start later cannot find providers that use only application-level registration. A provider rewrites its mappings when it restarts.';

const noProvider: Adviser['noProvider'] = ({ units }) => {
  const [first] = units;
  const { service, wanted, askedBy, unmapped, disabled, offered, setting } = causeOf(first);
  const more =
    units.length > 1 ? ` (and ${plural(units.length - 1, 'more service')} without a provider)` : '';
  const consumers = askedBy || 'the consumers';
  const text = `${service} has ${plural(first.consumers ?? 0, 'consumer')} and no provider${more}`;
  if (unmapped !== '')
    return {
      text,
      evidence: `The mapping for ${first.name} is missing or incomplete. Applications running without a registration for this interface: ${unmapped}.`,
      consequence: `A consumer that starts without the mapping cannot find the provider application. ${FAILS}`,
      fix: `Check that the provider application is running. If it is (${unmapped}), check its log to see why it has not written the mapping.`,
    };
  if (disabled !== undefined)
    return {
      text,
      evidence: `All providers of ${service} are disabled, including ${disabled}.`,
      consequence: FAILS,
      fix: `Calls need at least one enabled provider. Check Dubbo Admin and the configuration of ${disabled} to see why it is disabled.`,
    };
  if (offered === null)
    return {
      text,
      evidence: `No provider of ${first.name} is registered here. It is used by ${consumers}.`,
      consequence: `${FAILS} A consumer that also uses another registry may find a provider there.`,
      fix: `Check that a provider of ${service} is running. If one is, check its registry address and group.`,
    };
  const [asked, other] = [wanted, offered].map((key) => key || 'the unversioned service');
  return {
    text: `consumers of ${first.name} request ${asked}, but only ${other} is available${more}`,
    evidence: `No provider matches the version and group requested by ${consumers}.`,
    consequence: FAILS,
    fix: `Check that a provider of ${asked} is running. Alternatively, if the available provider is compatible, set ${setting} on the reference in ${consumers}.`,
  };
};

const instance = ({ application }: Names) => ({
  is: `a running instance of the ${application} application. Written by that instance.`,
  ifDeleted: `Consumers that use application-level discovery stop calling this instance. ${RETURNS}`,
});
const rules = ({ service = '' }: Names) => ({
  is: `rules that override settings or route calls for ${decoded(service)}.`,
  ifDeleted:
    'The rules stop applying immediately, so disabled providers may receive calls. The rules are not recreated automatically.',
});

export const en: ApplicationMessages<DubboZnode> = {
  process: ['process', 'processes'],
  unit: ['service', 'services'],
  copy: ['provider', 'providers'],
  roles: {
    provider: { noun: 'provider', label: 'Dubbo provider', impact: 'Consumers will stop calling it.' },
    consumer: {
      noun: 'consumer',
      label: 'Dubbo consumer',
      impact: 'It will no longer be registered. Providers are not affected.',
    },
  },
  columns: {
    name: 'Service',
    part: 'Version',
    application: 'Application',
    release: 'Release',
    consumers: 'Consumers',
  },
  summary: ({ facts: { providers, consumers, services, isPartial } }) => {
    if (providers == null || services == null) return undefined;
    const who = [
      plural(providers, 'provider'),
      ...(consumers == null ? [] : [plural(consumers, 'consumer')]),
    ];
    const verb = who.length === 1 && providers === 1 ? 'is' : 'are';
    return `${isPartial ? 'At least ' : ''}${who.join(' and ')} ${verb} registered for ${plural(services, 'service')}.`;
  },
  legend:
    'Providers include those registered for the interface and the instances of its mapped applications. Routing rules are not taken into account.',
  advice: {
    gone: () => ({
      consequence: 'No providers or consumers are registered, so new consumers cannot find any services.',
      fix: 'Check that the providers are running and can reach ZooKeeper.',
    }),
    noProvider,
  },
  znodes: {
    root: () => ({
      is: 'the registry of providers and consumers, including mappings and rules.',
      ifDeleted: `Consumers lose their providers, and all rules are lost. ${RETURNS}`,
    }),
    mappings: () => ({ is: 'the applications that provide each interface.', ifDeleted: UNMAPPED }),
    mapping: ({ service }) => ({
      is: `the applications that provide ${service}. Written by providers when they start.`,
      ifDeleted: UNMAPPED,
      ifChanged: 'Consumers look for providers in the applications named in this comma-separated list.',
    }),
    metadata: () => ({
      is: 'service descriptions written at process startup. They do not indicate that the process is still running.',
      ifDeleted:
        'Dubbo Admin loses the descriptions. With metadata-type=remote, consumers that start later cannot use the providers until the providers restart.',
    }),
    config: () => ({
      is: 'shared settings and rules, usually written by Dubbo Admin.',
      ifDeleted:
        'Rules stop applying immediately, and processes start without these settings. The rules and settings are not recreated automatically.',
    }),
    instance,
    groupInstance: instance,
    providers: ({ service = '' }) => ({
      is: `the providers of ${decoded(service)}.`,
      ifDeleted: `Consumers that use interface-level discovery lose all of these providers. ${RETURNS}`,
    }),
    provider: ({ service = '' }) => ({
      is: `a provider of ${decoded(service)}. The znode name is its URL.`,
      ifDeleted: `Consumers that use interface-level discovery stop calling this provider. ${RETURNS}`,
    }),
    consumers: ({ service = '' }) => ({
      is: `a record of the consumers of ${decoded(service)}.`,
      ifDeleted: 'Calls are not affected. A consumer is listed again when it restarts.',
    }),
    configurators: rules,
    routers: rules,
    service: ({ service = '' }) => ({
      is: `the registrations for ${decoded(service)}.`,
      ifDeleted: `Consumers lose the providers under this znode, and any rules stored here are lost. ${RETURNS}`,
    }),
  },
};
