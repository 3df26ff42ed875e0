import type { ApplicationMessages } from '../../application.ts';
import { hasLive, inShell, LIST_PEERS, LIST_PROCESSES } from './commands.ts';
import type { HBaseZnode } from './znodes.ts';

export const enTexts = {
  disabled: (peer: string) => `peer ${peer} is disabled`,
  removed: (peer: string) => `peer ${peer} is not listed in ZooKeeper`,
  shutDown: 'The "running" znode is missing, which means that a cluster shutdown was requested.',
};

const LOGS_PILE_UP =
  'The peer is falling behind, and HBase keeps the queued WALs in oldWALs, where they fill up the disks.';
const EDITS_LOST = 'HBase deletes the queued WALs, and their edits never reach the peer.';

export const en: ApplicationMessages<HBaseZnode> = {
  process: ['server', 'servers'],
  unit: ['system table', 'system tables'],
  copy: ['location', 'locations'],
  roles: {
    master: {
      noun: 'master',
      label: 'HBase master',
      impact: 'It will stop. A standby master will take over if one is running.',
    },
    standby: {
      noun: 'standby master',
      label: 'standby HBase master',
      impact: 'It will no longer be able to take over. The active master is not affected.',
    },
    regionServer: {
      noun: 'region server',
      label: 'HBase region server',
      impact: 'It will be considered dead, and the master will move its regions to other servers.',
    },
  },
  leaders: { master: 'active master' },
  columns: { name: 'Table', version: 'Version' },
  legend:
    'ZooKeeper stores only the location of hbase:meta. The master tracks the regions of all other tables.',
  advice: {
    gone: () => ({
      consequence: 'Tables cannot be read or written.',
      fix: 'Check that the master and region servers are running.',
      copy: LIST_PROCESSES,
    }),
    noLeader: ({ model }) => ({
      consequence:
        'Open regions are still available, but regions from a failed server stay offline, and tables cannot be created or altered.',
      fix: hasLive(model, 'standby')
        ? 'A standby master is registered but is not taking over. Check its log.'
        : 'Check that a master is running. If one has stopped, check its log for the cause.',
      copy: hasLive(model, 'standby') ? undefined : LIST_PROCESSES,
    }),
    leaderChanges: () => ({
      consequence: 'Regions are not reassigned while a master is starting up.',
      fix: 'Check the master logs for the cause of each abort, such as a session that expired during a long garbage collection pause.',
    }),
    unitsDown: ({ model, units, gone }) => {
      const consequence = 'Clients cannot look up regions, so reads and writes are failing.';
      if (units[0].cells?.cluster === 'down')
        return {
          consequence,
          fix: 'The "running" znode is missing, which makes region servers stop. Check the master’s log for a cluster shutdown.',
        };
      if (!hasLive(model, 'regionServer'))
        return {
          text: 'no region server is running',
          consequence: 'Tables cannot be read or written.',
          fix: `Check that the region servers are running${gone.length > 0 ? `, including ${gone[0]}` : ''}.`,
          copy: LIST_PROCESSES,
        };
      if (!hasLive(model, 'master'))
        return {
          consequence,
          fix: 'Check that a master is running. The master assigns hbase:meta to a live server.',
          copy: LIST_PROCESSES,
        };
      return {
        consequence,
        fix: 'The master assigns hbase:meta after it has split the failed server’s WALs. If this does not finish, search the master’s log for hbase:meta.',
      };
    },
    backlog: ({ backlog: { cells } }) => {
      if (cells === undefined)
        return {
          consequence: 'A region cannot be read or written while it is in transition.',
          fix: 'Search the master’s log for these regions, and check the tables with this read-only command:',
          copy: 'hbase hbck',
        };
      if (cells.state === 'disabled')
        return {
          consequence: LOGS_PILE_UP,
          fix: `Enable peer ${cells.peer} unless it was disabled intentionally.`,
          copy: LIST_PEERS,
        };
      if (cells.state === 'removed')
        return {
          consequence: 'HBase keeps the WALs for these queues in oldWALs, where they fill up the disks.',
          fix: 'HBase can store peers in files instead of ZooKeeper, so check in HBase whether the peer still exists. If it does, these queues contain edits that have not been replicated to it yet.',
          copy: LIST_PEERS,
        };
      return {
        consequence: LOGS_PILE_UP,
        fix:
          cells.deadServer === null
            ? `Check that the cluster for peer ${cells.peer} is reachable and has the replicated tables. Do not delete queue entries, or their edits will never reach the peer.`
            : `No server has taken over the queue from stopped server ${cells.deadServer}. Check that a master and a region server are running, and check their logs. Do not delete the queue, or its edits will never reach the peer.`,
        copy: inShell('status', 'replication'),
      };
    },
  },
  znodes: {
    running: () => ({
      is: 'the marker showing that the cluster is up.',
      ifDeleted:
        'All region servers close their regions and stop within seconds. Restoring the znode does not restart the servers.',
    }),
    master: () => ({
      is: 'the address of the active master.',
      ifDeleted: 'A standby master takes over even though the active master may still be running.',
    }),
    standby: ({ server }) => ({
      is: `the registration for standby master ${server}.`,
      ifDeleted: 'HBase stops listing this standby master.',
    }),
    regionServer: ({ server }) => ({
      is: `the marker showing that region server ${server} is running.`,
      ifDeleted: 'The master declares the server dead and moves its regions, and the server stops.',
    }),
    regionServers: () => ({
      is: 'the list of running region servers.',
      ifDeleted: 'The master declares all region servers dead, and the servers stop.',
    }),
    meta: () => ({
      is: 'the location of hbase:meta, the table that lists all regions.',
      ifDeleted:
        'Clients that look up hbase:meta in ZooKeeper cannot find any tables until the master recreates this znode.',
    }),
    id: () => ({
      is: 'the cluster ID.',
      ifDeleted:
        'Newly started clients and region servers cannot read the ID until a master starts and writes it again.',
    }),
    table: ({ table }) => ({
      is: `whether table ${table} is enabled. In HBase 2, this is only a copy kept for older clients.`,
      ifDeleted:
        'HBase 1 loses track of whether the table is disabled. The table and its data are not affected.',
    }),
    transition: () => ({
      is: 'regions that HBase 1 is opening, closing or splitting.',
      ifDeleted: 'The transition fails, and the region may stay offline.',
    }),
    split: () => ({
      is: 'the tasks that recover the WALs of failed region servers.',
      ifDeleted: 'Recovery is disrupted, and the failed server’s regions stay offline longer.',
    }),
    peerState: ({ peer }) => ({
      is: `whether replication to peer ${peer} is enabled.`,
      ifDeleted: 'Servers cannot load the peer. Use enable_peer or disable_peer instead.',
    }),
    peer: ({ peer }) => ({
      is: `replication peer ${peer}.`,
      ifDeleted:
        'Replication to this peer stops, and its queues may be left behind. HBase’s own command also removes the queues, so the queued edits never reach the peer.',
    }),
    log: ({ queue }) => ({
      is: `a WAL in queue ${queue} that has not been fully replicated yet.`,
      ifDeleted: 'HBase deletes the WAL, and its remaining edits never reach the peer.',
    }),
    queues: () => ({ is: 'queues of WALs that have not been replicated yet.', ifDeleted: EDITS_LOST }),
    replication: () => ({
      is: 'the state of replication to other clusters. HBase cannot rebuild this state.',
      ifDeleted: `Replication stops. ${EDITS_LOST}`,
    }),
    tokenKeys: () => ({
      is: 'the keys that sign delegation tokens.',
      ifDeleted: 'Jobs that authenticate with a token signed by these keys are rejected.',
    }),
  },
  oldTree:
    'An older tree may contain an outdated hbase:meta location and outdated replication queues. Stop HBase first; it rebuilds most of its znodes on startup.',
};
