import { type RecipeMatch, recognise } from '@vivarium/applications';
import { inParallel, lineName } from '@vivarium/base';
import { RECIPE_ROWS_MAX, type RecipeKind, type RecipeView } from '@vivarium/contract';
import { joinPath, nameOf, type Stat } from '@vivarium/jute';
import { isSession } from '../../tree/node-kind.ts';
import { dataOrStat, orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { CLAIM_SUFFIXES } from './claims-path.ts';
import { electionFacts, inLine, lockFacts, type SessionAliasLookup } from './line-facts.ts';
import { configurationFacts, groupFacts, type MemberClaims, queueFacts } from './member-facts.ts';
import type { NodeFacts } from './node-facts.ts';
import type { RecipeMemory } from './recipe-memory.ts';
import type { LeadershipEndLookup } from './reign-end.ts';

const READS_IN_FLIGHT = 32;
/** Number of children that are sampled to recognize which recipe a znode belongs to. */
const SAMPLED = 8;
/** Maximum number of a znode's children that a search looks at. */
const CHILDREN_MAX = 100_000;

/** A znode with the names of its children, from one read. */
interface NodeWithChildren {
  /** Sorted names of the children. */
  readonly names: readonly string[];
  readonly stat: Stat;
  readonly recognised: RecipeMatch | null;
}

export interface RecipeReaderDeps {
  readonly aliasOf: SessionAliasLookup;
  readonly wallMs: () => number;
  readonly endOf: LeadershipEndLookup;
}

/** Returns a znode's children and the recipe recognized there; null if the znode does not exist. */
export async function examineRecipe(
  tree: TreeReader,
  path: string,
  childrenMax = CHILDREN_MAX,
): Promise<NodeWithChildren | null> {
  const read = orNull(await tree.children(path));
  const stat = read?.stat ?? orNull(await tree.stat(path));
  if (stat === null) return null;
  const names = sorted(read?.children.slice(0, childrenMax) ?? []);
  return { names, stat, recognised: await recogniseAt(tree, path, stat, names) };
}

/** Reads the state of recipes. */
export class RecipeReader {
  readonly #deps: RecipeReaderDeps;

  constructor(deps: RecipeReaderDeps) {
    this.#deps = deps;
  }

  /**
   * Reads the recipe at a path and updates `memory`; null if the znode does not exist. `as` forces a recipe kind.
   * @param participantsMax the most participants of a lock or an election to list
   */
  async read(
    tree: TreeReader,
    path: string,
    as: RecipeKind | null,
    memory: RecipeMemory,
    participantsMax = RECIPE_ROWS_MAX,
  ): Promise<RecipeView | null> {
    const [node, examined] = await Promise.all([
      nodeAt(tree, path),
      examineRecipe(tree, path, Number.POSITIVE_INFINITY),
    ]);
    if (node === null || examined === null) return null;
    const match = examined.recognised ?? memory.recognised;
    memory.recognised = match;
    const kind = as ?? match?.kind ?? null;
    const facts =
      kind === null
        ? ({ kind: 'none' } as const)
        : await this.#facts(tree, kind, node, examined, memory, participantsMax);
    const reported = as !== null && as !== match?.kind;
    return {
      path,
      atMs: this.#deps.wallMs(),
      as,
      confidence: reported ? 'told' : (match?.confidence ?? 'possible'),
      evidence: reported ? ['told'] : (match?.evidence ?? []),
      facts,
    };
  }

  async #facts(
    tree: TreeReader,
    kind: RecipeKind,
    node: NodeFacts,
    { names, stat }: NodeWithChildren,
    memory: RecipeMemory,
    participantsMax: number,
  ): Promise<RecipeView['facts']> {
    const { path } = node;
    const { wallMs, aliasOf, endOf } = this.#deps;
    if (kind === 'configuration') return configurationFacts(node, memory);
    if (kind === 'group') {
      const nodes = await nodesBelow(tree, path, names);
      return groupFacts(names, nodes, memory, wallMs(), aliasOf);
    }
    if (kind === 'queue') {
      const nodes = await nodesBelow(tree, path, names);
      const claims = await claimsOf(tree, path);
      return queueFacts({ stat, names, nodes, claims }, memory, wallMs(), aliasOf);
    }
    const line = inLine(names);
    const nodes = await nodesBelow(
      tree,
      path,
      line.map(({ name }) => name),
      participantsMax,
    );
    // Skip participants that were deleted after the children were listed, because they no longer block anybody.
    const there = line.filter(({ name }, index) => index >= participantsMax || nodes.has(name));
    const parent = there.length === line.length ? stat : null;
    const read = { path, parent, line: there, nodes, nowMs: wallMs(), aliasOf };
    return kind === 'lock' ? lockFacts(read, memory) : electionFacts(read, memory, endOf);
  }
}

