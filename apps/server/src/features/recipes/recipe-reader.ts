import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { RECIPE_ROWS_MAX, type RecipeKind, type RecipeView } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { joinPath } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import { isSession } from '../../tree/node-kind.ts';
import type { Replica, ReplicaSource } from '../../tree/replica.ts';
import { CLAIM_SUFFIXES } from './claims-path.ts';
import { type AliasOf, electionFacts, inLine, lockFacts } from './line-facts.ts';
import { type Counted, lineName } from './line-name.ts';
import { type Claims, configurationFacts, groupFacts, queueFacts } from './member-facts.ts';
import type { NodeFacts } from './node-facts.ts';
import type { RecipeMemory } from './recipe-memory.ts';
import type { EndOf } from './reign-end.ts';
import { type Recognised, recognise, type Shape } from './shape.ts';

const READS_IN_FLIGHT = 32;
/** Number of children that are sampled to recognize which recipe a znode belongs to. */
const SAMPLED = 8;
/** Maximum number of a znode's children that are read from the local copy of the tree. */
const CHILDREN_MAX = 100_000;
/** Number of reads from the local copy of the tree after which a search yields to the event loop. */
const LOOKS_AT_ONCE = 200;

/** Result of examining one znode during a search for recipes. */
interface Seen {
  /** Sorted names of the children. */
  readonly names: readonly string[];
  readonly stat: Stat;
  readonly recognised: Recognised | null;
}

/** A node with the names of its children, from one read. */
interface Listed {
  readonly node: NodeFacts;
  readonly names: readonly string[];
  /** `cversion` and `numChildren` of `node`. They come from the same read as `names`, so they match that list. */
  readonly counted: Counted;
}

export interface RecipeReaderDeps {
  /** Returns the ZooKeeper client; throws CONNECTIONLOSS while disconnected. */
  readonly client: () => ZooKeeper;
  readonly replica: ReplicaSource;
  readonly aliasOf: AliasOf;
  readonly wallMs: () => number;
  readonly endOf: EndOf;
}

/** Reads recipes through the ZooKeeper client. Searches for recipes use the local copy of the tree if there is one. */
export class RecipeReader {
  readonly #client: () => ZooKeeper;
  readonly #replica: ReplicaSource;
  #looks = 0;
  readonly #aliasOf: AliasOf;
  readonly #wallMs: () => number;
  readonly #endOf: EndOf;

  constructor({ client, replica, aliasOf, wallMs, endOf }: RecipeReaderDeps) {
    this.#client = client;
    this.#replica = replica;
    this.#aliasOf = aliasOf;
    this.#wallMs = wallMs;
    this.#endOf = endOf;
  }

  /** Whether the local copy of the tree is available, so that a search sends no requests to the ensemble. */
  get hasReplica(): boolean {
    return this.#replica() !== null;
  }

