import { type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, MeaningMessages, Names } from '../../application.ts';
import { SHOW_DDL, SHOW_QUEUE, SHOW_READ_ONLY } from './commands.ts';
import { atEachDepth, type ClickHouseZnode } from './znodes.ts';

const few = (names: readonly string[]): string =>
  names.slice(0, 3).join(', ') + (names.length > 3 ? ', …' : '');

const inactive = (gone: readonly string[]): string =>
  `${gone.length === 0 ? 'Unless the table was dropped in the last 8 minutes, check that its servers run. There' : `${few(gone)} should run. On servers that run`}, check that the table is attached, and ask why it is read-only:`;

const texts: ApplicationMessages<ClickHouseZnode> = {
  process: ['server'],
  unit: ['table'],
  copy: ['replica'],
  roles: {
    replica: {
      noun: 'server',
      label: 'ClickHouse',
      impact: 'It becomes read-only for its replicated tables until it reconnects.',
    },
  },
  columns: { name: 'Table', part: 'Path', behind: 'Most entries behind', lostParts: 'Lost parts' },
  legend:
    'Each shard of a table has a row. A replica works if it has the znode is_active and is not marked as lost.',
  advice: {
    gone: () => ({
      consequence: 'Replicated tables accept no inserts. Servers that run still answer queries.',
      fix: 'The servers should run. If they do, ask them why their tables are read-only:',
      copy: SHOW_READ_ONLY,
    }),
    unitsDown: ({ gone }) => ({
      consequence: 'These tables accept no inserts.',
      fix: inactive(gone),
      copy: SHOW_READ_ONLY,
    }),
    copiesMissing: ({ gone }) => ({
      consequence:
        'These replicas lack the newest rows. One that stays away for long is marked as lost, and must then clone another replica.',
      fix: inactive(gone),
      copy: SHOW_READ_ONLY,
    }),
    backlog: ({ backlog: { cells: { table, replica, state, host } = {}, waiting } }) => {
      if (host !== undefined)
        return {
          text: `ClickHouse ${host} does not run ON CLUSTER statements`,
          consequence: 'These statements time out, and the tables of that server differ from the others.',
          fix: `${host} should run. If it does, check that it knows itself by that name in remote_servers. List the statements:`,
          copy: SHOW_DDL,
        };
      const isDown = state === 'down';
      return {
        text: `ClickHouse ${replica} is lagging on ${table}`,
        evidence: `${plural(waiting ?? 0, 'entry waits', 'entries wait')} in ${isDown ? 'the log, and the replica is not active' : 'its replication queue'}.`,
        consequence: 'Queries on this replica do not return the newest rows.',
        fix: isDown
          ? `${replica} should run. If it does, check that the table is attached, and ask why it is read-only:`
          : 'Ask that replica for the reason:',
        copy: isDown ? SHOW_READ_ONLY : SHOW_QUEUE,
      };
    },
  },
  znodes: {
    root: () => ({
      is: 'the metadata of its replicated tables.',
      ifDeleted: 'All replicated tables become read-only, until SYSTEM RESTORE REPLICA is run for each.',
    }),
    ...atEachDepth<(names: Names) => MeaningMessages>({
      active: ({ replica }) => ({
        is: `the sign that the replica ${replica} is connected.`,
        ifDeleted: 'Other replicas take it for inactive and fetch no parts from it, until it is restarted.',
      }),
      queue: ({ replica }) => ({
        is: `fetches, merges and mutations that the replica ${replica} has yet to do.`,
        ifDeleted: 'The replica can skip that work, and then lacks rows that the others have.',
      }),
      parts: ({ replica }) => ({
        is: `the data parts that the replica ${replica} holds.`,
        ifDeleted: 'At its next start the replica detaches the unlisted parts, or refuses to load the table.',
      }),
      replica: ({ replica }) => ({
        is: `the state of the replica ${replica} of a table.`,
        ifDeleted:
          'The table becomes read-only on that server. Remove a replica that is gone for good with SYSTEM DROP REPLICA.',
      }),
      counter: ({ partition }) => ({
        is: `the counter that numbers the parts of the partition ${partition}. It is in use although it is empty.`,
        ifDeleted:
          'The numbers start again. Inserts into that partition can then succeed without being stored.',
      }),
      log: () => ({
        is: 'an entry of a table’s replication log. ClickHouse removes old entries itself.',
        ifDeleted: 'Replicas that have not read it miss that insert or merge.',
      }),
      mutation: () => ({
        is: 'a mutation of a table, such as ALTER TABLE … DELETE.',
        ifDeleted: 'The mutation stops, and parts that it has changed stay changed. Use KILL MUTATION.',
      }),
      block: () => ({
        is: 'the hash of a recent insert. ClickHouse removes old hashes itself.',
        ifDeleted: 'If a client repeats that insert, its rows are stored twice.',
      }),
    }),
    tables: () => ({
      is: 'metadata of replicated tables.',
      ifDeleted:
        'The tables can become read-only, until SYSTEM RESTORE REPLICA is run. Remove a table with DROP TABLE.',
    }),
    ddl: () => ({
      is: 'ON CLUSTER statements and their results. ClickHouse removes old ones itself.',
      ifDeleted: 'Servers that have not run these statements never do, and their tables then differ.',
    }),
    databases: () => ({
      is: 'the table definitions and the log of Replicated databases.',
      ifDeleted: 'The replicas of the database lose their shared definitions, and stop applying changes.',
    }),
    access: () => ({
      is: 'replicated users, roles and grants, with hashes of passwords.',
      ifDeleted: 'All servers drop these users and rights.',
    }),
    zeroCopy: () => ({
      is: 'locks on data that replicas share in object storage.',
      ifDeleted: 'A replica can delete data that others still use.',
    }),
  },
  oldTree:
    'An older tree does not list the parts that were written or merged since, so tables can become read-only or detach data. If only the metadata is lost, SYSTEM RESTORE REPLICA rebuilds it from the data on the servers and is safer.',
};

export const en = {
  texts,
  markedLost: (replicas: readonly string[]) => `marked as lost: ${few(replicas)}`,
  lostParts: (parts: number, tables: readonly string[]): FindingText => ({
    text: `ClickHouse has lost ${plural(parts, 'data part')}`,
    evidence: `The count of lost parts is above 0 for ${few(tables)}. It covers the whole life of a table.`,
    source: 'lost_part_count of the tables',
    consequence: 'No replica had these parts, so their rows may be missing.',
    fix: 'Search the servers’ logs for “is lost forever”. Detached parts or a backup may still have those rows. List the tables:',
  }),
};
