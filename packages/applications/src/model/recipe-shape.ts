import { type Counted, givenBelow, type LineName, lineName } from '@vivarium/base';
import type { RecipeConfidence, RecipeEvidence, RecipeKind } from '@vivarium/contract';

/** The facts about a znode's children from which a lock, an election, a group or a queue is recognised. */
interface Family {
  readonly path: string;
  /** Names of the children. */
  readonly names: readonly string[];
  /** Maps a child's name to whether the child is ephemeral. Contains only the children that were read. */
  readonly ephemeral: ReadonlyMap<string, boolean>;
  /**
   * Stat fields from which the znode's sequence counter is computed. A child's numeric suffix can be a sequence number
   * only if it is below this counter. Without them, any suffix can be one.
   */
  readonly counted?: Counted;
}

export interface NodeShape extends Family {
  readonly dataLength: number;
  readonly version: number;
  /** Whether the znode itself is ephemeral. */
  readonly isEphemeral: boolean;
}

export interface RecipeMatch {
  readonly kind: RecipeKind;
  readonly confidence: RecipeConfidence;
  readonly evidence: RecipeEvidence[];
}

const OF_PREFIX: Readonly<Record<string, RecipeKind>> = {
  'lock-': 'lock',
  __READ__: 'lock',
  __WRIT__: 'lock',
  __lock__: 'lock',
  __rlock__: 'lock',
  'latch-': 'election',
  'master-': 'election',
  'leader-': 'election',
  'candidate-': 'election',
  n_: 'election',
  'qn-': 'queue',
  'queue-': 'queue',
};
/** Child name prefixes that only recipes use. A child with such a prefix identifies the recipe with certainty. */
const OWN = new Set(['__READ__', '__WRIT__', '__lock__', '__rlock__', 'qn-']);
/** kazoo's `Election` and Curator's `LeaderSelector` elect through a mutex, so only their path tells them from a lock. */
const MUTEX = new Set(['lock-', '__lock__']);
const ELECTED = /(?:(?<!s)elect(?:ion|\b)|leader(?!board))[^/]*(?:\/[^/]+)?$|master$/i;
const USUAL: readonly (readonly [RecipeKind, RegExp])[] = [
  ['election', /elect|leader|master|candidate/i],
  ['lock', /lock|mutex/i],
  ['queue', /queue|jobs?$|tasks?$|work$/i],
  [
    'group',
    /members?$|group|ids$|nodes$|workers$|brokers$|^rs$|services?$|instances$|providers$|consumers$|available|live/i,
  ],
  ['configuration', /conf|settings|flags|\.(json|ya?ml|properties|xml|toml|ini)$/i],
];
/**
 * Name prefixes of claim nodes. A queue consumer claims an item by creating an ephemeral node with the item's name,
 * under a separate parent.
 */
const CLAIMS = new Set(['qn-', 'queue-']);
/** The first in line for a Solr shard leads only if it has the newest data, so this line is no election recipe. */
const SHARD_CANDIDATES = /\/collections\/[^/]+\/leader_elect\/[^/]+\/election$/;

/** Returns the recipe that fits the node and its children; null if none does. */
export function recognise(shape: NodeShape): RecipeMatch | null {
  if (shape.isEphemeral || SHARD_CANDIDATES.test(shape.path)) return null;
  return shape.names.length === 0 ? configurationAt(shape) : recogniseFamily(shape);
}

/** Returns the recipe that these children form; null if they form none. */
export function recogniseFamily(shape: Family): RecipeMatch | null {
  const ending = shape.names.map(lineName).filter((name) => name !== null);
  const numbered = shape.counted === undefined ? ending : givenBelow(shape.counted, ending);
  const known = [...shape.ephemeral];
  const isAllEphemeral = known.length > 0 && known.every(([, is]) => is);
  const isNoneEphemeral = known.every(([, is]) => !is);
  // It is enough if most children match, so that a config node or a subfolder does not hide a recipe.
  const isMost = (some: readonly LineName[]) => some.length * 2 > shape.names.length;
  if (isNoneEphemeral) return isMost(ending) ? queueAt(shape.path, ending, isMost(numbered)) : null;
  if (!isMost(numbered)) return isAllEphemeral && numbered.length === 0 ? groupAt(shape.path) : null;
  const ofLine = new Set(numbered.map(({ name }) => name));
  return known.every(([name, is]) => is || !ofLine.has(name)) ? lineAt(shape.path, numbered) : null;
}

