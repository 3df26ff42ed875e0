import { memoizeRecent } from '../../../shared/memoize-recent.ts';
import { ownerKind } from '../../../shared/owner-kind.ts';
import {
  decodedName,
  displayPath,
  joinPath,
  nameOf,
  parentOf,
  pathsFromRoot,
  shortPath,
} from '../../../shared/path.ts';
import { recipeName } from '../../../shared/recipes/recipe-name.ts';
import { siblingLabels } from '../../../shared/sibling-labels.ts';
import { type LoadedNode, statOf, unlistedOf } from '../../../shared/stores/loaded-node.ts';
import { CHARS_MAX } from './layout.ts';

/** Znodes of ZooKeeper and of Vivarium, which are not drawn. */
const OWN = new Set(['/zookeeper', '/vivarium']);
/** Further siblings are drawn as one link to the Tree page. */
const SIBLINGS_MAX = 14;
/** Persistent siblings with similar names are grouped from this number on. */
const SIMILAR_MIN = 5;
const SEQUENTIAL = /\d{10}$/;
const NUMBERS = /(?:_c_)?[0-9a-f]{8}[0-9a-f-]{24,}|\d+(?:[.:,_-]\d+)*/g;

/** A node of the drawing. */
export interface Branch {
  readonly id: string;
  /**
   * `group`: similar siblings. `more`: siblings that are not drawn. `denied` and `failed`: children that could not be
   * listed. `gap`: the place of a deleted znode.
   */
  readonly kind: 'znode' | 'group' | 'more' | 'denied' | 'failed' | 'gap';
  /** Path of the znode; for the other kinds, that of their parent. */
  readonly path: string;
  readonly label: string;
  /** Number of children, or of the siblings that it stands for. */
  readonly count: number;
  readonly isEphemeral: boolean;
  readonly isOpen: boolean;
  /** Height of its own label in rows. A card has more than one. */
  readonly rows: number;
  readonly children: readonly Branch[];
}

export interface BranchSource {
  readonly node: (path: string) => Readonly<LoadedNode> | undefined;
  readonly isOpen: (id: string) => boolean;
  readonly rowsOf: (path: string) => number;
  /** Whether a znode is drawn however many siblings it has. */
  readonly isPinned: (path: string) => boolean;
  /** Siblings are drawn by ascending rank, and then by name. */
  readonly rankOf: (path: string) => number;
}

const PLAIN = { label: '', count: 0, isEphemeral: false, isOpen: false, rows: 1, children: [] } as const;

/** Returns the drawn tree. It starts at the first znode from `from` on that is a card, forks, or is `until`. */
export function treeOf(source: BranchSource, from = '/', until?: string): Branch {
  let top = branchOf(from, source);
  while (top.path !== until) {
    const [only, second] = top.children;
    if (top.rows > 1 || second !== undefined || only?.kind !== 'znode' || only.count === 0) break;
    top = only;
  }
  return { ...top, label: displayPath(top.path) };
}

function branchOf(path: string, source: BranchSource, label = labelOf(nameOf(path))): Branch {
  const node = source.node(path);
  const isOpen = source.isOpen(path);
  return {
    id: path,
    kind: 'znode',
    path,
    label,
    count: node?.open && node.names ? node.names.length + unlistedOf(node) : (statOf(node)?.numChildren ?? 0),
    isEphemeral: isEphemeral(node),
    isOpen,
    rows: source.rowsOf(path),
    children: isOpen && node !== undefined ? childrenOf(node, source) : [],
  };
}

