import type { ApplicationMessages } from '../../application.ts';
import type { DiscoveryZnode } from './discovery.ts';

const RETURNS = 'An instance registers again when it restarts or reconnects to ZooKeeper.';
const ENABLE = 'set its status to UP, for Spring Cloud through its actuator endpoint serviceregistry';

export const en: ApplicationMessages<DiscoveryZnode> = {
  process: ['instance', 'instances'],
  unit: ['service', 'services'],
  copy: ['instance', 'instances'],
  roles: {
    instance: { noun: 'instance', label: 'instance of service', impact: 'It is no longer found by clients.' },
  },
  columns: { name: 'Service', service: 'Service' },
  legend: 'An instance serves if its ephemeral znode exists and its status is UP.',
  advice: {
    gone: () => ({
      consequence: 'Clients find no instance of any service.',
      fix: 'The services should run. If they do, check that they can reach ZooKeeper.',
    }),
    unitsDown: ({ units }) => {
      const [{ name, copies }] = units;
      const disabled = copies.find(({ state }) => state === 'disabled');
      return {
        consequence: `Clients find no instance to call, so requests to ${units.length > 1 ? 'these services' : name} fail.`,
        fix:
          disabled === undefined
            ? `An instance of ${name} should run. If the service was retired, forget its instances on the page Applications.`
            : `The instance ${disabled.process} of ${name} is out of service. Unless that is intended, ${ENABLE}.`,
      };
    },
  },
  znodes: {
    root: () => ({
      is: 'the registry in which services announce their addresses.',
      ifDeleted: `Clients find no instance of any service. ${RETURNS}`,
    }),
    service: ({ service }) => ({
      is: `the instances of the service ${service}.`,
      ifDeleted: `Clients find no instance of ${service}. ${RETURNS} If the znode has no children, nothing is lost.`,
    }),
    instance: ({ service }) => ({
      is: `the address and status of an instance of ${service}. Written by that instance.`,
      ifDeleted: `Clients stop calling this instance, although it keeps running. ${RETURNS}`,
      ifChanged: 'Clients use the changed address and status until the instance writes its own again.',
    }),
  },
};
