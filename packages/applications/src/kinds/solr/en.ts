import { count, type FindingText } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import { listCandidates, neededNodes, statusOf } from './commands.ts';
import type { SolrZnode } from './znodes.ts';

function listed(names: readonly string[]): string {
  const shown = names.length > 5 ? [...names.slice(0, 4), `${count(names.length - 4)} more`] : names;
  return new Intl.ListFormat('en-GB').format(shown);
}

export const enTexts = {
  split: (phase: string): string => (phase === 'inactive' ? 'inactive after a split' : 'being built'),
  empty: 'the collection has no replicas',
  newest: (nodes: readonly string[]) => `newest data on ${listed(nodes)}`,
  missingConfig: (config: string, collections: readonly string[]): FindingText => ({
    text: `the configset ${config} is missing`,
    evidence: `It is used by ${listed(collections)}, but is not below configs.`,
    source: 'the znodes of the collections',
    consequence: 'Loaded cores keep working. They fail to load after a restart or reload.',
    fix: 'The configset should be below configs. Do not restart a node or reload these collections until it is.',
  }),
};

const ANSWER_DELETED =
  "REQUESTSTATUS then does not find the request. Solr's own command also frees its id for another request.";

export const en: ApplicationMessages<SolrZnode> = {
  process: ['node', 'nodes'],
  unit: ['shard', 'shards'],
  copy: ['replica', 'replicas'],
  roles: {
    node: {
      noun: 'node',
      label: 'Solr',
      impact:
        'It leaves the cluster (it is removed from live_nodes). Other replicas take over the shards that it leads.',
    },
  },
  leaders: { overseer: 'overseer' },
  columns: { name: 'Collection', part: 'Shard', config: 'Configset' },
  legend: 'A replica on a node that is gone counts as down, whatever state.json says.',
  advice: {
    gone: ({ model }) => {
      const nodes = (model.processes ?? []).map(({ name }) => name);
      return {
        consequence: 'Solr answers no queries and accepts no updates.',
        fix: `${nodes.length > 0 ? listed(nodes) : 'The Solr nodes'} should run. If a node stays down, a replica with older data can become the leader.`,
      };
    },
    noLeader: ({ root }) => ({
      consequence: 'Changes of replica states are not recorded, and calls of the Collections API time out.',
      fix: 'Read the log of the node that has the lowest number below overseer_elect/election, which should take over. List the candidates:',
      copy: listCandidates(root),
    }),
    leaderChanges: () => ({
      consequence: 'Changes of replica states and calls of the Collections API wait during each change.',
      fix: 'Look for expired sessions and long garbage collections in the logs of the nodes. Give them more heap, or raise zkClientTimeout.',
    }),
    unitsDown: (problem) => {
      const { nodes, areNewest } = neededNodes(problem);
      const awaited = areNewest
        ? `The newest data is on ${listed(nodes)}, which should run. After leaderVoteWait (3 minutes by default) a replica with older data can become the leader, and the updates that it missed are then lost. FORCELEADER can lose them too.`
        : `${listed(nodes)} should run.`;
      const search =
        'No node of these shards is stopped. Look in the logs of their nodes for cores that failed to load or recover. The data of a shard without replicas can only be in a backup of Solr.';
      return {
        consequence:
          'Updates to these shards fail with status 503. Queries fail, or return old results from a replica that is behind.',
        fix: `${nodes.length > 0 ? awaited : search} This shows the state of the collection:`,
        copy: statusOf(problem.model, problem.units[0]),
      };
    },
    copiesMissing: ({ gone, model, units }) => ({
      consequence: 'These shards still work, but have fewer replicas to take over and to answer queries.',
      fix:
        gone.length > 0
          ? `${listed(gone)} should run. If a node is retired, add replicas on other nodes with ADDREPLICA.`
          : 'Wait for replicas that are recovering. For replicas that stay down, look in the log of their node for the reason.',
      copy: statusOf(model, units[0]),
    }),
    backlog: () => ({
      consequence: 'Replicas become active late, and calls of the Collections API time out.',
      fix: "Look in the overseer's log for the entry that it is working on. Do not delete entries.",
    }),
  },
  znodes: {
    liveNode: ({ node }) => ({
      is: `the sign that the node ${node} is running.`,
      ifDeleted:
        'All replicas on this node count as down and get no requests, until the node restarts or gets another session.',
    }),
    liveNodes: () => ({
      is: 'the list of running nodes.',
      ifDeleted: 'All replicas count as down until their nodes restart.',
    }),
    state: ({ collection }) => ({
      is: `the state of the collection ${collection}: its shards and replicas.`,
      ifDeleted:
        'The collection disappears from Solr, which cannot rebuild this znode. At their next start, nodes unload its cores, and can delete their data.',
      ifChanged:
        'All nodes and clients route requests by the changed value at once. At its next start, a node can delete a core that is not listed.',
    }),
    replicaState: ({ collection }) => ({
      is: `the state of one replica of ${collection}. The name holds it: A is active, D down, R recovering, F failed, and L marks the leader.`,
      ifDeleted: 'The replica has no recorded state until its node publishes one, such as after a restart.',
    }),
    terms: ({ collection }) => ({
      is: `the record of which replicas of ${collection} have all updates. A lower number has missed some.`,
      ifDeleted: 'A replica that has missed updates can become the leader. Those updates are then lost.',
      ifChanged:
        'A replica with a raised number can become the leader, and the updates that it missed are lost.',
    }),
    shardLeader: ({ collection, shard }) => ({
      is: `the registration of the leader of ${shard} of ${collection}.`,
      ifDeleted: 'No election starts. Replicas that start or recover cannot find the leader.',
    }),
    shardElection: ({ collection, shard }) => ({
      is: `the candidates for the leader of ${shard} of ${collection}. The first in line leads only once it has registered below leaders.`,
      ifDeleted: 'The replica drops out of the election, and the shard can be left without a leader.',
    }),
    counter: ({ collection }) => ({
      is: `the counter that numbers the replicas of ${collection}.`,
      ifDeleted: 'The number of an earlier replica can be given out again.',
    }),
    collection: ({ collection }) => ({
      is: `the collection ${collection}.`,
      ifDeleted:
        "The collection disappears from Solr. At their next start, nodes unload its cores, and can delete their data. Solr's own command deletes the collection with all its documents.",
    }),
    collections: () => ({
      is: 'all collections.',
      ifDeleted:
        'All collections disappear from Solr. At their next start, nodes unload the cores, and can delete their data.',
    }),
    sharedState: () => ({
      is: 'the state of all collections that have no state.json. Solr 9 does not use it.',
      ifDeleted: 'The collections that it lists disappear from Solr, and nodes can delete their cores.',
    }),
    config: ({ config }) => ({
      is: `the configset ${config}.`,
      ifDeleted:
        "Collections that use it fail to load after a restart or reload. Solr's own command refuses to delete a configset in use.",
    }),
    configFile: ({ config }) => ({
      is: `a part of the configset ${config}.`,
      ifDeleted: 'Collections that need this file fail to load after a restart or reload.',
      ifChanged:
        'Collections use the change once they are reloaded. With a mistake in it, their cores fail to load.',
    }),
    aliases: () => ({
      is: 'the aliases of the collections.',
      ifDeleted: 'Requests that name an alias can fail.',
    }),
    security: () => ({
      is: 'the logins and permissions.',
      ifDeleted: 'Solr runs without logins and permissions, at the latest after a restart.',
      ifChanged: 'All nodes apply the change at once. A mistake can lock everybody out, or let everybody in.',
    }),
    properties: () => ({
      is: 'the settings of the whole cluster, such as urlScheme.',
      ifDeleted: 'The defaults apply. Nodes that use TLS can become unable to reach each other.',
    }),
    overseer: () => ({
      is: 'the election of the overseer, the node that coordinates the cluster.',
      ifDeleted: 'The overseer can step down. Changes of the cluster wait until another node takes over.',
    }),
    answer: () => ({ is: 'the result of a finished asynchronous request.', ifDeleted: ANSWER_DELETED }),
    failure: () => ({ is: 'the result of a failed asynchronous request.', ifDeleted: ANSWER_DELETED }),
    queue: () => ({
      is: 'work that waits for the overseer.',
      ifDeleted: 'The changes and requests in it are never carried out, so replicas can keep a wrong state.',
    }),
  },
  oldTree:
    'An older tree lacks the collections, shard splits and replicas made since, and Solr can delete cores that it does not list. Stop all Solr nodes first, and keep a copy of their cores.',
};
