import { type EventView, isReadOnlyJob, type JobItem, type JobView } from '@vivarium/contract';
import { useEffect, useMemo, useRef, useState } from 'react';
import { live, useLive } from '../../shared/stores/live.ts';
import { useZnodeView } from '../../shared/stores/znode-view.ts';

/** A search that took up to this long is repeated after any change of the tree, ms. */
const QUICK_MS = 3_000;

const isAboutTree = ({ what, path }: EventView): boolean =>
  path !== null || what === 'changesMissed' || what === 'eventsThinned';

/**
 * Keeps the results of a finished search in line with the tree. It searches again if the user returns after a change, and
 * after a job that writes. Other changes must not move rows under the pointer, so it returns whether they affect a row.
 *
 * @param inView the rows that are rendered
 * @param searchAgain null if the results do not follow the tree, as those of a past moment
 */
export function useFollowChanges(
  job: JobView,
  items: readonly JobItem[],
  inView: readonly JobItem[],
  searchAgain: (() => void) | null,
): boolean {
  const { startedAtMs, endedAtMs, state } = job;
  const paths = useMemo(() => new Set(items.map(({ path }) => path)), [items]);
  const [openedAtMs] = useState(() => Date.now() + live.get().skewMs);
  const [wasOver] = useState(endedAtMs !== null);
  const isQuick = (endedAtMs ?? Infinity) - startedAtMs <= QUICK_MS;
  const isLater = ({ atMs }: EventView): boolean => atMs >= startedAtMs;
  const isListed = ({ path }: EventView): boolean => path !== null && paths.has(path);
  const hasChanged = useLive(({ events }) => events.some((each) => isLater(each) && isListed(each)));
  const isDue = useLive(
    ({ events, jobs }) =>
      jobs.some((each) => !isReadOnlyJob(each.kind) && (each.endedAtMs ?? 0) > startedAtMs) ||
      (wasOver &&
        events.some(
          (each) =>
            isLater(each) && each.atMs <= openedAtMs && (isQuick ? isAboutTree(each) : isListed(each)),
        )),
  );
  const isRepeated = useRef(false);
  useEffect(() => {
    if (state !== 'done' || !isDue || isRepeated.current) return;
    isRepeated.current = true;
    searchAgain?.();
  });
  const [isOutdated, setOutdated] = useState(false);
  const mzxids = useRef(new Map<string, string | undefined>());
  // The list of events above covers all rows, but it is thinned under load and has little without a recursive watch.
  useZnodeView(
    { stats: searchAgain === null ? [] : inView.map(({ path }) => path) },
    {
      onChange({ change, path, stat, isDenied }) {
        const hit = inView.find((each) => each.path === path);
        if (hit === undefined || change !== 'stat' || isDenied) return;
        const mzxid = mzxids.current.get(path) ?? stat?.mzxid;
        mzxids.current.set(path, mzxid);
        const isSame =
          stat !== null && stat.mzxid === mzxid && stat.dataLength === (hit.bytes ?? stat.dataLength);
        if (!isSame || stat.mtimeMs > startedAtMs) setOutdated(true);
      },
    },
  );
  if (hasChanged && !isOutdated) setOutdated(true);
  return searchAgain !== null && isOutdated && endedAtMs !== null;
}
