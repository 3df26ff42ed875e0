import { count, type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { Adviser } from '../../model/problem.ts';
import { decoded } from '../../model/reading.ts';
import { causeOf } from './cause.ts';
import type { DubboZnode } from './znodes.ts';

export const enTexts = {
  disabled: (n: number, of: number) => `${count(n)} of ${count(of)} disabled`,
  unproven: 'A persistent registration does not show whether its provider runs.',
  persistent: (n: number, first: string): FindingText => ({
    text: `${plural(n, 'provider is', 'providers are')} registered persistently, and may be dead`,
    evidence: `The znode of ${first} is not ephemeral, as with dynamic=false, so it outlives the provider.`,
    source: 'Stat of the registration',
    consequence: 'Consumers keep calling such a provider after it has died, and those calls fail.',
    fix: `Check that ${first} accepts connections. With dynamic=true, a registration ends when its provider stops.`,
  }),
};

const FAILS = 'Calls fail with “No provider available”.';
const RETURNS = 'A provider registers again when it restarts or gets a new session.';
const UNMAPPED =
  'Running consumers continue, but one that starts later finds no provider that registers only as an application. A provider writes its mappings again when it restarts.';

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
      evidence: `The mapping of ${first.name} is missing or incomplete. Running without a registration of this interface: ${unmapped}.`,
      consequence: `A consumer that starts without the mapping cannot find the providing application. ${FAILS}`,
      fix: `The providing application should run. If it does (${unmapped}), look in its log for why it has not written the mapping.`,
    };
  if (disabled !== undefined)
    return {
      text,
      evidence: `Every provider of ${service} is disabled, such as ${disabled}.`,
      consequence: FAILS,
      fix: `At least one provider should be enabled. Check ${disabled} in Dubbo Admin and in its own settings.`,
    };
  if (offered === null)
    return {
      text,
      evidence: `No provider of ${first.name} is registered here. It is used by ${consumers}.`,
      consequence: `${FAILS} A consumer that also uses another registry may find a provider there.`,
      fix: `A provider of ${service} should run. If one does, check the address and group of its registry.`,
    };
  const [asked, other] = [wanted, offered].map((key) => key || 'the service without a version');
  return {
    text: `consumers of ${first.name} ask for ${asked}, but only ${other} is offered${more}`,
    evidence: `The version and group of ${consumers} match no provider.`,
    consequence: FAILS,
    fix: `A provider of ${asked} should run. If the offered one is compatible, you can instead set ${setting} on the reference in ${consumers}.`,
  };
};

const instance = ({ application }: Names) => ({
  is: `a running instance of the application ${application}. Written by that instance.`,
  ifDeleted: `Consumers that find providers by application stop calling it. ${RETURNS}`,
});
const rules = ({ service = '' }: Names) => ({
  is: `rules that override settings of ${decoded(service)} or route its calls.`,
  ifDeleted:
    'The rules stop applying at once, so disabled providers can receive calls. Nothing writes them again.',
});

export const en: ApplicationMessages<DubboZnode> = {
  process: ['process', 'processes'],
  unit: ['service', 'services'],
  copy: ['provider', 'providers'],
  roles: {
    provider: { noun: 'provider', label: 'Dubbo provider', impact: 'It is no longer called by consumers.' },
    consumer: {
      noun: 'consumer',
      label: 'Dubbo consumer',
      impact: 'It is no longer registered. Providers are not affected.',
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
    'Providers are those of the interface, and the instances of the applications in its mapping. Routing rules are not applied.',
  advice: {
    gone: () => ({
      consequence: 'No provider and no consumer is registered, so a consumer that starts finds no service.',
      fix: 'The providers should run. If they do, check that they can reach ZooKeeper.',
    }),
    noProvider,
  },
  znodes: {
    root: () => ({
      is: 'the registry of providers and consumers, with its mappings and rules.',
      ifDeleted: `Consumers lose their providers, and all rules are lost. ${RETURNS}`,
    }),
    mappings: () => ({ is: 'the applications that provide each interface.', ifDeleted: UNMAPPED }),
    mapping: ({ service }) => ({
      is: `the applications that provide ${service}. Written by providers when they start.`,
      ifDeleted: UNMAPPED,
      ifChanged:
        'Consumers look for providers in the applications that the value lists, separated by commas.',
    }),
    metadata: () => ({
      is: 'descriptions of services, written when a process starts. They do not show that it still runs.',
      ifDeleted:
        'Dubbo Admin loses the descriptions. With metadata-type=remote, consumers that start later cannot use the providers until those restart.',
    }),
    config: () => ({
      is: 'shared settings and rules, usually written by Dubbo Admin.',
      ifDeleted:
        'Rules stop applying at once, and processes start without these settings. Nothing writes them again.',
    }),
    instance,
    groupInstance: instance,
    providers: ({ service = '' }) => ({
      is: `the providers of ${decoded(service)}.`,
      ifDeleted: `Consumers that find providers by interface lose all of them. ${RETURNS}`,
    }),
    provider: ({ service = '' }) => ({
      is: `a provider of ${decoded(service)}. The name is its URL.`,
      ifDeleted: `Consumers that find providers by interface stop calling it. ${RETURNS}`,
    }),
    consumers: ({ service = '' }) => ({
      is: `a record of who consumes ${decoded(service)}.`,
      ifDeleted: 'Calls are not affected. A consumer is listed again when it restarts.',
    }),
    configurators: rules,
    routers: rules,
    service: ({ service = '' }) => ({
      is: `the registrations of ${decoded(service)}.`,
      ifDeleted: `Consumers lose the providers below it, and its rules are lost. ${RETURNS}`,
    }),
  },
};
