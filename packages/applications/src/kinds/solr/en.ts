import { count, type FindingText } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import { listCandidates, neededNodes, statusOf } from './commands.ts';
import type { SolrZnode } from './znodes.ts';

function listed(names: readonly string[]): string {
  const shown = names.length > 5 ? [...names.slice(0, 4), `${count(names.length - 4)} more`] : names;
  return new Intl.ListFormat('en').format(shown);
}

export const enTexts = {
  split: (phase: string): string => (phase === 'inactive' ? 'inactive after a split' : 'being built'),
  empty: 'the collection has no replicas',
  newest: (nodes: readonly string[]) => `newest data on ${listed(nodes)}`,
  missingConfig: (config: string, collections: readonly string[]): FindingText => ({
    text: `configset ${config} is missing`,
    evidence: `It is used by ${listed(collections)} but does not exist under the "configs" znode.`,
    source: 'collection znodes',
    consequence:
      'Cores that are already loaded keep working, but they will fail to load after a restart or reload.',
    fix: 'Do not restart any node or reload these collections until their configset is back under the "configs" znode.',
  }),
};

const ANSWER_DELETED =
  'REQUESTSTATUS can no longer find the request. Solr’s own command also frees the request ID for reuse.';

export const en: ApplicationMessages<SolrZnode> = {
  process: ['node', 'nodes'],
  unit: ['shard', 'shards'],
  copy: ['replica', 'replicas'],
  roles: {
    node: {
      noun: 'node',
      label: 'Solr',
      impact:
        'It will leave the cluster and be removed from live_nodes. Other replicas will take over the shards that it leads.',
    },
  },
  leaders: { overseer: 'overseer' },
  columns: { name: 'Collection', part: 'Shard', config: 'Configset' },
  legend: 'A replica on an offline node is considered down, regardless of what state.json says.',
  advice: {
    gone: ({ model }) => {
      const nodes = (model.processes ?? []).map(({ name }) => name);
      return {
        consequence: 'Solr is not serving queries or accepting updates.',
        fix: `Check that the Solr nodes are running${nodes.length > 0 ? ` (${listed(nodes)})` : ''}. If a node stays down, a replica with older data may become the leader.`,
      };
    },
    noLeader: ({ root }) => ({
      consequence: 'Replica state changes are not being recorded, and Collections API calls time out.',
      fix: 'The node with the lowest sequence number under overseer_elect/election is next in line to take over, so check its log. List the candidates:',
      copy: listCandidates(root),
    }),
    leaderChanges: () => ({
      consequence:
        'Replica state changes and Collections API calls are delayed each time the overseer changes.',
      fix: 'Check the node logs for expired sessions and long garbage collection pauses. Increase the nodes’ heap size or zkClientTimeout.',
    }),
    unitsDown: (problem) => {
      const { nodes, areNewest } = neededNodes(problem);
      const awaited = areNewest
        ? `Check that the nodes with the newest data (${listed(nodes)}) are running. After leaderVoteWait (3 minutes by default), a replica with older data may become the leader, and any updates that it missed will be lost. Using FORCELEADER can also cause these updates to be lost.`
        : `Check that these nodes are running: ${listed(nodes)}.`;
      const search =
        'None of the nodes that host these shards is stopped. Check their logs for cores that failed to load or recover. If a shard has no replicas, its data can be recovered only from a Solr backup.';
      return {
        consequence:
          'Updates to these shards are failing with status 503. Queries either fail or return stale results from a lagging replica.',
        fix: `${nodes.length > 0 ? awaited : search} Check the state of the collection:`,
        copy: statusOf(problem.model, problem.units[0]),
      };
    },
    copiesMissing: ({ gone, model, units }) => ({
      consequence: 'These shards still work but have fewer replicas for failover and queries.',
      fix:
        gone.length > 0
          ? `Check that these nodes are running: ${listed(gone)}. If a node was retired, add replicas on other nodes with ADDREPLICA.`
          : 'Wait for recovering replicas to finish. If a replica stays down, check its node’s log for the cause.',
      copy: statusOf(model, units[0]),
    }),
    backlog: () => ({
      consequence: 'Replicas are slow to become active, and Collections API calls time out.',
      fix: 'Check the overseer’s log to see which entry the overseer is processing. Do not delete queue entries.',
    }),
  },
  znodes: {
    liveNode: ({ node }) => ({
      is: `the marker showing that node ${node} is running.`,
      ifDeleted:
        'All replicas on this node are considered down and receive no requests until the node restarts or gets a new session.',
    }),
    liveNodes: () => ({
      is: 'the list of running nodes.',
      ifDeleted: 'All replicas are considered down until their nodes restart.',
    }),
    state: ({ collection }) => ({
      is: `the state of collection ${collection}: its shards and replicas.`,
      ifDeleted:
        'The collection disappears from Solr, which cannot rebuild this znode. On their next startup, nodes unload the collection’s cores and may delete their data.',
      ifChanged:
        'All nodes and clients immediately route requests using the new value. On its next startup, a node may delete any core that is not listed.',
    }),
    replicaState: ({ collection }) => ({
      is: `the state of one replica of ${collection}, encoded in the znode name: A is active, D is down, R is recovering, F is failed, and L marks the leader.`,
      ifDeleted:
        'The replica has no recorded state until its node publishes one, for example after a restart.',
    }),
    terms: ({ collection }) => ({
      is: `the shard terms for ${collection}, which track which replicas are up to date. A replica with a lower term has missed updates.`,
      ifDeleted: 'A replica that has missed updates may become the leader, and those updates are then lost.',
      ifChanged:
        'A replica whose term was increased may become the leader, and any updates that it missed are then lost.',
    }),
    shardLeader: ({ collection, shard }) => ({
      is: `the leader registration for ${shard} of ${collection}.`,
      ifDeleted:
        'No election is triggered, and replicas that are starting or recovering cannot find the leader.',
    }),
    shardElection: ({ collection, shard }) => ({
      is: `the leader candidates for ${shard} of ${collection}. The first in line becomes leader only after it registers under the "leaders" znode.`,
      ifDeleted: 'The replica drops out of the election, and the shard may be left without a leader.',
    }),
    counter: ({ collection }) => ({
      is: `the counter that numbers the replicas of ${collection}.`,
      ifDeleted: 'An earlier replica’s number may be reused.',
    }),
    collection: ({ collection }) => ({
      is: `collection ${collection}.`,
      ifDeleted:
        'The collection disappears from Solr. On their next startup, nodes unload the collection’s cores and may delete their data. Solr’s own command deletes the collection and all of its documents.',
    }),
    collections: () => ({
      is: 'all collections.',
      ifDeleted:
        'All collections disappear from Solr. On their next startup, nodes unload the cores and may delete their data.',
    }),
    sharedState: () => ({
      is: 'the state of all collections that have no state.json. Solr 9 does not use it.',
      ifDeleted:
        'The collections listed in this znode disappear from Solr, and nodes may delete their cores.',
    }),
    config: ({ config }) => ({
      is: `configset ${config}.`,
      ifDeleted:
        'Collections that use this configset fail to load after a restart or reload. Solr’s own command does not delete a configset that is in use.',
    }),
    configFile: ({ config }) => ({
      is: `part of configset ${config}.`,
      ifDeleted: 'Collections that need this file fail to load after a restart or reload.',
      ifChanged:
        'Collections pick up the change when they are reloaded. If the file contains an error, their cores fail to load.',
    }),
    aliases: () => ({
      is: 'the collection aliases.',
      ifDeleted: 'Requests that use an alias may fail.',
    }),
    security: () => ({
      is: 'the authentication and authorization settings.',
      ifDeleted: 'Solr runs without authentication or authorization, either immediately or after a restart.',
      ifChanged:
        'All nodes apply the change immediately. A mistake could lock everyone out or let everyone in.',
    }),
    properties: () => ({
      is: 'cluster-wide properties, such as urlScheme.',
      ifDeleted: 'The defaults apply. Nodes that use TLS may no longer be able to reach each other.',
    }),
    overseer: () => ({
      is: 'the election of the overseer, the node that coordinates the cluster.',
      ifDeleted: 'The overseer may step down. Cluster changes are delayed until another node takes over.',
    }),
    answer: () => ({ is: 'the result of a completed asynchronous request.', ifDeleted: ANSWER_DELETED }),
    failure: () => ({ is: 'the result of a failed asynchronous request.', ifDeleted: ANSWER_DELETED }),
    queue: () => ({
      is: 'work queued for the overseer.',
      ifDeleted:
        'The queued changes and requests are never processed, so replicas may be left in an incorrect state.',
    }),
  },
  oldTree:
    'An older tree is missing any collections, shard splits, and replicas that were created later, and Solr may delete cores that are not in the tree. Stop all Solr nodes first, and keep a copy of their cores.',
};
