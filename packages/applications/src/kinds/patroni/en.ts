import type { FindingText } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { Process } from '../../model/model.ts';
import { candidatesOf } from './candidates.ts';
import { patronictl } from './commands.ts';
import type { PatroniZnode } from './znodes.ts';

const source = 'Patroni’s znodes';
const NO_WRITES = 'PostgreSQL is not accepting writes.';
const FORCED = 'Forcing a replica to become leader with patronictl failover may lose committed transactions.';

function recovery(last: Process | undefined, isPaused: boolean): string {
  if (last === undefined)
    return 'The znodes do not show which member was the last leader, and a member with older data could promote itself. Do not start any member yet. Find the last leader in the Patroni logs, and use this command to check the state of each database.';
  const { name, state } = last;
  if (isPaused && state !== 'live')
    return `PostgreSQL does not appear to be running on ${name}, the last leader. Find out why the cluster was paused. If you resume it now, a replica with older data could promote itself.`;
  return state === 'gone'
    ? `Check that Patroni is running on ${name}, the last leader. Do not start any other member until ${name} is the leader again.`
    : `Patroni is running on ${name}, the last leader. Check its log to see why it has not resumed leadership. Do not start any other member yet.`;
}

export const enTexts = {
  bootstrapping: 'A member is bootstrapping the database.',
  notStreaming: (name: string, leader: string) => `${name} is not replicating from ${leader}`,
  replicaDown: (name: string, isGone: boolean): FindingText => ({
    text: `replica ${name} is down`,
    evidence: isGone
      ? `The cluster still lists ${name}, but it has no session.`
      : `Patroni is running on ${name}, but PostgreSQL is not.`,
    source,
    consequence: 'This replica cannot take over if the leader fails.',
    fix: isGone
      ? `Check that Patroni is running on ${name}. If the member was removed intentionally, the cluster drops it after member_slots_ttl (30 minutes by default).`
      : `Check the Patroni and PostgreSQL logs on ${name} to see why PostgreSQL is not starting.`,
  }),
  noStandby: {
    text: 'there is no synchronous standby',
    evidence: 'synchronous_mode is enabled, but the "sync" znode does not list a standby.',
    source,
    consequence: 'If the leader fails, no replica will be promoted.',
    fix: 'Check that a replica is streaming from the leader and is not tagged nosync or nofailover.',
  } satisfies FindingText,
  noCandidate: {
    text: 'no replica can take over',
    evidence: 'Every replica is tagged nofailover or has a failover_priority of 0.',
    source,
    consequence: 'If the leader fails, no replica will be promoted.',
    fix: 'If this is not intended, add a replica that is allowed to become leader. List the members and their tags:',
  } satisfies FindingText,
  writesWait: (name: string | undefined): FindingText => ({
    text: 'there is no synchronous standby, so commits are blocked',
    evidence: 'synchronous_mode_strict is enabled, but the "sync" znode does not list a standby.',
    source,
    consequence: 'Write transactions will not complete until a standby is available.',
    fix: `Check that ${name ?? 'a replica'} is running and streaming from the leader.`,
  }),
};

