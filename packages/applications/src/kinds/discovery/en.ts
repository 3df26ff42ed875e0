import type { ApplicationMessages } from '../../application.ts';
import type { DiscoveryZnode } from './discovery.ts';

const RETURNS = 'An instance registers again when it restarts or reconnects to ZooKeeper.';
const ENABLE = 'set its status to UP (in Spring Cloud, use the serviceregistry actuator endpoint)';

export const en: ApplicationMessages<DiscoveryZnode> = {
  process: ['instance', 'instances'],
  unit: ['service', 'services'],
  copy: ['instance', 'instances'],
  roles: {
    instance: {
      noun: 'instance',
      label: 'instance of service',
      impact: 'Clients will no longer discover it.',
    },
  },
  columns: { name: 'Service', service: 'Service' },
  legend: 'An instance is available if its ephemeral znode exists and its status is UP.',
  advice: {
    gone: () => ({
      consequence: 'Clients cannot find any service instances.',
      fix: 'Check that the services are running and can reach ZooKeeper.',
    }),
    unitsDown: ({ units }) => {
      const [{ name, copies }] = units;
      const disabled = copies.find(({ state }) => state === 'disabled');
      return {
        consequence: `Clients cannot find an instance to call, so requests to ${units.length > 1 ? 'these services' : name} are failing.`,
        fix:
          disabled === undefined
            ? `Check that at least one instance of ${name} is running. If the service was retired, click Forget on the Applications page to remove its instances.`
            : `Instance ${disabled.process} of ${name} is out of service. If this is not intended, ${ENABLE}.`,
      };
    },
  },
  znodes: {
    root: () => ({
      is: 'the registry where services publish their addresses.',
      ifDeleted: `Clients cannot find any service instances. ${RETURNS}`,
    }),
    service: ({ service }) => ({
      is: `the instances of the ${service} service.`,
      ifDeleted: `Clients cannot find any instances of ${service}. ${RETURNS} If the znode has no children, nothing is lost.`,
    }),
    instance: ({ service }) => ({
      is: `the address and status of an instance of ${service}. Written by that instance.`,
      ifDeleted: `Clients stop calling this instance even though it is still running. ${RETURNS}`,
      ifChanged: 'Clients use the new address and status until the instance overwrites them.',
    }),
  },
};