/** Reads a node; null if it does not exist. If its data may not be read, only the stat is known. */
async function nodeAt(tree: TreeReader, path: string): Promise<NodeFacts | null> {
  const read = orNull(await dataOrStat(tree, path));
  return read === null ? null : { name: nameOf(path), path, data: null, ...read };
}

async function claimsOf(tree: TreeReader, path: string): Promise<MemberClaims | null> {
  for (const suffix of CLAIM_SUFFIXES) {
    const claimsPath = `${path}${suffix}`;
    const names = orNull(await tree.children(claimsPath))?.children;
    if (names === undefined) continue;
    const claimed = sorted(names.filter((name) => lineName(name) !== null)).slice(0, RECIPE_ROWS_MAX);
    return { path: claimsPath, stats: await statsOf(tree, claimsPath, claimed) };
  }
  return null;
}

async function nodesBelow(
  tree: TreeReader,
  path: string,
  names: readonly string[],
  max = RECIPE_ROWS_MAX,
): Promise<ReadonlyMap<string, NodeFacts>> {
  const listed = names.slice(0, max);
  const nodes = await inParallel(listed, READS_IN_FLIGHT, (name) => nodeAt(tree, joinPath(path, name)));
  return new Map(nodes.filter((node) => node !== null).map((node) => [node.name, node]));
}

/** Returns the stats of those children that exist and may be read, by name. */
async function statsOf(tree: TreeReader, path: string, names: readonly string[]): Promise<Map<string, Stat>> {
  const stats = await inParallel(names, READS_IN_FLIGHT, (name) => tree.stat(joinPath(path, name)));
  const statsByName = new Map<string, Stat>();
  for (const [index, stat] of stats.entries())
    if (typeof stat !== 'string') statsByName.set(names[index] as string, stat);
  return statsByName;
}

/**
 * Returns the first and last few of the sorted child names. If the children are of different kinds, the two ends are
 * the most likely to differ.
 */
function sampleOf(names: readonly string[]): string[] {
  return [...new Set([...names.slice(0, SAMPLED / 2), ...names.slice(-SAMPLED / 2)])];
}

async function recogniseAt(
  tree: TreeReader,
  path: string,
  stat: Stat,
  names: readonly string[],
): Promise<RecipeMatch | null> {
  const sampled = names.length === 0 ? [] : [...(await statsOf(tree, path, sampleOf(names)))];
  const ephemeral = new Map(sampled.map(([name, child]) => [name, isSession(child.ephemeralOwner)]));
  const { dataLength, version } = stat;
  const isEphemeral = isSession(stat.ephemeralOwner);
  return recognise({ path, names, ephemeral, counted: stat, dataLength, version, isEphemeral });
}

/** Sorts names by their sequence number if they have one, otherwise alphabetically. */
function sorted(names: readonly string[]): string[] {
  const numbered = names.map((name) => ({ name, number: lineName(name)?.number ?? null }));
  numbered.sort((a, b) => {
    if (a.number !== null && b.number !== null && a.number !== b.number) return a.number - b.number;
    return a.name < b.name ? -1 : 1;
  });
  return numbered.map(({ name }) => name);
}