export const en: ApplicationMessages<PatroniZnode> = {
  process: ['member', 'members'],
  roles: {
    patroniMember: {
      noun: 'member',
      label: 'Patroni member',
      impact:
        'It will register again with a new session. If it is the leader, PostgreSQL may be demoted and a replica promoted.',
    },
  },
  leaders: { leader: 'leader' },
  columns: { postgres: 'PostgreSQL', timeline: 'Timeline' },
  advice: {
    gone: ({ model, root }) => {
      const { isPaused, last, copy } = candidatesOf(model, root);
      return {
        consequence: 'No member reports that PostgreSQL is running, and failover is not possible.',
        fix: recovery(last, isPaused),
        copy,
      };
    },
    noLeader: ({ model, root }) => {
      const { isPaused, isBlocked, last, copy } = candidatesOf(model, root);
      const advice = { fix: `${recovery(last, isPaused)} ${FORCED}`, copy };
      if (isPaused)
        return {
          ...advice,
          consequence: `${NO_WRITES} The cluster is paused, so Patroni will not start PostgreSQL or promote a replica.`,
        };
      if (isBlocked)
        return {
          ...advice,
          consequence: `${NO_WRITES} In synchronous mode, only the last leader or a synchronous standby can become leader, and none of them is running.`,
        };
      return { ...advice, consequence: NO_WRITES };
    },
    leaderChanges: () => ({
      consequence:
        'Each leader change closes connections to the primary and may lose unreplicated transactions.',
      fix: 'Check the Patroni logs on the previous leaders. If those members lost their sessions, check their load and network, or increase ttl.',
    }),
    backlog: ({ backlog: { name }, root }) => ({
      text: `replica ${name} is falling behind`,
      consequence: `Queries on ${name} return stale data, and this replica will not be promoted while its lag exceeds maximum_lag_on_failover.`,
      fix: `Check the PostgreSQL log on ${name}, its disk, and its connection to the leader.`,
      copy: patronictl('list', root),
    }),
    failoverOff: ({ root }) => ({
      text: 'the cluster is paused, so automatic failover is disabled',
      consequence: 'If the leader fails, no replica will be promoted.',
      fix: 'Resume the cluster when maintenance is complete, and only while its primary is running.',
      copy: patronictl('list', root),
    }),
  },
  znodes: {
    root: () => ({
      is: 'the state of a PostgreSQL cluster.',
      ifDeleted:
        'The cluster loses its leader and its record of which members are in sync. A member with an empty data directory may then create a new, empty database.',
    }),
    leader: () => ({
      is: 'the lock held by the member that runs the primary.',
      ifDeleted:
        'The members compete for the lock, which may cause a failover. To change the leader, use patronictl switchover.',
      ifChanged: 'The leader no longer finds its name in the lock and demotes PostgreSQL.',
    }),
    members: () => ({
      is: 'the running members.',
      ifDeleted: 'Each member registers again in its next cycle.',
    }),
    member: ({ member }) => ({
      is: `the address and state of ${member}. Written by that member.`,
      ifDeleted: `${member} registers again in its next cycle.`,
    }),
    initialize: () => ({
      is: 'the database system identifier. It is empty while the database is being created.',
      ifDeleted:
        'A running leader recreates this znode. Without a leader, a member with an empty data directory may create a new, empty database.',
      ifChanged: 'Patroni exits on every member whose database has a different identifier.',
    }),
    config: () => ({
      is: 'the configuration shared by all members.',
      ifDeleted: 'A running leader recreates this znode from its own copy of the configuration.',
      ifChanged:
        'All members apply the configuration in their next cycle. Use patronictl edit-config instead if you can.',
    }),
    sync: () => ({
      is: 'the leader and its synchronous standbys, which are the only members eligible for promotion.',
      ifDeleted:
        'Until the leader recreates this znode, a replica that is missing committed transactions may be promoted.',
      ifChanged: 'Any replica listed here may be promoted, even if it is missing committed transactions.',
    }),
    status: () => ({
      is: 'the leader’s last WAL position and the positions of its slots.',
      ifDeleted:
        'Until the leader recreates this znode, a replica may be promoted no matter how far behind it is.',
    }),
    failover: () => ({
      is: 'a requested failover or switchover.',
      ifDeleted: 'A pending request is canceled.',
    }),
    history: () => ({
      is: 'the list of past promotions.',
      ifDeleted: 'The leader rebuilds this list from PostgreSQL’s timeline history.',
    }),
  },
  oldTree:
    'An older tree restores older settings and may list a synchronous standby that has since fallen behind. Promoting that standby would lose transactions. Before you restore, run patronictl list and note which member is the leader.',
};
