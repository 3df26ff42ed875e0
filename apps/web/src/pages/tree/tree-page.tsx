import { useEffect, useEffectEvent, useState } from 'react';
import { nodeExists } from '../../shared/api/tree.ts';
import { displayPath, nameOf } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { lastTreeLocation } from '../../shared/stores/last-tree-location.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import type { Pane } from '../../shared/url/tree-search.ts';
import { useTreeParam, useTreeParams } from '../../shared/url/use-tree-params.ts';
import { type NodeAction, pendingAction } from './actions/pending-action.ts';
import { ZnodeActions } from './actions/znode-actions.tsx';
import { NodePane } from './node/node-pane.tsx';
import { useLiveNode } from './node/use-live-node.ts';
import { SaveBar } from './save/save-bar.tsx';
import { SelectionBar } from './selection/selection-bar.tsx';
import { TreePane } from './tree-pane.tsx';
import { TreeEvents } from './workbench/tree-events.tsx';
import { resultsSlot, Workbench } from './workbench/workbench.tsx';

const PastTreePage = lazyComponent(async () => (await import('./past/past-tree-page.tsx')).PastTreePage);

const NO_COPY = { copy: undefined, source: undefined, target: undefined };

/** Shows the znode tree and the data of the selected znode, either live or as they were at a past time. */
export function TreePage() {
  const past = usePastMoment();
  if (useTreeParam('resume') !== undefined) return <Resume />;
  return past === null ? <LiveTreePage /> : <PastTreePage moment={past} />;
}

/** Goes to the znode at which the user left this ensemble, if it still exists. */
function Resume(): null {
  const go = useEffectEvent(useTreeParams().go);
  useEffect(() => {
    let isShown = true;
    const location = lastTreeLocation.get();
    void nodeExists(location.path ?? '/', null).then(
      (exists) => isShown && void go({ ...(exists && location), resume: undefined }, true),
    );
    return () => {
      isShown = false;
    };
  }, []);
  return null;
}

function LiveTreePage() {
  const tree = useTree();
  const { path, search, go } = useTreeParams();
  useLiveNode(path);
  const { copy = '', source, target = '' } = search;
  useEffect(() => {
    if (source !== undefined)
      pendingAction.set({ what: 'copy', scope: { path: copy }, foreign: { source, target } });
  }, [copy, source, target]);
  const [finished, setFinished] = useState(0);
  // After a write, the keys continue at the row that it has selected.
  useEffect(() => {
    if (finished > 0) document.getElementById('tree')?.focus();
  }, [finished]);
  // Phones show one pane at a time. A link to a znode, or to the root's table, opens the znode.
  const [linked] = useState(path);
  const isNodeLinked = path === linked && (path !== '/' || search.tab === 'children');
  const pane: Pane = search.pane ?? (isNodeLinked ? 'node' : 'tree');
  useEffect(() => {
    void tree.reveal(path);
  }, [tree, path]);
  const showsResults =
    !useIsPhone() && Boolean(search.q?.trim()) && (search.pane ? search.pane === 'tree' : path === '/');
  const { tab, sort } = search;
  useEffect(() => lastTreeLocation.set({ path: search.path, tab, sort }), [search.path, tab, sort]);
  usePageTitle(displayPath(nameOf(path)));
  const finish = (selected: string, after: NodeAction): void => {
    setFinished(finished + 1);
    // Reveal the znode explicitly. Its path may have been selected already, in which case navigating to it changes
    // nothing.
    void tree.reveal(selected);
    void go(
      { path: selected, ...NO_COPY, ...(after === 'create' ? { tab: undefined } : { pane: search.pane }) },
      source !== undefined,
    );
  };
  return (
    <>
      <Workbench
        pane={pane}
        tree={<TreePane />}
        node={
          <>
            {showsResults ? (
              <section ref={resultsSlot.set} />
            ) : (
              <NodePane
                onCreate={(parent, name = '', like = undefined) =>
                  pendingAction.set({ what: 'create', scope: { path: parent }, name, like })
                }
              />
            )}
            <SelectionBar />
            <SaveBar />
          </>
        }
        below={sourceHas('changes') ? <TreeEvents path={path} /> : null}
      />
      <ZnodeActions
        open={path}
        onOpen={finish}
        onCancel={() => source !== undefined && void go(NO_COPY, true)}
      />
    </>
  );
}