/**
 * Classifies a znode with ephemeral sequential children: a lock or an election if the names suggest it, otherwise a
 * group. Returns null if the children are claims on queue items.
 */
function lineAt(path: string, numbered: readonly LineName[]): RecipeMatch | null {
  const { prefix } = numbered[0] as LineName;
  if (CLAIMS.has(prefix)) return null;
  const evidence: RecipeEvidence[] = ['sequentialEphemerals'];
  const isProtected = numbered.some((name) => name.isProtected);
  if (isProtected) evidence.unshift('protectedNames');
  const byPrefix = OF_PREFIX[prefix];
  const byName = usualKind(path, ['election', 'lock']);
  if (byName !== null) evidence.push('usualName');
  if (MUTEX.has(prefix) && ELECTED.test(path) && usualKind(path, ['lock']) === null)
    return { kind: 'election', confidence: 'likely', evidence };
  if (byPrefix === 'lock' || byPrefix === 'election') {
    evidence.unshift('recipePrefix');
    return { kind: byPrefix, confidence: isProtected || OWN.has(prefix) ? 'certain' : 'likely', evidence };
  }
  if (byName !== null) return { kind: byName, confidence: 'likely', evidence };
  const isGroup = usualKind(path, ['group']) !== null;
  if (isGroup) evidence.push('usualName');
  return { kind: 'group', confidence: isGroup ? 'likely' : 'possible', evidence };
}

/**
 * Recognizes a queue among znodes with numbered children. It is a queue if the children's name prefix is typical of a
 * queue. It is also a queue if the parent's name is typical of a queue and `areGiven` is true.
 *
 * @param areGiven whether the children's numbers could have come from the parent's sequence counter. It is ignored if
 * the prefix is typical, because the items may have been copied from another parent.
 */
function queueAt(path: string, ending: readonly LineName[], areGiven: boolean): RecipeMatch | null {
  const { prefix } = ending[0] as LineName;
  const evidence: RecipeEvidence[] = ['sequentialPersistents'];
  const byName = usualKind(path, ['queue']);
  if (byName !== null) evidence.push('usualName');
  if (OF_PREFIX[prefix] === 'queue') {
    evidence.unshift('recipePrefix');
    return { kind: 'queue', confidence: OWN.has(prefix) ? 'certain' : 'likely', evidence };
  }
  return byName === null || !areGiven ? null : { kind: 'queue', confidence: 'likely', evidence };
}

function groupAt(path: string): RecipeMatch {
  const byName = usualKind(path, ['group']);
  if (byName === null) return { kind: 'group', confidence: 'possible', evidence: ['namedEphemerals'] };
  return { kind: 'group', confidence: 'likely', evidence: ['namedEphemerals', 'usualName'] };
}

function configurationAt({ path, dataLength, version }: NodeShape): RecipeMatch | null {
  if (dataLength === 0) return null;
  const isChanged = version > 0;
  if (usualKind(path, ['configuration']) !== null) {
    const evidence: RecipeEvidence[] = isChanged ? ['usualName', 'changedLeaf'] : ['usualName'];
    return { kind: 'configuration', confidence: 'likely', evidence };
  }
  return isChanged ? { kind: 'configuration', confidence: 'possible', evidence: ['changedLeaf'] } : null;
}

/** Returns the recipe kind that the name of the znode or of its parent suggests. */
function usualKind(path: string, among: readonly RecipeKind[]): RecipeKind | null {
  const parts = path.split('/').slice(-2).reverse();
  for (const part of parts) {
    for (const [kind, pattern] of USUAL) if (among.includes(kind) && pattern.test(part)) return kind;
  }
  return null;
}
