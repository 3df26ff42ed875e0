import { type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, MeaningMessages, Names } from '../../application.ts';
import { SHOW_DDL, SHOW_QUEUE, SHOW_READ_ONLY } from './commands.ts';
import { atEachDepth, type ClickHouseZnode } from './znodes.ts';

const few = (names: readonly string[]): string =>
  names.slice(0, 3).join(', ') + (names.length > 3 ? ', …' : '');

const inactive = (gone: readonly string[]): string =>
  `${gone.length === 0 ? 'Unless the table was dropped in the last 8 minutes, check that its servers are running. On those servers' : `Check whether the affected servers (${few(gone)}) are running. On those that are`}, check that the table is attached, and run this query to see why it is read-only:`;

const texts: ApplicationMessages<ClickHouseZnode> = {
  process: ['server'],
  unit: ['table'],
  copy: ['replica'],
  roles: {
    replica: {
      noun: 'server',
      label: 'ClickHouse',
      impact: 'Its replicated tables will be read-only until it reconnects.',
    },
  },
  columns: { name: 'Table', part: 'Path', behind: 'Max lag (entries)', lostParts: 'Lost parts' },
  legend:
    'Each row is one shard of a table. A replica is working if it has an is_active znode and is not marked as lost.',
  advice: {
    gone: () => ({
      consequence:
        'Replicated tables are not accepting inserts. Servers that are running still respond to queries.',
      fix: 'Check that the servers are running. If they are, run this query to see why their tables are read-only:',
      copy: SHOW_READ_ONLY,
    }),
    unitsDown: ({ gone }) => ({
      consequence: 'These tables are not accepting inserts.',
      fix: inactive(gone),
      copy: SHOW_READ_ONLY,
    }),
    copiesMissing: ({ gone }) => ({
      consequence:
        'These replicas are missing the newest rows. A replica that stays offline too long is marked as lost and must then clone another replica.',
      fix: inactive(gone),
      copy: SHOW_READ_ONLY,
    }),
    backlog: ({ backlog: { cells: { table, replica, state, host } = {}, waiting } }) => {
      if (host !== undefined)
        return {
          text: `ClickHouse ${host} is not executing ON CLUSTER statements`,
          consequence:
            'These statements time out, and that server’s tables diverge from those on the other servers.',
          fix: `Check that ${host} is running and that it recognizes itself under that name in remote_servers. List the statements:`,
          copy: SHOW_DDL,
        };
      const isDown = state === 'down';
      return {
        text: `ClickHouse ${replica} is lagging on ${table}`,
        evidence: `${plural(waiting ?? 0, 'entry is waiting', 'entries are waiting')} in ${isDown ? 'the log, and the replica is not active' : 'its replication queue'}.`,
        consequence: 'Queries on this replica do not return the newest rows.',
        fix: isDown
          ? `Check that ${replica} is running. If it is, check that the table is attached, and run this query to see why it is read-only:`
          : 'Run this query on that replica to find the cause:',
        copy: isDown ? SHOW_READ_ONLY : SHOW_QUEUE,
      };
    },
  },
  znodes: {
    root: () => ({
      is: 'the metadata for its replicated tables.',
      ifDeleted: 'All replicated tables become read-only until you run SYSTEM RESTORE REPLICA for each one.',
    }),
    ...atEachDepth<(names: Names) => MeaningMessages>({
      active: ({ replica }) => ({
        is: `the marker showing that replica ${replica} is connected.`,
        ifDeleted:
          'Other replicas consider this replica inactive and stop fetching parts from it until it is restarted.',
      }),
      queue: ({ replica }) => ({
        is: `pending fetches, merges, and mutations for replica ${replica}.`,
        ifDeleted: 'The replica may skip that work and end up missing rows that the other replicas have.',
      }),
      parts: ({ replica }) => ({
        is: `the data parts stored on replica ${replica}.`,
        ifDeleted: 'On its next startup, the replica detaches the unlisted parts or fails to load the table.',
      }),
      replica: ({ replica }) => ({
        is: `the state of table replica ${replica}.`,
        ifDeleted:
          'The table becomes read-only on that server. To remove a decommissioned replica, use SYSTEM DROP REPLICA.',
      }),
      counter: ({ partition }) => ({
        is: `the counter that numbers the parts in partition ${partition}. It is in use even though it is empty.`,
        ifDeleted:
          'Numbering restarts. Inserts into that partition may then report success without being stored.',
      }),
      log: () => ({
        is: 'an entry in a table’s replication log. ClickHouse removes old entries automatically.',
        ifDeleted: 'Replicas that have not read it yet miss that insert or merge.',
      }),
      mutation: () => ({
        is: 'a table mutation, such as ALTER TABLE … DELETE.',
        ifDeleted:
          'The mutation stops, and parts that it already changed are not reverted. Use KILL MUTATION instead.',
      }),
      block: () => ({
        is: 'the hash of a recent insert. ClickHouse removes old hashes automatically.',
        ifDeleted: 'If a client retries that insert, its rows are stored twice.',
      }),
    }),
    tables: () => ({
      is: 'metadata for replicated tables.',
      ifDeleted:
        'The tables may become read-only until you run SYSTEM RESTORE REPLICA. To remove a table, use DROP TABLE.',
    }),
    ddl: () => ({
      is: 'ON CLUSTER statements and their results. ClickHouse removes old ones automatically.',
      ifDeleted:
        'Servers that have not run these statements yet will never run them, so their tables diverge.',
    }),
    databases: () => ({
      is: 'the table definitions and log for Replicated databases.',
      ifDeleted: 'The database replicas lose their shared definitions and stop applying changes.',
    }),
    access: () => ({
      is: 'replicated users, roles, and grants, including password hashes.',
      ifDeleted: 'All servers drop these users and permissions.',
    }),
    zeroCopy: () => ({
      is: 'locks on data that replicas share in object storage.',
      ifDeleted: 'A replica may delete data that other replicas are still using.',
    }),
  },
  oldTree:
    'An older tree does not list parts that were written or merged later, so tables may become read-only or detach data. If only the metadata was lost, it is safer to rebuild it from the data on the servers with SYSTEM RESTORE REPLICA.',
};

export const en = {
  texts,
  markedLost: (replicas: readonly string[]) => `marked as lost: ${few(replicas)}`,
  lostParts: (parts: number, tables: readonly string[]): FindingText => ({
    text: `ClickHouse has lost ${plural(parts, 'data part')}`,
    evidence: `The lost part count is above 0 for ${few(tables)}. This count covers the table’s entire lifetime.`,
    source: 'each table’s lost_part_count',
    consequence: 'No replica had these parts, so their rows may be missing.',
    fix: 'Search the server logs for “is lost forever”. Detached parts or a backup may still contain those rows. List the tables:',
  }),
};
