import type { RoleHolder } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { protobufBytes, utf8 } from '@vivarium/values';
import type { Certainty } from '../application.ts';
import type { Model, Process } from '../model/model.ts';
import { holderIn, processAt } from '../model/reading.ts';
import type { ReadMiss, SampledNode, TreeSample } from '../model/tree-sample.ts';

/*
 * The election of ActiveStandbyElector.java, which HDFS and YARN share. The winner creates the lock, fences the server
 * that the breadcrumb names, writes its own name there, and only then becomes active. Standbys own no znode.
 */
export const LOCK = 'ActiveStandbyElectorLock';
export const BREADCRUMB = 'ActiveBreadCrumb';

type Kind = 'hdfs' | 'yarn';

const DEFAULT_PARENTS: Readonly<Record<Kind, string>> = { hdfs: 'hadoop-ha', yarn: 'yarn-leader-election' };

export const isBelowDefaultParent = (kind: Kind, root: string): boolean =>
  root.split('/').at(-2) === DEFAULT_PARENTS[kind];

/**
 * Reads an ActiveNodeInfo (HAZKInfo.proto) or ActiveRMInfoProto (yarn_server_common_protos.proto). Field 2 is the
 * server's id. Only HDFS has a host in field 3.
 */
function serverIn(node: SampledNode | ReadMiss): { kind: Kind; name: string } | null {
  if (typeof node === 'string' || node.data === null) return null;
  const { data } = node;
  const [id, host] = [2, 3].map((number) => {
    const field = protobufBytes(data, number);
    return field && utf8.decode(field);
  });
  if (id == null) return null;
  return host == null ? { kind: 'yarn', name: id } : { kind: 'hdfs', name: `${id} (${host})` };
}

const readBoth = (tree: TreeSample, root: string) =>
  Promise.all([tree.node(joinPath(root, LOCK)), tree.node(joinPath(root, BREADCRUMB))]);

export async function recogniseElector(
  kind: Kind,
  root: string,
  names: ReadonlySet<string>,
  tree: TreeSample,
): Promise<Certainty | null> {
  // A server that stops cleanly can delete both znodes.
  if (names.size === 0) return isBelowDefaultParent(kind, root) ? 'probable' : null;
  if (!names.has(LOCK) && !names.has(BREADCRUMB)) return null;
  const [lock, breadcrumb] = await readBoth(tree, root);
  const known = serverIn(lock) ?? serverIn(breadcrumb);
  if (known !== null) return known.kind === kind ? 'certain' : null;
  return root.includes('yarn') === (kind === 'yarn') ? 'probable' : null;
}

/** Returns the model of an election. The id of the leadership is `active`, and `role` is that of its servers. */
export async function readElector(kind: Kind, role: string, root: string, tree: TreeSample): Promise<Model> {
  const [[lock, breadcrumb], parent] = await Promise.all([readBoth(tree, root), tree.node(root)]);
  const [winner, last] = [serverIn(lock)?.name, serverIn(breadcrumb)?.name];
  const isFencing = winner !== undefined && last !== undefined && winner !== last;
  // Without a readable breadcrumb, the lock alone does not show that its holder has become active.
  const active: RoleHolder = isFencing
    ? { is: 'vacant' }
    : holderIn(lock, () => (last === undefined ? null : (winner ?? null)));
  const path = joinPath(root, LOCK);
  const processes: Process[] = [];
  if (lock !== 'absent') {
    const state = lock === 'unknown' ? 'unknown' : isFencing ? 'starting' : 'live';
    processes.push({ ...processAt({ path, node: lock }, role, winner ?? ''), state });
  }
  // The last active server may be stopped, or may run as a standby.
  if (breadcrumb !== 'absent' && (lock === 'absent' || isFencing)) {
    const named = { name: last ?? '', path: joinPath(root, BREADCRUMB) };
    processes.push({ ...named, role, state: 'unknown', sessions: [], sinceMs: null });
  }
  const isUnused = typeof parent !== 'string' && parent.childCount === 0 && parent.childChanges === 0;
  const sinceMs = active.is === 'held' && typeof lock !== 'string' ? lock.createdMs : null;
  // Each winner rewrites the breadcrumb, also one that then fails to become active.
  const term = typeof breadcrumb === 'string' ? undefined : breadcrumb.version;
  return {
    facts: { kind, active },
    processes,
    leaders: [{ role: 'active', path, holder: active, sinceMs, term, level: isUnused ? null : 'now' }],
    isAtRest: isUnused,
  };
}

/** Returns the names of the last active server, and of a winner that has not fenced it yet. */
export function contendersIn({ processes }: Model): Record<'last' | 'winner', string | undefined> {
  const nameAt = (znode: string) => processes?.find(({ path }) => path.endsWith(`/${znode}`))?.name;
  return { last: nameAt(BREADCRUMB) || undefined, winner: nameAt(LOCK) || undefined };
}