  /**
   * Returns a node's children and the recipe recognized at the node; null if the node does not exist. Uses the local
   * copy of the tree if there is one. Otherwise it sends only one request for a leaf, which matters because a search
   * visits many leaves.
   */
  async look(path: string): Promise<Seen | null> {
    const replica = this.#replica();
    if (replica !== null) {
      this.#looks += 1;
      if (this.#looks % LOOKS_AT_ONCE === 0) await new Promise(setImmediate);
      return lookIn(replica, path);
    }
    const read = await attempt(() => this.#client().getChildren(path), null);
    const stat = read?.stat ?? (await this.stat(path));
    if (stat === null) return null;
    const names = sorted(read?.children ?? []);
    return { names, stat, recognised: await this.#recognise(path, stat, names, stat) };
  }

  /** Returns the stat of a node, with one request; null if the node does not exist. */
  stat(path: string): Promise<Stat | null> {
    return attempt(() => this.#client().exists(path), null);
  }

  /** Reads the recipe at a path and updates `memory`; null if the znode does not exist. `as` forces a recipe kind. */
  async read(path: string, as: RecipeKind | null, memory: RecipeMemory): Promise<RecipeView | null> {
    const listed = await this.#list(path);
    if (listed === null) return null;
    const { node, names, counted } = listed;
    const found = (await this.#recognise(path, node.stat, names, counted)) ?? memory.recognised;
    memory.recognised = found;
    const kind = as ?? found?.kind ?? null;
    const facts = kind === null ? ({ kind: 'none' } as const) : await this.#facts(kind, listed, memory);
    const told = as !== null && as !== found?.kind;
    return {
      path,
      atMs: this.#wallMs(),
      as,
      confidence: told ? 'told' : (found?.confidence ?? 'possible'),
      evidence: told ? ['told'] : (found?.evidence ?? []),
      facts,
    };
  }

  async #list(path: string): Promise<Listed | null> {
    const [node, read] = await Promise.all([
      this.#node(path),
      attempt(() => this.#client().getChildren(path), null),
    ]);
    if (node === null) return null;
    return { node, names: sorted(read?.children ?? []), counted: read?.stat ?? node.stat };
  }

  /** Reads a node; null if it does not exist. If its data may not be read, only the stat is known. */
  async #node(path: string): Promise<NodeFacts | null> {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const client = this.#client();
    try {
      const { data, stat } = await client.getData(path);
      return { name, path, stat, data };
    } catch (error) {
      if (!isRefusal(error, 'NOAUTH')) {
        if (isRefusal(error, 'NONODE')) return null;
        throw error;
      }
      const stat = await attempt(() => client.exists(path), null);
      return stat === null ? null : { name, path, stat, data: null };
    }
  }

  async #recognise(
    path: string,
    stat: Stat,
    names: readonly string[],
    counted: Counted,
  ): Promise<Recognised | null> {
    return recognise(shapeOf(path, stat, names, counted, await this.#stats(path, sampleOf(names))));
  }

  async #facts(kind: RecipeKind, listed: Listed, memory: RecipeMemory): Promise<RecipeView['facts']> {
    const { node, names } = listed;
    const { path } = node;
    if (kind === 'configuration') return configurationFacts(node, memory);
    if (kind === 'group') {
      const nodes = await this.#nodes(path, names);
      return groupFacts(names, nodes, memory, this.#wallMs(), this.#aliasOf);
    }
    if (kind === 'queue') {
      const nodes = await this.#nodes(path, names);
      const claims = await this.#claims(path);
      const looked = { stat: node.stat, names, nodes, claims };
      return queueFacts(looked, memory, this.#wallMs(), this.#aliasOf);
    }
    const line = inLine(names);
    const nodes = await this.#nodes(
      path,
      line.map(({ name }) => name),
    );
    // Skip participants that were deleted after the children were listed, because they no longer block anybody.
    const there = line.filter(({ name }, at) => at >= RECIPE_ROWS_MAX || nodes.has(name));
    const looked = { path, line: there, nodes, nowMs: this.#wallMs(), aliasOf: this.#aliasOf };
    return kind === 'lock' ? lockFacts(looked, memory) : electionFacts(looked, memory, this.#endOf);
  }

  async #claims(path: string): Promise<Claims | null> {
    for (const suffix of CLAIM_SUFFIXES) {
      const claimsPath = `${path}${suffix}`;
      const names = await attempt(async () => (await this.#client().getChildren(claimsPath)).children, null);
      if (names === null) continue;
      const claimed = sorted(names.filter((name) => lineName(name) !== null)).slice(0, RECIPE_ROWS_MAX);
      return { path: claimsPath, stats: await this.#stats(claimsPath, claimed) };
    }
    return null;
  }

  async #nodes(path: string, names: readonly string[]): Promise<ReadonlyMap<string, NodeFacts>> {
    const listed = names.slice(0, RECIPE_ROWS_MAX);
    const nodes = await inParallel(listed, READS_IN_FLIGHT, (name) => this.#node(joinPath(path, name)));
    return new Map(nodes.filter((node) => node !== null).map((node) => [node.name, node]));
  }

  async #stats(path: string, names: readonly string[]): Promise<ReadonlyMap<string, Stat>> {
    const stats = await inParallel(names, READS_IN_FLIGHT, (name) =>
      attempt(() => this.#client().exists(joinPath(path, name)), null),
    );
    const found = new Map<string, Stat>();
    for (const [at, stat] of stats.entries()) if (stat !== null) found.set(names[at] as string, stat);
    return found;
  }
}

function lookIn(replica: Replica, path: string): Seen | null {
  try {
    const wanted = { after: null, limit: CHILDREN_MAX, order: 'name', isDescending: false } as const;
    const { stat, rows } = replica.children(path, wanted);
    const stats = new Map<string, Stat>();
    for (const { name, stat: child } of rows) if (child !== null) stats.set(name, child);
    const names = sorted(rows.map(({ name }) => name));
    return { names, stat, recognised: recognise(shapeOf(path, stat, names, stat, stats)) };
  } catch (error) {
    if (isRefusal(error, 'NONODE') || isRefusal(error, 'NOAUTH')) return null;
    throw error;
  }
}

/**
 * Returns the first and last few of the sorted child names. If the children are of different kinds, the two ends are
 * the most likely to differ.
 */
function sampleOf(names: readonly string[]): string[] {
  return [...new Set([...names.slice(0, SAMPLED / 2), ...names.slice(-SAMPLED / 2)])];
}

function shapeOf(
  path: string,
  stat: Stat,
  names: readonly string[],
  counted: Counted,
  stats: ReadonlyMap<string, Stat>,
): Shape {
  const ephemeral = new Map<string, boolean>();
  for (const name of sampleOf(names)) {
    const child = stats.get(name);
    if (child !== undefined) ephemeral.set(name, isSession(child.ephemeralOwner));
  }
  return {
    path,
    names,
    ephemeral,
    counted,
    dataLength: stat.dataLength,
    version: stat.version,
    isEphemeral: isSession(stat.ephemeralOwner),
  };
}

/** Sorts names by their sequence number if they have one, otherwise alphabetically. */
function sorted(names: readonly string[]): string[] {
  const numbers = new Map(names.map((name) => [name, lineName(name)?.number ?? null]));
  return [...names].sort((a, b) => {
    const [first, second] = [numbers.get(a) ?? null, numbers.get(b) ?? null];
    if (first !== null && second !== null && first !== second) return first - second;
    return a < b ? -1 : 1;
  });
}

/** Returns `otherwise` for unreadable or missing nodes; throws other errors. */
async function attempt<T, U>(read: () => Promise<T>, otherwise: U): Promise<T | U> {
  try {
    return await read();
  } catch (error) {
    if (isRefusal(error, 'NOAUTH') || isRefusal(error, 'NONODE')) return otherwise;
    throw error;
  }
}

function isRefusal(error: unknown, codeName: string): boolean {
  return error instanceof ZooKeeperError && error.codeName === codeName;
}
