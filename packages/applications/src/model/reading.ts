import { inParallel } from '@vivarium/base';
import type { RoleHolder } from '@vivarium/contract';
import { decodedName, joinPath } from '@vivarium/jute';
import type { Leadership, Process } from './model.ts';
import { MANY_NAMES, type ReadMiss, type SampledNode, type TreeSample } from './tree-sample.ts';

const READS_IN_FLIGHT = 64;
/** Replaces invalid bytes instead of refusing them. */
export const UTF8 = new TextDecoder('utf-8', { ignoreBOM: true });

export interface Child {
  readonly name: string;
  readonly path: string;
  readonly node: SampledNode | 'unknown';
}

/** Returns the number of children of a znode: 0 if the znode does not exist, null if the number is unknown. */
export async function countBelow(tree: TreeSample, path: string): Promise<number | null> {
  const node = await tree.node(path);
  if (node === 'absent') return 0;
  return node === 'unknown' ? null : node.childCount;
}

/** Returns the sorted names of a znode's children: none if it does not exist, null if they are unknown. */
export async function namesBelow(tree: TreeSample, path: string): Promise<readonly string[] | null> {
  const names = await tree.names(path, MANY_NAMES);
  return names === 'unknown' ? null : names === 'absent' ? [] : names;
}

/** Like `namesBelow`, and reads each child. */
export async function childrenOf(tree: TreeSample, parent: string): Promise<Child[] | null> {
  const names = await namesBelow(tree, parent);
  if (names === null) return null;
  const children = await inParallel(names, READS_IN_FLIGHT, async (name) => {
    const path = joinPath(parent, name);
    const node = await tree.node(path);
    return node === 'absent' ? null : { name, path, node };
  });
  return children.filter((child) => child !== null);
}

/** Returns a znode's value as text; null if it is missing, unreadable or masked. */
export function textIn(node: SampledNode | ReadMiss): string | null {
  return typeof node === 'string' || node.data === null ? null : UTF8.decode(node.data);
}

/** Decodes %XX. A text that is not encoded validly stays as it is. */
export const decoded = (text: string): string => decodedName(text) ?? text;

export const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

export type ZnodeJson = Readonly<Record<string, unknown>>;

/** Returns a value if it is a JSON object, otherwise an empty one. */
export function objectOf(value: unknown): ZnodeJson {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as ZnodeJson) : {};
}

/** Returns a string or number as text, and null for any other value. */
export function textOf(value: unknown): string | null {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : null;
}

/** Returns the JSON object in a znode; null if it holds none or cannot be read. */
export const jsonIn = (node: SampledNode | ReadMiss): ZnodeJson | null => parsedJson(textIn(node));

export function parsedJson(text: string | null): ZnodeJson | null {
  try {
    const value: unknown = JSON.parse(text ?? '');
    return objectOf(value) === value ? objectOf(value) : null;
  } catch {
    return null;
  }
}

/** Returns the process whose registration is this znode. It is live because the znode exists. */
export function processAt({ path, node }: Omit<Child, 'name'>, role: string, name: string): Process {
  const { session = null, createdMs = null } = node === 'unknown' ? {} : node;
  return { name, role, state: 'live', path, sessions: session === null ? [] : [session], sinceMs: createdMs };
}

/** Returns a process that the znode at `path` names, but that has no registration. */
export function goneProcess(path: string, role: string, name: string): Process {
  return { name, role, state: 'gone', path, sessions: [], sinceMs: null };
}

/** Returns the holder whose name `nameIn` parses from a znode that exists only while the role is held. */
export function holderIn(
  node: SampledNode | ReadMiss,
  nameIn: (node: SampledNode) => string | null,
): RoleHolder {
  if (typeof node === 'string') return { is: node === 'absent' ? 'vacant' : 'unknown' };
  if (node.isMasked) return { is: 'unknown', isMasked: true };
  const by = node.data === null ? null : nameIn(node);
  return by === null ? { is: 'unknown' } : { is: 'held', by };
}

/** Reads a leadership whose znode exists only while the role is held. */
export async function leadershipAt(
  tree: TreeSample,
  path: string,
  role: string,
  nameIn: (node: SampledNode) => string | null,
): Promise<Leadership> {
  const node = await tree.node(path);
  const sinceMs = typeof node === 'string' ? null : node.createdMs;
  return { role, path, holder: holderIn(node, nameIn), sinceMs };
}
