import { joinPath } from '@vivarium/jute';
import { clientsBelow, countBelow, holderAt, jsonField, type Recogniser } from './recogniser.ts';

/**
 * Recognises SolrCloud. Its paths are defined in solrj's ZkStateReader.java. Solr's coordinating node (the overseer)
 * writes its election id to overseer_elect/leader. LeaderElector.java formats that id as `SESSION-NODE-n_NUMBER`.
 */
export const solr: Recogniser<'solr', 'node'> = {
  parts: [
    'aliases.json',
    'autoscaling',
    'autoscaling.json',
    'clusterprops.json',
    'clusterstate.json',
    'collections',
    'configs',
    'live_nodes',
    'node_roles',
    'overseer',
    'overseer_elect',
    'packages.json',
    'roles.json',
    'security.json',
    'solr.xml',
  ],
  async recognise(root, names, tree) {
    if (!names.has('live_nodes') || !names.has('collections')) return null;
    const nodesPath = joinPath(root, 'live_nodes');
    const [nodes, overseer, collections, clients] = await Promise.all([
      countBelow(tree, nodesPath),
      holderAt(tree, joinPath(root, 'overseer_elect/leader'), overseerIn),
      countBelow(tree, joinPath(root, 'collections')),
      clientsBelow(tree, nodesPath, 'node', addressOf),
    ]);
    return {
      certainty: names.has('overseer_elect') ? 'certain' : 'probable',
      facts: { kind: 'solr', nodes, overseer, collections },
      clients,
    };
  },
};

/**
 * Returns the address of Solr's overseer (coordinating node) from its election id, `SESSION-NODE-n_NUMBER`. The session
 * id is left out, because it is a credential.
 */
function overseerIn(data: Uint8Array): string | null {
  const node = /^[^-]+-(.+)-n_\d+$/.exec(jsonField(data, 'id') ?? '')?.[1];
  return node === undefined ? null : addressOf(node);
}

/** Extracts the address from a Solr node's name, `HOST:PORT_CONTEXT`. The context is usually `solr`. */
function addressOf(node: string): string {
  return node.replace(/_solr$/, '');
}
