import { KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import { Ellipsis } from 'lucide-react';
import { memo, useEffect, useLayoutEffect, useSyncExternalStore } from 'react';
import { pathsFromRoot } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { useStore } from '../../shared/store.ts';
import { changeEmitter } from '../../shared/stores/changes.ts';
import { useIsKeeper } from '../../shared/stores/keeper.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { treeLocation } from '../../shared/stores/tree-location.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { AgedNote } from '../../shared/ui/notes/aged-note.tsx';
import { ContextMenu, type ContextMenuProps } from '../../shared/ui/overlays/menu.tsx';
import { usePopup } from '../../shared/ui/overlays/popup.tsx';
import { NO_SEARCH, SORTS } from '../../shared/url/tree-search.ts';
import { useTreeParam, useTreeParams } from '../../shared/url/use-tree-params.ts';
import { useNodeTexts } from './en.ts';
import { TreeSearchField } from './search/tree-search-field.tsx';
import css from './tree-pane.module.css';
import { TreeRows } from './tree-rows.tsx';
import { useExpandItems } from './use-expand-items.ts';
import { usePageItems } from './use-page-items.ts';
import { useTreeDispatch } from './use-tree-dispatch.ts';
import { useTreePlace } from './use-tree-place.ts';
import { BookmarkMenu } from './workbench/bookmark-menu.tsx';

/** This many open branches survive a reload. */
const STORED_OPEN_MAX = 500;

const FoundTree = lazyComponent(
  async () => (await import('./search/search-result-tree.tsx')).SearchResultTree,
);

/** Shows the live znode tree, or the part of it that matches the search above it. */
export const TreePane = memo(function TreePane() {
  const t = useNodeTexts();
  const tree = useTree();
  useLayoutEffect(() => {
    // The store reads a branch when it comes into view.
    for (const path of treeLocation.get('open') ?? []) tree.model.open(path);
    tree.follow('rows');
    const keep = (): void => treeLocation.set('open', tree.model.openPaths().slice(0, STORED_OPEN_MAX));
    const stop = tree.toggles.subscribe(keep);
    return () => {
      stop();
      tree.stop();
    };
  }, [tree]);
  const sort = useTreeParam('sort') ?? 'name';
  useEffect(() => tree.sort(sort), [tree, sort]);
  const readAtMs = useStore(tree.readAtMs, (now) => now);
  const text = useTreeParam('q')?.trim() ?? '';
  const head = (
    <header className={css.head}>
      <h2 className="unseen">{t('pane.tree')}</h2>
      <TreeSearchField onFocus={FoundTree.preload} />
      {useIsPhone() ? <BookmarkMenu /> : null}
      <TreeMenu />
    </header>
  );
  return (
    <Pane title={t('pane.tree')} className={css.pane} head={head}>
      {text === '' ? (
        <WholeTree />
      ) : (
        <LazyBoundary fallback={null}>
          <FoundTree text={text} />
        </LazyBoundary>
      )}
      <AgedNote readAtMs={readAtMs} />
    </Pane>
  );
});

function WholeTree() {
  const t = useNodeTexts();
  const tree = useTree();
  const { path } = useTreeParams();
  const place = useTreePlace(path);
  const rows = useSyncExternalStore(tree.model.subscribe, tree.model.rows);
  const isUnsorted = useStore(tree.unsorted, (state) => state);
  const dispatch = useTreeDispatch(rows, (each, isOpen) =>
    isOpen ? void tree.open(each) : tree.close(each),
  );
  const systemPath = useIsKeeper() ? KEEPER_SYSTEM_PATH : '/zookeeper';
  const isBare = rows.length === 2 && rows[1]?.path === systemPath;
  return (
    <>
      {isUnsorted ? <p className="caution">{t('tree.unsorted')}</p> : null}
      <TreeRows
        rows={rows}
        cursor={path}
        onAction={dispatch}
        onShow={(paths) => tree.show(paths)}
        place={place}
      />
      {isBare ? (
        <div className={`column note ${css.hint}`}>
          <p>{t('tree.empty', { path: systemPath })}</p>
          {sourceHas('writes') ? (
            <Button onClick={() => dispatch({ type: 'create', path: '/' })}>{t('tree.emptyHint')}</Button>
          ) : null}
        </div>
      ) : null}
    </>
  );
}

function TreeMenu() {
  const label = useNodeTexts()('tree.menu');
  const { button, popup } = usePopup('menu');
  return (
    <div>
      <Button variant="quiet" aria-label={label} title={label} {...button}>
        <Ellipsis size={15} aria-hidden />
      </Button>
      {popup && <TreeMenuItems {...popup} label={label} />}
    </div>
  );
}

function TreeMenuItems(menu: Omit<ContextMenuProps, 'items'>) {
  const tNode = useNodeTexts();
  const tree = useTree();
  const { search, path, go } = useTreeParams();
  const collapse = (): void => {
    tree.close(...tree.model.openPaths().filter((open) => open !== '/'));
    // Move the selection to the ancestor that stays visible, so that the keys have a row to start from.
    const top = pathsFromRoot(path)[1] ?? '/';
    void go({ path: top, ...NO_SEARCH, pane: 'tree' });
  };
  const pages = usePageItems();
  const expand = useExpandItems(path);
  const items = [
    ...expand,
    { id: 'collapse', text: tNode('tree.collapse'), run: collapse },
    ...(sourceHas('changes')
      ? [{ id: 'refresh', text: tNode('tree.refresh'), run: () => changeEmitter.emit({ kind: 'reread' }) }]
      : []),
    ...SORTS.map((sort) => ({
      id: sort,
      group: 'sort',
      isChecked: sort === (search.sort ?? 'name'),
      text: tNode(`tree.sort.${sort}`),
      run: () => void go({ sort }, true),
    })),
    ...pages,
  ];
  return <ContextMenu {...menu} items={items} />;
}
