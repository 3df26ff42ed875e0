import type { StreamHub } from '../../../stream/hub.ts';
import type { TreeFeed } from './tree-feed.ts';

/** A little less than the interval at which an idle session pings, so that a check can take the place of that ping, ms. */
const CHECK_MS = 4_900;

/**
 * While a page is open, reads in turns the open znodes and one other znode in view. That finds the changes for which
 * ZooKeeper sends no event: those of an ACL, and of znodes that the dashboard may not read. The answer queues behind all
 * earlier events, so its delay also shows whether the watch is behind. Returns a function that stops the checks.
 *
 * @param onBehind receives the time up to which all changes are known, or null if a check was answered in time
 */
export function checkViews(
  hub: Pick<StreamHub, 'shown' | 'nowMs'>,
  feed: Pick<TreeFeed, 'check'>,
  onBehind: (sinceMs: number | null) => void,
): () => void {
  let turn = 0;
  let isWaiting = false;
  let currentAtMs = hub.nowMs;
  const next = (): string[] => {
    const { shown } = hub;
    const open = shown.flatMap(({ focus, named }) => (focus !== null && named.has(focus) ? focus : []));
    turn += 1;
    if (turn % 2 === 1 && open.length > 0) return [...new Set(open)];
    // Folders get every second of the other turns, so that the few do not wait for the many rows.
    const paths = shown.flatMap((page) =>
      [...page.named].filter((path) => turn % 4 === 0 || page.lists(path)),
    );
    return [paths[Math.floor((turn - 1) / 4) % paths.length] ?? '/'];
  };
  const check = async (): Promise<void> => {
    const sentAtMs = hub.nowMs;
    isWaiting = true;
    const isAnswered = (await Promise.all(next().map((path) => feed.check(path)))).includes(true);
    isWaiting = false;
    if (!isAnswered) return;
    currentAtMs = sentAtMs;
    onBehind(hub.nowMs - sentAtMs < CHECK_MS ? null : sentAtMs);
  };
  const timer = setInterval(() => {
    if (isWaiting) onBehind(currentAtMs);
    else if (hub.shown.length > 0) void check();
    else currentAtMs = hub.nowMs;
  }, CHECK_MS).unref();
  return () => clearInterval(timer);
}
