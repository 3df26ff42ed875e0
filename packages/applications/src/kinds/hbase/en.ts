import type { ApplicationMessages } from '../../application.ts';
import { hasLive, inShell, LIST_PEERS, LIST_PROCESSES } from './commands.ts';
import type { HBaseZnode } from './znodes.ts';

export const enTexts = {
  disabled: (peer: string) => `peer ${peer} is disabled`,
  removed: (peer: string) => `peer ${peer} is not listed in ZooKeeper`,
  shutDown: 'The znode running is missing, which means that the cluster was told to shut down.',
};

const LOGS_PILE_UP =
  'The peer falls behind, and HBase keeps the waiting logs in oldWALs, where they fill the disks.';
const EDITS_LOST = 'HBase deletes the waiting logs, and their edits never reach the peer.';

export const en: ApplicationMessages<HBaseZnode> = {
  process: ['server', 'servers'],
  unit: ['system table', 'system tables'],
  copy: ['location', 'locations'],
  roles: {
    master: {
      noun: 'master',
      label: 'HBase master',
      impact: 'It stops. A standby master takes over if one is running.',
    },
    standby: {
      noun: 'standby master',
      label: 'standby HBase master',
      impact: 'It can no longer take over. The active master is not affected.',
    },
    regionServer: {
      noun: 'region server',
      label: 'HBase region server',
      impact: 'It counts as dead. The master moves its regions to other servers.',
    },
  },
  leaders: { master: 'active master' },
  columns: { name: 'Table', version: 'Version' },
  legend:
    'ZooKeeper holds the location of hbase:meta only. The master knows the regions of all other tables.',
  advice: {
    gone: () => ({
      consequence: 'No table can be read or written.',
      fix: 'The master and the region servers should run.',
      copy: LIST_PROCESSES,
    }),
    noLeader: ({ model }) => ({
      consequence:
        'Open regions still serve, but the regions of a failed server stay offline, and tables cannot be created or changed.',
      fix: hasLive(model, 'standby')
        ? 'A standby master is registered, but does not take over. Read its log.'
        : 'A master should run. The log of a stopped one says why it ended.',
      copy: hasLive(model, 'standby') ? undefined : LIST_PROCESSES,
    }),
    leaderChanges: () => ({
      consequence: 'Regions are not reassigned while a master starts.',
      fix: 'Look in the logs of the masters for the reason of each abort, such as an expired session after a long garbage collection.',
    }),
    unitsDown: ({ model, units, gone }) => {
      const consequence = 'Clients cannot look up regions, so reads and writes fail.';
      if (units[0].cells?.cluster === 'down')
        return {
          consequence,
          fix: 'The znode running is missing, so region servers stop. Look in the log of the master for a shutdown of the cluster.',
        };
      if (!hasLive(model, 'regionServer'))
        return {
          text: 'no region server is running',
          consequence: 'No table can be read or written.',
          fix: `The region servers should run${gone.length > 0 ? `, such as ${gone[0]}` : ''}.`,
          copy: LIST_PROCESSES,
        };
      if (!hasLive(model, 'master'))
        return {
          consequence,
          fix: 'A master should run. It assigns hbase:meta to a live server.',
          copy: LIST_PROCESSES,
        };
      return {
        consequence,
        fix: "The master assigns hbase:meta once it has split the logs of the failed server. If that does not end, look for hbase:meta in the master's log.",
      };
    },
    backlog: ({ backlog: { cells } }) => {
      if (cells === undefined)
        return {
          consequence: 'A region cannot be read or written while it is in transition.',
          fix: "Look for these regions in the master's log, and check the tables. This command changes nothing:",
          copy: 'hbase hbck',
        };
      if (cells.state === 'disabled')
        return {
          consequence: LOGS_PILE_UP,
          fix: `Enable the peer ${cells.peer}, unless it is disabled on purpose.`,
          copy: LIST_PEERS,
        };
      if (cells.state === 'removed')
        return {
          consequence: 'HBase keeps the logs of these queues in oldWALs, where they fill the disks.',
          fix: 'Ask HBase whether the peer exists, because it can keep its peers in files. If it does, these queues hold edits that the peer still needs.',
          copy: LIST_PEERS,
        };
      return {
        consequence: LOGS_PILE_UP,
        fix:
          cells.deadServer === null
            ? `Check that the cluster of the peer ${cells.peer} is reachable and has the replicated tables. Do not delete entries: their edits would never reach it.`
            : `No server has taken over the queue of the stopped server ${cells.deadServer}. Make sure that a master and a region server run, and read their logs. Do not delete the queue: its edits would never reach the peer.`,
        copy: inShell('status', 'replication'),
      };
    },
  },
  znodes: {
    running: () => ({
      is: 'the sign that the cluster is up.',
      ifDeleted:
        'All region servers close their regions and stop within seconds. Restoring the znode does not start them again.',
    }),
    master: () => ({
      is: 'the address of the active master.',
      ifDeleted: 'A standby master takes over, although the active one may still be running.',
    }),
    standby: ({ server }) => ({
      is: `the registration of the standby master ${server}.`,
      ifDeleted: 'HBase stops listing this standby master.',
    }),
    regionServer: ({ server }) => ({
      is: `the sign that the region server ${server} is running.`,
      ifDeleted: 'The master declares the server dead and moves its regions, and the server stops.',
    }),
    regionServers: () => ({
      is: 'the list of running region servers.',
      ifDeleted: 'The master declares all region servers dead, and they stop.',
    }),
    meta: () => ({
      is: 'the location of hbase:meta, the table that lists all regions.',
      ifDeleted: 'Clients that look it up in ZooKeeper find no table until the master writes it again.',
    }),
    id: () => ({
      is: 'the id of the cluster.',
      ifDeleted:
        'Clients and region servers that start cannot read the id until a master starts and writes it again.',
    }),
    table: ({ table }) => ({
      is: `whether the table ${table} is enabled. In HBase 2 it is only a copy for older clients.`,
      ifDeleted: 'HBase 1 forgets whether the table is disabled. The table and its data stay.',
    }),
    transition: () => ({
      is: 'regions that HBase 1 is opening, closing or splitting.',
      ifDeleted: 'The transition fails, and the region can stay offline.',
    }),
    split: () => ({
      is: 'the tasks that recover the logs of failed region servers.',
      ifDeleted: 'The recovery is disturbed, and the regions of the failed server stay offline for longer.',
    }),
    peerState: ({ peer }) => ({
      is: `whether replication to the peer ${peer} is enabled.`,
      ifDeleted: 'Servers cannot load the peer. Use enable_peer or disable_peer instead.',
    }),
    peer: ({ peer }) => ({
      is: `the replication peer ${peer}.`,
      ifDeleted:
        "Replication to it ends, and its queues can stay behind. HBase's own command removes them too; the edits that wait then never reach the peer.",
    }),
    log: ({ queue }) => ({
      is: `a log that is not yet completely replicated, in the queue ${queue}.`,
      ifDeleted: 'HBase deletes the log, and its remaining edits never reach the peer.',
    }),
    queues: () => ({ is: 'queues of logs that are not yet replicated.', ifDeleted: EDITS_LOST }),
    replication: () => ({
      is: 'the state of replication to other clusters. HBase cannot rebuild it.',
      ifDeleted: `Replication ends. ${EDITS_LOST}`,
    }),
    tokenKeys: () => ({
      is: 'the keys that sign delegation tokens.',
      ifDeleted: 'Jobs that log in with a token signed by these keys are refused.',
    }),
  },
  oldTree:
    'An older tree can name an outdated location of hbase:meta and outdated replication queues. Stop HBase first; it rebuilds most of its znodes at the start.',
};
