import type { ApplicationMessages } from '../../application.ts';
import type { Advice, RuleInput } from '../../model/problem.ts';
import { contendersIn } from '../hadoop-elector.ts';
import { STATES } from './commands.ts';
import type { YarnZnode } from './znodes.ts';

const WHY_NOT_ACTIVE =
  'search its log for "Exception handling the winning of election". A queue configuration error or an unrecoverable stored application can prevent a ResourceManager from becoming active.';

function nobodyActive({ model }: RuleInput): Advice {
  const { last } = contendersIn(model);
  return {
    text: 'no ResourceManager is active',
    ...(last === undefined ? {} : { evidence: `${last} won the last election but does not hold the lock.` }),
    consequence: 'Applications cannot be submitted, and running applications cannot get new containers.',
    fix: `Check that the ResourceManagers are running${last === undefined ? '' : `, including ${last}`}. If one is running, ${WHY_NOT_ACTIVE}`,
    copy: STATES,
  };
}

export const en: ApplicationMessages<YarnZnode> = {
  process: ['ResourceManager', 'ResourceManagers'],
  roles: {
    resourceManager: {
      noun: 'ResourceManager',
      label: 'ResourceManager',
      impact: 'It will leave the election. If it is active, a standby ResourceManager may take over.',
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
        'Scheduling stops during each failover. If every election winner fails to become active, YARN is down.',
      fix: `For each ResourceManager, ${WHY_NOT_ACTIVE}`,
      copy: STATES,
    }),
  },
  znodes: {
    lock: () => ({
      is: 'the lock held by the active ResourceManager.',
      ifDeleted:
        'An election starts, and scheduling stops until the winner has loaded the stored applications.',
    }),
    breadcrumb: () => ({
      is: 'the name of the ResourceManager that won the last election.',
      ifDeleted:
        'The next election winner recreates this znode. Until then, ZooKeeper does not show which ResourceManager is active.',
    }),
    root: () => ({
      is: 'the active ResourceManager election for one cluster.',
      ifDeleted: 'No ResourceManager can win the election until one is restarted and recreates this znode.',
    }),
    application: ({ application = '' }) => ({
      is: application === 'HIERARCHIES' ? 'stored applications.' : `stored application ${application}.`,
      ifDeleted:
        'If the application is running, it is lost at the next failover. Use YARN’s own command only for a finished application, and only while the ResourceManagers are stopped.',
    }),
    applications: () => ({
      is: 'stored applications, including their attempts and tokens.',
      ifDeleted: 'Running applications are lost at the next ResourceManager failover or restart.',
    }),
    tokens: () => ({
      is: 'delegation tokens and the keys that sign them.',
      ifDeleted: 'After the next failover, clients that authenticate with these tokens are rejected.',
    }),
    masterKeys: () => ({
      is: 'the keys that sign ApplicationMaster tokens.',
      ifDeleted:
        'After the next failover, running ApplicationMasters cannot authenticate to the ResourceManager.',
    }),
    proxyKey: () => ({
      is: 'the certificate and private key that the web proxy uses to trust ApplicationMasters.',
      ifDeleted: 'After the next failover, the proxy cannot open the HTTPS pages of running applications.',
    }),
    epoch: () => ({
      is: 'the ResourceManager start count, which keeps container IDs unique.',
      ifDeleted: 'The count resets, so container IDs may be reused.',
    }),
    store: () => ({
      is: 'the state that a ResourceManager loads when it becomes active. Its ACL fences the other ResourceManagers.',
      ifDeleted:
        'The active ResourceManager cannot store its state, and running applications are lost on failover.',
    }),
  },
};
