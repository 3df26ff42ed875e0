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
      'Clients cannot read or write files. If only the failover controllers have stopped, the last active NameNode is still serving requests, but automatic failover is unavailable.',
    copy: statesOf(root),
  };
  if (last === undefined)
    return {
      ...advice,
      fix: 'Check that the NameNodes and their failover controllers (zkfc) are running. List their states:',
    };
  return {
    ...advice,
    evidence:
      winner === undefined
        ? `No failover controller holds the lock. ${last} was the last active NameNode.`
        : `${winner} holds the lock but has not fenced ${last}, the last active NameNode.`,
    fix: `Check that NameNode ${last} and its failover controller (zkfc) are running. Another NameNode must fence ${last} before it can take over. If ${last} stays down, look for fencing errors in the other controller’s log and check dfs.ha.fencing.methods. To list the NameNode states, run:`,
  };
}

export const en: ApplicationMessages<HdfsZnode> = {
  process: ['NameNode', 'NameNodes'],
  roles: {
    nameNode: {
      noun: 'NameNode',
      label: 'NameNode',
      impact: 'This session belongs to the NameNode’s failover controller. A standby NameNode may take over.',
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
      consequence:
        'Clients are blocked during each failover. If every election winner fails to become active, HDFS is down.',
      fix: 'Check the failover controller (zkfc) logs for failed health checks, expired sessions, and failed transitions to active.',
      copy: statesOf(root),
    }),
  },
  znodes: {
    lock: () => ({
      is: 'the lock held by the active NameNode’s failover controller. The holder is active only if it is also named in the breadcrumb.',
      ifDeleted:
        'An election starts. If another NameNode wins, it fences the active NameNode, which may be killed as a result.',
    }),
    breadcrumb: () => ({
      is: 'the name of the last active NameNode, which its successor must fence.',
      ifDeleted:
        'The next NameNode becomes active without fencing. Delete this znode only if you are certain that the NameNode it names is stopped. Otherwise, two NameNodes may be active at once.',
      ifChanged: 'The next NameNode fences the wrong server or cannot become active.',
    }),
    root: () => ({
      is: 'the active NameNode election for one nameservice.',
      ifDeleted: 'The failover controllers stop and cannot start until you run hdfs zkfc -formatZK.',
    }),
  },
  oldTree:
    'An older tree may record the wrong NameNode as the last active one, so the wrong NameNode may be fenced. Before you restore, run hdfs haadmin -getAllServiceState to see which NameNode is active.',
};