function childrenOf(node: Readonly<LoadedNode>, source: BranchSource): Branch[] {
  const { path, names, fault } = node;
  if (fault?.code === 'NOAUTH') return [{ ...PLAIN, id: `${path}//denied`, kind: 'denied', path }];
  // Children that could not be read again stay, but do not pass for current.
  const failed: Branch[] = fault === null ? [] : [{ ...PLAIN, id: `${path}//failed`, kind: 'failed', path }];
  if (names === null) return failed;
  const similar = new Map<string, string[]>();
  for (const child of names.map((name) => joinPath(path, name))) {
    if (OWN.has(child) || source.node(child)?.mark === 'deleted') continue;
    const id = source.isPinned(child) ? child : groupIdOf(child);
    similar.set(id, [...(similar.get(id) ?? []), child]);
  }
  const labels = distinctLabels(names);
  const branches = [...similar].flatMap(([id, paths]): Branch[] => {
    const members = paths.map((each) => branchOf(each, source, labels.get(nameOf(each))));
    const areEphemeral = members.every((each) => each.isEphemeral);
    // Znodes that clients keep creating and deleting take one row, whatever their number.
    const arePassing = areEphemeral || paths.every((each) => SEQUENTIAL.test(each));
    if (paths.length < (arePassing ? 2 : SIMILAR_MIN)) return members;
    const isOpen = source.isOpen(id);
    const children = isOpen ? limited(members, { id, path, unlisted: 0 }, source) : [];
    const label = groupLabel(paths);
    const count = paths.length;
    return [{ ...PLAIN, id, kind: 'group', path, label, count, isEphemeral: areEphemeral, isOpen, children }];
  });
  branches.sort((a, b) => source.rankOf(a.id) - source.rankOf(b.id));
  return [...failed, ...limited(branches, { id: path, path, unlisted: unlistedOf(node) }, source)];
}

function limited(
  all: readonly Branch[],
  { id, path, unlisted }: { id: string; path: string; unlisted: number },
  source: BranchSource,
): Branch[] {
  const shown = all.filter((each, index) => index < SIBLINGS_MAX || source.isPinned(each.id));
  const znodesIn = (some: readonly Branch[]) =>
    some.reduce((sum, { kind, count }) => sum + (kind === 'group' ? count : 1), 0);
  const count = unlisted + znodesIn(all) - znodesIn(shown);
  return count > 0 ? [...shown, { ...PLAIN, id: `${id}//more`, kind: 'more', path, count }] : shown;
}

/** Returns the id of the group that a znode forms with its similar siblings. */
export const groupIdOf = memoizeRecent((path) => `${parentOf(path)}//group/${patternOf(path)}`);

/** Returns a znode's name with `*` for its numbers and UUIDs, or for all but the scheme of a URL. */
const patternOf = memoizeRecent((path) =>
  displayPath(nameOf(path))
    .replace(/:\/\/.*/, '://*')
    .replace(NUMBERS, '*'),
);

/** Returns a decoded name. A URL is reduced to its address, and a sequential name loses its UUID. */
const labelOf = memoizeRecent((name) => {
  if (decodedName(name) !== null) return displayPath(name).replace(/^[\w+-]+:\/\/([^/?]+)[/?].+/, '$1…');
  return /[-_]0{6}\d{4}$/.test(name) ? recipeName(name) : displayPath(name);
});

const shortLabelOf = memoizeRecent((name) => shortPath(labelOf(name), CHARS_MAX));

/** Returns other labels for the siblings that `labelOf` does not tell apart, such as two providers at one address. */
function distinctLabels(names: readonly string[]): Map<string, string | undefined> {
  if (new Set(names.map(shortLabelOf)).size === names.length) return new Map();
  const byLabel = new Map<string, string[]>();
  for (const name of names) {
    const label = shortLabelOf(name);
    byLabel.set(label, [...(byLabel.get(label) ?? []), name]);
  }
  const alike = [...byLabel.values()].filter(({ length }) => length > 1).flat();
  const labels = siblingLabels(alike, CHARS_MAX);
  return new Map(alike.map((name, index) => [name, labels[index]]));
}

/** Returns the pattern of similar names, or the first and the last if the pattern has no word. */
function groupLabel(paths: readonly string[]): string {
  const [first = '', last = ''] = [paths[0], paths.at(-1)];
  const pattern = patternOf(first).replace(/^\*(?=\p{L})/u, '');
  return /\p{L}/u.test(pattern) ? pattern : `${labelOf(nameOf(first))} … ${labelOf(nameOf(last))}`;
}

function isEphemeral(node: Readonly<LoadedNode> | undefined): boolean {
  const stat = statOf(node);
  return stat !== null && ownerKind(stat.ephemeralOwner) === 'session';
}

/** Whether a branch stands for a znode: as that znode, or as the closed ancestor or group that hides it. */
export function standsFor({ id, isOpen }: Branch, path: string): boolean {
  return isOpen ? path === id : pathsFromRoot(path).some((step) => step === id || groupIdOf(step) === id);
}

export function canOpen({ kind, count }: Branch): boolean {
  return count > 0 && (kind === 'znode' || kind === 'group');
}
