import { useQueryClient } from '@tanstack/react-query';
import type { OutlineView } from '@vivarium/contract';
import { type RefObject, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { pathsFromRoot } from '../../../shared/path.ts';
import { createStore, useStore } from '../../../shared/store.ts';
import { changeEmitter } from '../../../shared/stores/changes.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { TreeStore } from '../../../shared/stores/tree-store.ts';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { groupIdOf } from './branches.ts';
import { DrawnTree } from './drawn-tree.ts';
import { LiveDrawing } from './live-drawing.ts';

/** A branch stays lit for this long after a write, so that a busy one does not flicker, ms. */
const LIT_MS = 4_000;

const CURRENT = createStore<number | null>(null);

/**
 * Returns the tree that is drawn in `box`, the ids of the branches in which something was just written, and the time
 * of the drawing while it is that of an earlier visit.
 */
export function useDrawnTree(
  box: RefObject<HTMLElement | null>,
  outline: OutlineView,
): [DrawnTree, readonly string[], number | null] {
  const queries = useQueryClient();
  const at = usePastMoment()?.at ?? null;
  const drawn = useMemo(() => {
    if (at === null) return LiveDrawing.of(queries);
    // Compare a past tree with itself: a comparison with the present also lists the znodes that were created since.
    const store = new TreeStore(at, at);
    return { store, tree: new DrawnTree(store), asOfMs: CURRENT };
  }, [queries, at]);
  const { store, tree } = drawn;
  const [lit, setLit] = useState<readonly string[]>([]);
  const light = useEffectEvent((written: Iterable<string>) => {
    const paths = new Set([...written, ...writtenIn(outline)].flatMap(pathsFromRoot));
    const touched = new Set([...paths].flatMap((path) => [path, groupIdOf(path)]));
    const ids = (tree.drawing.get()?.placed ?? [])
      .map(({ branch }) => branch.id)
      .filter((id) => touched.has(id));
    if (ids.join() !== lit.join()) flushSync(() => setLit(ids));
  });
  useEffect(
    () => ('show' in drawn ? drawn.show(() => box.current?.matches(':hover') === true) : undefined),
    [drawn, box],
  );
  useEffect(() => {
    if (at !== null) return;
    const written = new Map<string, number>();
    const stop = changeEmitter.on('znode', ({ path, change }) => {
      if (change !== 'stat') written.set(path, performance.now());
    });
    let isDue = true;
    const unsubscribe = store.model.subscribe(() => {
      isDue = true;
    });
    let isDrawing = false;
    const update = (): void => {
      for (const [path, atMs] of written) if (performance.now() - atMs > LIT_MS) written.delete(path);
      // On a slow link, refreshes would queue up ahead of the user's clicks.
      if (document.hidden || isDrawing) return;
      const isPointedAt = box.current?.matches(':hover') === true;
      const refreshed = isDue || tree.isBehind ? tree.refresh(isPointedAt) : Promise.resolve();
      isDue = isPointedAt;
      isDrawing = true;
      void refreshed.then(() => {
        isDrawing = false;
        light(written.keys());
      });
    };
    // Follow the pace of the stream, so that branches and cards change in one frame.
    let frame = 0;
    const unfollow = streamStore.subscribe(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(update);
    });
    return () => {
      stop();
      unsubscribe();
      unfollow();
      cancelAnimationFrame(frame);
    };
  }, [store, tree, box, at]);
  return [tree, lit, useStore(drawn.asOfMs, (now) => now)];
}

/** Returns the recently written paths that the outline knows, which include those in closed branches. */
function writtenIn({ applications, nodes, readAtMs }: OutlineView): string[] {
  const isRecent = (atMs: number | null) => atMs !== null && readAtMs - atMs < LIT_MS;
  const written = applications.filter(({ writtenAtMs }) => isRecent(writtenAtMs));
  const parts = written.flatMap((each) => each.parts);
  return [
    ...written,
    ...(nodes?.filter(({ changedAtMs }) => isRecent(changedAtMs)) ??
      parts.filter(({ writesPerMinute = 0 }) => writesPerMinute * LIT_MS >= 60_000)),
  ].map(({ path }) => path);
}
