import type { FindingText } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { Process } from '../../model/model.ts';
import { candidatesOf } from './candidates.ts';
import { patronictl } from './commands.ts';
import type { PatroniZnode } from './znodes.ts';

const source = 'Patroni’s znodes';
const NO_WRITES = 'PostgreSQL accepts no writes.';
const FORCED = 'Forcing a replica to lead with patronictl failover can lose committed transactions.';

function recovery(last: Process | undefined, isPaused: boolean): string {
  if (last === undefined)
    return 'The znodes do not show which member led last, and one with older data can promote itself. Do not start any yet. Find the last leader in the logs of Patroni, and see the state of each database with this command.';
  const { name, state } = last;
  if (isPaused && state !== 'live')
    return `PostgreSQL is not seen to run on ${name}, the last leader. Find out why the cluster was paused. If you resume it now, a replica with older data can promote itself.`;
  return state === 'gone'
    ? `Patroni should run on ${name}, the last leader. Do not start another member until ${name} leads.`
    : `Patroni runs on ${name}, the last leader. Read its log to see why it does not lead. Do not start another member yet.`;
}

export const enTexts = {
  bootstrapping: 'A member is creating the database.',
  notStreaming: (name: string, leader: string) => `${name} does not replicate from ${leader}`,
  replicaDown: (name: string, isGone: boolean): FindingText => ({
    text: `replica ${name} is down`,
    evidence: isGone
      ? `The cluster still lists ${name}, but it has no session.`
      : `Patroni runs on ${name}, but PostgreSQL does not.`,
    source,
    consequence: 'It cannot take over if the leader fails.',
    fix: isGone
      ? `Patroni should run on ${name}. If it was removed on purpose, the cluster forgets it after member_slots_ttl, by default 30 minutes.`
      : `Read the logs of Patroni and PostgreSQL on ${name} to see why it does not start.`,
  }),
  noStandby: {
    text: 'there is no synchronous standby',
    evidence: 'synchronous_mode is on, but the znode sync names no standby.',
    source,
    consequence: 'If the leader fails, no replica is promoted.',
    fix: 'Check that a replica streams from the leader, and that it has neither the tag nosync nor nofailover.',
  } satisfies FindingText,
  noCandidate: {
    text: 'no replica can take over',
    evidence: 'Every replica has the tag nofailover, or a failover_priority of 0.',
    source,
    consequence: 'If the leader fails, no replica is promoted.',
    fix: 'Unless that is intended, add a replica that may lead. List the members with their tags:',
  } satisfies FindingText,
  writesWait: (name: string | undefined): FindingText => ({
    text: 'there is no synchronous standby, so commits wait',
    evidence: 'synchronous_mode_strict is on, but the znode sync names no standby.',
    source,
    consequence: 'Transactions that write do not finish until a standby is back.',
    fix: `${name ?? 'A replica'} should run, and stream from the leader.`,
  }),
};

export const en: ApplicationMessages<PatroniZnode> = {
  process: ['member', 'members'],
  roles: {
    patroniMember: {
      noun: 'member',
      label: 'Patroni member',
      impact:
        'It registers again with a new session. If it is the leader, PostgreSQL can be demoted and a replica promoted.',
    },
  },
  leaders: { leader: 'leader' },
  columns: { postgres: 'PostgreSQL', timeline: 'Timeline' },
  advice: {
    gone: ({ model, root }) => {
      const { isPaused, last, copy } = candidatesOf(model, root);
      return {
        consequence: 'No member reports a running PostgreSQL, and nothing fails over.',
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
          consequence: `${NO_WRITES} The cluster is paused, so Patroni neither starts PostgreSQL nor promotes a replica.`,
        };
      if (isBlocked)
        return {
          ...advice,
          consequence: `${NO_WRITES} In synchronous mode only the last leader or a synchronous standby may lead, and none of them runs.`,
        };
      return { ...advice, consequence: NO_WRITES };
    },
    leaderChanges: () => ({
      consequence:
        'Each change closes the connections to the primary, and can lose transactions that were not replicated.',
      fix: 'Read the log of Patroni on the former leaders. If they lost their sessions, check their load and network, or raise ttl.',
    }),
    backlog: ({ backlog: { name }, root }) => ({
      text: `replica ${name} is falling behind`,
      consequence: `Queries on ${name} return old data, and it is not promoted while it lags by more than maximum_lag_on_failover.`,
      fix: `Read the log of PostgreSQL on ${name}, and check its disk and its connection to the leader.`,
      copy: patronictl('list', root),
    }),
    failoverOff: ({ root }) => ({
      text: 'the cluster is paused, so automatic failover is off',
      consequence: 'If the leader fails, no replica is promoted.',
      fix: 'Resume the cluster when the maintenance is over, and only while its primary runs.',
      copy: patronictl('list', root),
    }),
  },
  znodes: {
    root: () => ({
      is: 'the state of a PostgreSQL cluster.',
      ifDeleted:
        'The cluster loses its leader and its record of who is in sync. A member with an empty data folder can then create a new, empty database.',
    }),
    leader: () => ({
      is: 'the lock of the member that runs the primary.',
      ifDeleted:
        'The members compete for the lock, which can cause a failover. Use patronictl switchover to change the leader.',
      ifChanged: 'The leader no longer finds its name in the lock, and demotes PostgreSQL.',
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
      is: 'the system identifier of the database. It is empty while the database is created.',
      ifDeleted:
        'A running leader writes it again. Without a leader, a member with an empty data folder can create a new, empty database.',
      ifChanged: 'Patroni exits on every member whose database has another identifier.',
    }),
    config: () => ({
      is: 'the settings that all members share.',
      ifDeleted: 'A running leader writes its copy of the settings again.',
      ifChanged: 'All members apply the settings in their next cycle. Prefer patronictl edit-config.',
    }),
    sync: () => ({
      is: 'the leader and its synchronous standbys, which alone may be promoted.',
      ifDeleted:
        'Until the leader writes it again, a replica that lacks committed transactions can be promoted.',
      ifChanged: 'A replica that it names can be promoted even if it lacks committed transactions.',
    }),
    status: () => ({
      is: 'the last WAL position of the leader, and the positions of its slots.',
      ifDeleted: 'Until the leader writes it again, a replica can be promoted however far it lags.',
    }),
    failover: () => ({
      is: 'a requested failover or switchover.',
      ifDeleted: 'A request that is still waiting is cancelled.',
    }),
    history: () => ({
      is: 'the list of past promotions.',
      ifDeleted: 'The leader writes it again from the history of PostgreSQL’s timelines.',
    }),
  },
  oldTree:
    'An older tree can name a synchronous standby that has fallen behind since, and promoting it loses transactions. It also brings back older settings. Note which member patronictl list shows as the leader first.',
};
