import { parentOrNull } from '@vivarium/jute';
import { isConfigPath } from '../../store/change-levels.ts';
import type { LoggedZnode } from '../../store/event-log.ts';
import { chainsOf } from './chains.ts';
import type { ListedWrite } from './list-parts.ts';

/** Changes of one znode, or creates and deletes in one folder, belong together if no pause is longer, ms. */
export const STEADY_GAP_MS = 150_000;
/** Other changes in a folder belong together only if they are this close, so that separate edits keep their rows, ms. */
const BURST_GAP_MS = 20_000;
/** Minimum number of changes in a group for one znode, and in a group for a folder. */
const ZNODE_CHANGES_MIN = 10;
const FOLDER_CHANGES_MIN = 20;
/** A slow queue has one line a minute. This many are a group, however few changes they have. */
const QUEUE_LINES_MIN = 3;
/** This many simultaneous groups in one folder become one. */
const SIBLINGS_MIN = 5;

/** Changes that the watch or the tap has seen, of one znode or below one. */
export interface ChangeLine extends Omit<LoggedZnode, 'level'> {
  /** From the tap: the first and last row in the activity index, and the transaction if there is only one. */
  readonly rows?: readonly [from: number, to: number];
  readonly write?: ListedWrite;
  /** With `isBelow`: whether it is known that only direct children of `path` changed. */
  readonly isChildrenOnly?: boolean;
}

/** Lines that are shown as one row. */
export interface LineGroup {
  readonly path: string | null;
  readonly isBelow: boolean;
  readonly firstAtMs: number;
  readonly atMs: number;
  readonly lines: readonly ChangeLine[];
}

/** A group that may be merged with others under `folder`. If it is not, `folder` moves up one level. */
interface Candidate extends LineGroup {
  readonly folder: string;
  readonly variant: string;
}

/** Sums up bursts and steady streams, each at the deepest path that has enough changes. Every line ends up in one group. */
export function groupChanges(lines: readonly ChangeLine[]): LineGroup[] {
  const singles = lines.map((line): LineGroup => {
    const { path, isBelow, firstAtMs, atMs } = line;
    return { path, isBelow, firstAtMs, atMs, lines: [line] };
  });
  const isOfZnode = ({ path, isBelow }: LineGroup): boolean => path === null || !isBelow;
  const busy: LineGroup[] = [];
  const rest = singles.filter((group) => !isOfZnode(group));
  const unnamed: LineGroup[] = [];
  for (const chain of chainsOf(
    singles.filter(isOfZnode),
    ({ path }) => path ?? '',
    () => STEADY_GAP_MS,
  )) {
    const { path, isBelow } = chain[0] as LineGroup;
    if (path === null) unnamed.push(merge(chain, path, isBelow));
    else if (changesIn(chain) >= ZNODE_CHANGES_MIN) busy.push(merge(chain, path, isBelow));
    else rest.push(...chain);
  }
  const folders = mergeUpwards(rest, isBusyFolder);
  const siblings = mergeUpwards([...busy, ...folders.merged], (chain) => chain.length >= SIBLINGS_MIN);
  return [...unnamed, ...folders.left, ...siblings.left, ...siblings.merged];
}

function isBusyFolder(chain: readonly Candidate[]): boolean {
  const queueLines = chain.filter(({ isBelow, path, folder }) => isBelow && path === folder);
  return changesIn(chain) >= FOLDER_CHANGES_MIN || queueLines.length >= QUEUE_LINES_MIN;
}

/** Merges the accepted chains of each folder, deepest first. The others try again one level up, but not at the root. */
function mergeUpwards(
  groups: readonly LineGroup[],
  isAccepted: (chain: readonly Candidate[]) => boolean,
): { readonly merged: LineGroup[]; readonly left: LineGroup[] } {
  const levels: Candidate[][] = [];
  const place = (group: LineGroup, folder: string, variant: string): void => {
    const depth = folder === '/' ? 0 : folder.split('/').length - 1;
    levels[depth] ??= [];
    levels[depth].push({ ...group, folder, variant });
  };
  for (const group of groups) place(group, folderOf(group), variantOf(group));
  const merged: LineGroup[] = [];
  const left: LineGroup[] = [];
  for (let depth = levels.length - 1; depth >= 0; depth -= 1)
    for (const chain of chainsOf(
      levels[depth] ?? [],
      ({ variant, folder }) => `${variant} ${folder}`,
      gapOf,
    )) {
      if (isAccepted(chain)) merged.push(merge(chain, (chain[0] as Candidate).folder, true));
      else if (depth <= 1) left.push(...chain);
      else for (const each of chain) place(each, parentOrNull(each.folder) ?? '/', each.variant);
    }
  return { merged, left };
}

function folderOf({ path, isBelow }: LineGroup): string {
  return (isBelow ? path : parentOrNull(path ?? '/')) ?? '/';
}

/** Keeps new values apart from creates and deletes, and edits of configuration apart from other new values. */
function variantOf({ path, lines }: LineGroup): string {
  if (lines.some(({ op }) => op !== 'setData')) return 'children';
  return isConfigPath(path ?? '/') ? 'config' : 'values';
}

function gapOf(candidate: Candidate): number {
  const isDirect = candidate.folder === folderOf(candidate);
  return isDirect && (candidate.isBelow || candidate.variant === 'children') ? STEADY_GAP_MS : BURST_GAP_MS;
}

function changesIn(groups: readonly LineGroup[]): number {
  return groups.reduce((sum, { lines }) => lines.reduce((inner, { count }) => inner + count, sum), 0);
}

/** Merges a chain, which is sorted by `firstAtMs`. */
function merge(chain: readonly LineGroup[], path: string | null, isBelow: boolean): LineGroup {
  return {
    path,
    isBelow,
    firstAtMs: (chain[0] as LineGroup).firstAtMs,
    atMs: chain.reduce((last, { atMs }) => Math.max(last, atMs), 0),
    lines: chain.flatMap(({ lines }) => lines),
  };
}
