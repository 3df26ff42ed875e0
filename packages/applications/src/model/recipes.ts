// Elections, groups and queues, for the models of applications and for the page Recipes.
import { type LineName, lineName } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { Backlog, Leadership, Process } from './model.ts';
import { childrenOf, countBelow, holderIn, namesBelow, processAt } from './reading.ts';
import { MANY_NAMES, type ReadMiss, type SampledNode, type TreeSample } from './tree-sample.ts';

const ONE_SHORT_LINE = /^[^\p{Cc}\uFFFD]{1,200}$/u;

/** Returns the sequential ones of these children by their number. The first leads an election, or is next in a queue. */
export function inLine<T extends { readonly name: string }>(children: readonly T[]): (T & LineName)[] {
  const numbered = children.flatMap((child) => {
    const parsed = lineName(child.name);
    return parsed === null ? [] : [{ ...child, ...parsed }];
  });
  return numbered.sort((a, b) => a.number - b.number);
}

/** Returns the name of a candidate or a holder: the value of its znode if that is one short line, else the znode's name. */
export function candidateName({
  name,
  text,
}: {
  readonly name: string;
  readonly text: string | null;
}): string {
  const value = text?.trim() ?? '';
  return ONE_SHORT_LINE.test(value) ? value : name;
}

/** Says whether a child counts as a member of a group. A persistent znode does not, because it outlives its client. */
export const mayLive = (node: Pick<SampledNode, 'session'> | 'unknown'): boolean =>
  node === 'unknown' || node.session !== null;

/** Reads the first in line of these children of `path`. */
export async function firstInLine(
  tree: TreeSample,
  path: string,
  names: readonly string[] | ReadMiss,
): Promise<SampledNode | ReadMiss> {
  if (typeof names === 'string') return names;
  const [first] = inLine(names.map((name) => ({ name })));
  return first === undefined ? 'absent' : tree.node(joinPath(path, first.name));
}

/** Reads an election. A candidate's znode is as old as its wait, so it does not show since when it leads. */
export async function electionAt(
  tree: TreeSample,
  path: string,
  role: string,
  nameIn: (node: SampledNode) => string | null,
): Promise<Leadership> {
  const first = await firstInLine(tree, path, (await namesBelow(tree, path)) ?? 'unknown');
  return { role, path, holder: holderIn(first, nameIn), sinceMs: null };
}

/** Reads the members of a group; null if they are unknown. */
export async function groupAt(tree: TreeSample, path: string, role: string): Promise<Process[] | null> {
  const members = (await childrenOf(tree, path))?.filter(({ node }) => mayLive(node));
  return members?.map((child) => processAt(child, role, child.name)) ?? null;
}

/** Reads the length of a queue, which is its number of children, and the time of its first entry. */
export async function queueAt(tree: TreeSample, path: string, name: string): Promise<Backlog> {
  const waiting = await countBelow(tree, path);
  const oldest = await firstInLine(tree, path, waiting === 0 ? [] : await tree.names(path, MANY_NAMES));
  return { name, path, waiting, oldestMs: typeof oldest === 'string' ? null : oldest.createdMs };
}
