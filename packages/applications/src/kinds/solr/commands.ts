import { joinPath, shellWord } from '@vivarium/jute';
import type { Model, Unit } from '../../model/model.ts';
import type { Problems, RuleInput } from '../../model/problem.ts';
import { readCommand } from '../../model/read-command.ts';

/** Stands in a command if no node is known. */
const ANY_NODE = 'http://HOST:8983/solr';

type Query = Readonly<Record<string, string | undefined>>;

/** Returns a call of one of Solr's admin APIs, such as `collections`. */
export function adminCall(api: string, query: Query, url = ANY_NODE): string {
  const pairs = Object.entries(query).map(([key, value = '']) => `${key}=${encodeURIComponent(value)}`);
  return `curl ${shellWord(`${url}/admin/${api}?${pairs.join('&')}`)}`;
}

/** Returns a call of the Collections API on a live node; undefined if there is none. */
function askLiveNode({ processes }: Model, query: Query): string | undefined {
  const url = processes?.find(({ state }) => state === 'live')?.cells?.url;
  return typeof url === 'string' ? adminCall('collections', query, url) : undefined;
}

export const statusOf = (model: Model, { name }: Unit) =>
  askLiveNode(model, { action: 'CLUSTERSTATUS', collection: name });

/** Solr passes OVERSEERSTATUS through the overseer's queue, so it times out when the overseer is missing or stuck. */
export const listCandidates = (root: string): string =>
  readCommand('ls', joinPath(root, 'overseer_elect/election'));

export const LIST_CONFIGS = adminCall('configs', { action: 'LIST' });

/** Returns the stopped nodes that the shards wait for, and whether the terms show that they have the newest data. */
export function neededNodes({ units, gone, lives }: Problems['unitsDown'] & RuleInput) {
  const isGone = (node: string) => (lives?.get(node) ?? 'gone') === 'gone';
  const needed = new Set<string>();
  let areNewest = true;
  for (const { cells, copies } of units) {
    const newest = typeof cells?.newest === 'string' ? cells.newest.split('/') : [];
    const isAwaited = newest.length > 0 && newest.every(isGone);
    areNewest &&= isAwaited;
    for (const node of isAwaited ? newest : copies.map(({ process }) => process)) needed.add(node);
  }
  return { nodes: gone.filter((node) => needed.has(node)), areNewest };
}
