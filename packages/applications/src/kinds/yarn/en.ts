import type { ApplicationMessages } from '../../application.ts';
import type { Advice, RuleInput } from '../../model/problem.ts';
import { contendersIn } from '../hadoop-elector.ts';
import { STATES } from './commands.ts';
import type { YarnZnode } from './znodes.ts';

const WHY_NOT_ACTIVE =
  'look in its log for "Exception handling the winning of election". A mistake in the queue configuration, or a stored application that cannot be recovered, keeps it from becoming active.';

function nobodyActive({ model }: RuleInput): Advice {
  const { last } = contendersIn(model);
  return {
    text: 'no ResourceManager is active',
    ...(last === undefined ? {} : { evidence: `${last} won the last election, but does not hold the lock.` }),
    consequence: 'No application can be submitted, and running ones get no further containers.',
    fix: `The ResourceManagers should run${last === undefined ? '' : `, such as ${last}`}. If one does, ${WHY_NOT_ACTIVE}`,
    copy: STATES,
  };
}

export const en: ApplicationMessages<YarnZnode> = {
  process: ['ResourceManager', 'ResourceManagers'],
  roles: {
    resourceManager: {
      noun: 'ResourceManager',
      label: 'ResourceManager',
      impact: 'It leaves the election. If it is active, a standby ResourceManager can take over.',
    },
  },
  leaders: { active: 'active ResourceManager' },
  summary: ({ facts: { active } }) => {
    if (active?.is === 'held') return `${active.by} is the active ResourceManager.`;
    return active?.is === 'vacant'
      ? 'No ResourceManager is active.'
      : 'The active ResourceManager is unknown.';
  },
  advice: {
    gone: nobodyActive,
    noLeader: nobodyActive,
    leaderChanges: () => ({
      consequence:
        'Scheduling stops during each failover. If every winner fails to become active, YARN is down.',
      fix: `For each ResourceManager, ${WHY_NOT_ACTIVE}`,
      copy: STATES,
    }),
  },
  znodes: {
    lock: () => ({
      is: 'the lock of the active ResourceManager.',
      ifDeleted:
        'An election starts, and scheduling stops until the winner has loaded the stored applications.',
    }),
    breadcrumb: () => ({
      is: 'the name of the ResourceManager that won the last election.',
      ifDeleted: 'The next winner writes it again. Until then, ZooKeeper does not show which one is active.',
    }),
    root: () => ({
      is: 'the election of the active ResourceManager of one cluster.',
      ifDeleted: 'No ResourceManager can win the election until one is restarted and creates it again.',
    }),
    application: ({ application = '' }) => ({
      is: application === 'HIERARCHIES' ? 'stored applications.' : `the stored application ${application}.`,
      ifDeleted:
        "A running application is lost at the next failover. Use YARN's own command only for a finished application, and while the ResourceManagers are stopped.",
    }),
    applications: () => ({
      is: 'stored applications and their attempts, with their tokens.',
      ifDeleted: 'Running applications are lost at the next failover or restart of the ResourceManager.',
    }),
    tokens: () => ({
      is: 'delegation tokens and the keys that sign them.',
      ifDeleted: 'After the next failover, clients that log in with these tokens are refused.',
    }),
    masterKeys: () => ({
      is: 'the keys that sign the tokens of ApplicationMasters.',
      ifDeleted: 'After the next failover, running ApplicationMasters cannot log in to the ResourceManager.',
    }),
    proxyKey: () => ({
      is: 'the certificate and private key with which the web proxy trusts ApplicationMasters.',
      ifDeleted: 'After the next failover, the proxy cannot open the HTTPS pages of running applications.',
    }),
    epoch: () => ({
      is: 'the count of ResourceManager starts, which keeps container ids unique.',
      ifDeleted: 'The count starts again, so container ids can repeat.',
    }),
    store: () => ({
      is: 'the state that a ResourceManager loads when it becomes active. Its ACL fences the other ResourceManagers.',
      ifDeleted:
        'The active ResourceManager cannot store its state, and running applications are lost at the failover.',
    }),
  },
};
