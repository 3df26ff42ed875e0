import type { ApplicationMessages } from '../../application.ts';
import type { Advice, RuleInput } from '../../model/problem.ts';
import { contendersIn } from '../hadoop-elector.ts';
import { statesOf } from './commands.ts';
import type { HdfsZnode } from './znodes.ts';

function nobodyActive({ model, root }: RuleInput): Advice {
  const { last, winner } = contendersIn(model);
  const advice = {
    text: 'no NameNode is active',
    // A NameNode stays active if only its controller stops.
    consequence:
      'Clients cannot read or write files. If only the failover controllers have stopped, the last active NameNode still serves, but nothing takes over from it.',
    copy: statesOf(root),
  };
  if (last === undefined)
    return {
      ...advice,
      fix: 'The NameNodes and their failover controllers (zkfc) should run. List their states:',
    };
  return {
    ...advice,
    evidence:
      winner === undefined
        ? `No failover controller holds the lock. ${last} was the last active NameNode.`
        : `${winner} holds the lock, but has not fenced ${last}, the last active NameNode.`,
    fix: `The NameNode ${last} and its failover controller (zkfc) should run. Another NameNode can take over only after it has fenced this one, so if it stays down, look for fencing errors in the other controller's log and check dfs.ha.fencing.methods. List the states:`,
  };
}

export const en: ApplicationMessages<HdfsZnode> = {
  process: ['NameNode', 'NameNodes'],
  roles: {
    nameNode: {
      noun: 'NameNode',
      label: 'NameNode',
      impact: "It is the session of the NameNode's failover controller. A standby NameNode can take over.",
    },
  },
  leaders: { active: 'active NameNode' },
  summary: ({ facts: { active } }) => {
    if (active?.is === 'held') return `${active.by} is the active NameNode.`;
    return active?.is === 'vacant' ? 'No NameNode is active.' : 'The active NameNode is unknown.';
  },
  advice: {
    gone: nobodyActive,
    noLeader: nobodyActive,
    leaderChanges: ({ root }) => ({
      consequence: 'Clients wait during each failover. If every winner fails to become active, HDFS is down.',
      fix: 'Look in the logs of the failover controllers (zkfc) for failed health checks, expired sessions and failed transitions to active.',
      copy: statesOf(root),
    }),
  },
  znodes: {
    lock: () => ({
      is: "the lock of the active NameNode's failover controller. Its holder is active only if the breadcrumb names it too.",
      ifDeleted: 'An election starts. If another NameNode wins, it fences the active one, which can kill it.',
    }),
    breadcrumb: () => ({
      is: 'the name of the last active NameNode, which the next one must fence.',
      ifDeleted:
        'The next NameNode becomes active without fencing. Delete it only if the NameNode that it names is certainly stopped; otherwise two can be active.',
      ifChanged: 'The next NameNode fences the wrong server, or cannot become active.',
    }),
    root: () => ({
      is: 'the election of the active NameNode of one name service.',
      ifDeleted: 'The failover controllers stop, and do not start until you run hdfs zkfc -formatZK.',
    }),
  },
  oldTree:
    'An older tree can name the wrong NameNode as the last active one, which is then fenced. Ask hdfs haadmin -getAllServiceState which one is active first.',
};
