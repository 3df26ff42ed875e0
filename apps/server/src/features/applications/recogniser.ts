import type { ClientRole, RecognisedFacts, RoleHolder } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import { lineName } from '../../tree/line-name.ts';
import type { SampledNode, TreeSample, Unread } from '../../tree/tree-sample.ts';

/** Maximum number of clients listed by name for each role. */
const NAMED_MAX = 50;
const READS_IN_FLIGHT = 8;

export interface NamedClient<Role extends ClientRole = ClientRole> {
  readonly session: bigint;
  readonly role: Role;
  readonly name: string;
  readonly path: string;
}

interface Match<Kind, Role extends ClientRole> {
  /** How sure the detection is. It is only `probable` if other software could create the same znodes. */
  readonly certainty: 'certain' | 'probable';
  readonly facts: RecognisedFacts & { readonly kind: Kind };
  readonly clients: readonly NamedClient<Role>[];
}

/** Detects an application, such as Kafka, by its znodes. Each `Kind` and `Role` must have texts in the page. */
export interface Recogniser<Kind = string, Role extends ClientRole = ClientRole> {
  /** Children of the root that belong to this application. The search for other applications skips them. */
  readonly parts: readonly string[];
  /**
   * Returns the application whose root znode is `root`, or null. This is called for many znodes, so check `names`, the
   * children of `root`, before reading anything from `tree`.
   */
  recognise(root: string, names: ReadonlySet<string>, tree: TreeSample): Promise<Match<Kind, Role> | null>;
}

/** Returns the number of children of a znode: 0 if the znode does not exist, null if the number is unknown. */
export async function countBelow(tree: TreeSample, path: string): Promise<number | null> {
  const node = await tree.node(path);
  if (node === 'absent') return 0;
  return node === 'unknown' ? null : node.childCount;
}

/**
 * Returns the current holder of a role, such as Kafka's controller. The znode at `path` exists only while the role is
 * held. `nameIn` parses the holder's name from the znode's data.
 */
export async function holderAt(
  tree: TreeSample,
  path: string,
  nameIn: (data: Uint8Array) => string | null,
): Promise<RoleHolder> {
  const node = await tree.node(path);
  if (node === 'absent') return { is: 'vacant' };
  return holderIn(node, nameIn);
}

/** Returns the holder whose name `nameIn` parses from a znode's data; unknown if the data is unreadable or masked. */
export function holderIn(
  node: SampledNode | Unread,
  nameIn: (data: Uint8Array) => string | null,
): RoleHolder {
  if (typeof node === 'string') return { is: 'unknown' };
  if (node.isMasked) return { is: 'unknown', isMasked: true };
  const by = node.data === null ? null : nameIn(node.data);
  return by === null ? { is: 'unknown' } : { is: 'held', by };
}

/** Returns the clients that own the ephemeral children of a node. */
export async function clientsBelow<Role extends ClientRole>(
  tree: TreeSample,
  path: string,
  role: Role,
  nameOf: (child: string) => string = (child) => child,
): Promise<NamedClient<Role>[]> {
  const names = await tree.names(path);
  if (typeof names === 'string') return [];
  return ownersOf(
    tree,
    names.map((child) => ({ path: joinPath(path, child), role, name: nameOf(child) })),
  );
}

/** Returns the given znodes, each with the session that owns it. Znodes that are not ephemeral are left out. */
export async function ownersOf<Role extends ClientRole>(
  tree: TreeSample,
  nodes: readonly Omit<NamedClient<Role>, 'session'>[],
): Promise<NamedClient<Role>[]> {
  const clients = await inParallel(nodes.slice(0, NAMED_MAX), READS_IN_FLIGHT, async (each) => {
    const node = await tree.node(each.path);
    return typeof node === 'string' || node.session === null ? null : { session: node.session, ...each };
  });
  return clients.filter((client) => client !== null);
}

/** Returns the znode path of the leader of a Curator LeaderLatch election; null if there are no participants. */
export async function latchLeader(tree: TreeSample, path: string): Promise<string | null | 'unknown'> {
  const names = await tree.names(path);
  if (names === 'unknown') return names;
  const line = names === 'absent' ? [] : names.map(lineName).filter((each) => each !== null);
  const [first] = line.sort((a, b) => a.number - b.number);
  return first === undefined ? null : joinPath(path, first.name);
}

/** Returns a field of a JSON object as text. Returns null unless `data` is JSON and the field is a string or number. */
export function jsonField(data: Uint8Array, field: string): string | null {
  try {
    const value: unknown = JSON.parse(Buffer.from(data).toString('utf8'));
    const found: unknown = (value as Record<string, unknown> | null)?.[field];
    return typeof found === 'string' || typeof found === 'number' ? String(found) : null;
  } catch {
    return null;
  }
}
