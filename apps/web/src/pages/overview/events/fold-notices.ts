import type { NoticeView } from '@vivarium/contract';
import { isWithin, parentOf } from '../../../shared/path.ts';

/** Changes of configurations belong to one burst if each is within this time of the next, ms. */
const BURST_MS = 15_000;
const BURST_MIN = 3;

/** A line of the list: one event, or the newest event of a burst of changed configurations. */
export interface NoticeLine {
  readonly notice: NoticeView;
  /** Number of changed znodes and their nearest common ancestor; null for a single event. */
  readonly burst: { readonly size: number; readonly path: string } | null;
}

/** Folds each burst of changed configurations into one line. Events and lines are ordered newest first. */
export function foldNotices(notices: readonly NoticeView[]): NoticeLine[] {
  const bursts = new Map<NoticeView, { readonly first: NoticeView; readonly paths: string[] }>();
  let last: NoticeView | undefined;
  for (const notice of notices) {
    if (notice.facts.what !== 'configured') continue;
    const open = last !== undefined && last.atMs - notice.atMs <= BURST_MS ? bursts.get(last) : undefined;
    const burst = open ?? { first: notice, paths: [] };
    burst.paths.push(notice.facts.path);
    bursts.set(notice, burst);
    last = notice;
  }
  return notices.flatMap((notice): NoticeLine[] => {
    const burst = bursts.get(notice);
    if (burst === undefined || burst.paths.length < BURST_MIN) return [{ notice, burst: null }];
    if (burst.first !== notice) return [];
    return [{ notice, burst: { size: burst.paths.length, path: burst.paths.reduce(commonAncestor) } }];
  });
}

function commonAncestor(one: string, other: string): string {
  let ancestor = one;
  while (!isWithin(other, ancestor)) ancestor = parentOf(ancestor);
  return ancestor;
}
