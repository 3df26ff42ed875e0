import { digestIdOf, parentOf } from '@vivarium/jute';
import { seeded } from '../../seeded.ts';
import { NAMES, PREVIEWS, treeAt } from '../plans/job-kinds.ts';
import { OPEN, type Tree } from '../plans/trees.ts';
import { LOGIN } from './strict-server.ts';

const KINDS = [...Object.keys(PREVIEWS), 'selection', 'single'];
const DELETING_KINDS = ['delete', 'move', 'selection', 'single', 'cleanup'];
const MAX_BUFFERS = [10_240, 1_048_575, 1_600_000];
const PARTIAL_ACLS = ['drwa', 'crwa', 'cdra', 'cdrw'].map((perms) => `digest:${digestIdOf(LOGIN)}:${perms}`);

export interface SettingsScenario {
  readonly kind: string;
  readonly maxBuffer: number;
  readonly root: string;
  readonly here: string;
  readonly there: string;
  readonly before: Tree;
  /** The source of an import or a restore. */
  readonly wanted: Tree;
  /** The parents that the server removes once they are empty. */
  readonly reaped: ReadonlyMap<string, 'container' | 'persistentWithTTL'>;
  /** A folder whose sequence counter is ahead of its one child, `item`. */
  readonly queue: string;
  readonly item: string;
  /** Children that a second client removes between the write and its undo. They are not in `before`. */
  readonly siblings: readonly string[];
  /** A hard quota on `root`, as a share of the usage. */
  readonly quota: { readonly of: 'count' | 'byte'; readonly share: number } | null;
  /** Whether nothing can stand in the way of an undo. */
  readonly isBenign: boolean;
  /** Whether the undo waits until the server has removed what is empty. */
  readonly waits: boolean;
}

export function settingsScenarioOf(seed: number, hasSiblings = false): SettingsScenario {
  const draw = seeded(seed);
  const pick = <T>(all: readonly T[]): T => all[draw(all.length)] as T;
  const kinds = hasSiblings ? DELETING_KINDS : KINDS;
  const kind = kinds[seed % kinds.length] as string;
  // Each round through the kinds begins at the next limit, so consecutive seeds cover every pair.
  const turn = (seed % kinds.length) + Math.floor(seed / kinds.length);
  const maxBuffer = MAX_BUFFERS[turn % MAX_BUFFERS.length] as number;
  const root = `/${hasSiblings ? 'siblings' : 'seed'}${seed}`;
  // The target of a move keeps `root` from becoming empty.
  const top = hasSiblings ? `${root}/top` : root;
  const here = `${top}/here`;
  const there = `${root}/there`;
  const queue = `${here}/queue`;
  const item = `${queue}/item-0000000001`;
  const hasAcls = draw(3) === 0;
  const hasEdge = draw(4) === 0;
  const znode = () => ({
    data: pick(['', 'one', 'two more']),
    acl: hasAcls && draw(3) === 0 ? pick(PARTIAL_ACLS) : OPEN,
  });
  const treeOf = (top: string): Tree =>
    treeAt(
      top,
      NAMES.map(() => (draw(6) === 0 ? null : znode())),
    );
  const grow = (tree: Tree, bytesAt: (path: string) => number): void => {
    const [path, { acl }] = pick(Object.entries(tree));
    tree[path] = { acl, data: 'one'.padEnd(bytesAt(path), '-') };
  };
  const before: Tree = {
    [root]: znode(),
    ...(hasSiblings && { [top]: znode() }),
    ...treeOf(here),
    [queue]: znode(),
    [item]: znode(),
  };
  if (kind === 'apply') before[there] = { data: 'other', acl: OPEN };
  if (draw(2) === 0) grow(before, () => Math.floor(maxBuffer * 0.9));
  // A setData of this value just fits, and a create does not.
  if (hasEdge) grow(before, (path) => maxBuffer - 20 - path.length);
  const wanted = treeOf(here);
  if (draw(2) === 0) grow(wanted, () => Math.floor(maxBuffer * pick([0.8, 1.1])));
  const parents = Object.keys(before).filter((path) =>
    Object.keys(before).some((each) => parentOf(each) === path),
  );
  const modes = ['container', 'persistentWithTTL'] as const;
  const reaped = new Map(parents.filter(() => draw(2) === 0).map((path) => [path, pick(modes)]));
  const quota = draw(3) === 0 ? { of: pick(['count', 'byte'] as const), share: pick([0.5, 1, 1.3]) } : null;
  const nearest = { single: queue, selection: here, cleanup: queue }[kind] ?? top;
  const siblings: string[] = [];
  if (hasSiblings) {
    reaped.set(nearest, pick(modes));
    for (let path = nearest; path !== '/'; path = parentOf(path))
      if (path === nearest || draw(2) === 0) siblings.push(`${path}/sibling`);
  }
  const isBenign = !hasAcls && !hasEdge && quota === null;
  return {
    kind,
    maxBuffer,
    root,
    here,
    there,
    before,
    wanted,
    reaped,
    queue,
    item,
    siblings,
    quota,
    isBenign,
    waits: draw(3) > 0,
  };
}
