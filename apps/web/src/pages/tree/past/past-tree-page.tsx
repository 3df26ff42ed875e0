import { useEffect, useMemo, useRef, useState } from 'react';
import { escapeInvisible, nameOf } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { TreeContext, useTree } from '../../../shared/stores/tree-context.ts';
import { TreeStore } from '../../../shared/stores/tree-store.ts';
import { usePageTitle } from '../../../shared/ui/layout/page-title.ts';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useLiveNode } from '../node/use-live-node.ts';
import { Workbench } from '../workbench/workbench.tsx';
import { useComparisonMoment } from './compare-menu.tsx';
import { PastNodePane } from './past-node-pane.tsx';
import { PastTreePane } from './past-tree-pane.tsx';
import { RestoreBar, type RestoreSelection } from './restore-actions.tsx';
import { RestoreDialog } from './restore-dialog.tsx';

/** The tree at a moment in the past, compared with the present. Nothing can be written except by restoring. */
export function PastTreePage({ moment }: { readonly moment: PastMoment }) {
  const { path, search, go } = useTreeParams();
  const later = useComparisonMoment();
  useLiveNode(path);
  const tree = usePastTree(moment.at, later?.at ?? null);
  const [restoring, setRestoring] = useState<RestoreSelection | null>(
    search.restore && sourceHas('writes') ? { path, isWhole: true } : null,
  );
  const pane = search.pane === 'node' ? 'node' : 'tree';
  useEffect(() => {
    void tree.reveal(path);
  }, [tree, path]);
  usePageTitle(escapeInvisible(nameOf(path)));
  const restored = (): void => {
    setRestoring(null);
    // Switch to the live tree, keeping the selection, to show the result of the restore.
    void go({ at: undefined, restore: undefined });
  };
  const cancelled = (): void => {
    setRestoring(null);
    if (search.restore) void go({ restore: undefined }, true);
  };
  return (
    <TreeContext value={tree}>
      <Workbench
        pane={pane}
        tree={<PastTreePane moment={moment} later={later} />}
        node={
          <>
            <PastNodePane moment={moment} later={later} />
            <RestoreBar path={path} moment={moment} onRestore={setRestoring} />
          </>
        }
        below={null}
      />
      <LazyBoundary fallback={null} takesKeys>
        {restoring === null ? null : (
          <RestoreDialog {...restoring} moment={moment} onClose={cancelled} onDone={restored} />
        )}
      </LazyBoundary>
    </TreeContext>
  );
}

/** Returns a store for the tree as it was at `at`. Initially, the same nodes are expanded as in the live tree. */
function usePastTree(at: string, later: string | null): TreeStore {
  const live = useTree();
  const first = useRef(at);
  const tree = useMemo(() => {
    const past = new TreeStore(first.current);
    for (const path of live.model.openPaths()) void past.open(path);
    return past;
  }, [live]);
  useEffect(() => tree.travel(at, later), [tree, at, later]);
  useEffect(() => () => tree.stop(), [tree]);
  return tree;
}
