import { useQueryClient } from '@tanstack/react-query';
import { KEEPER_SYSTEM_PATH, LISTING_PAGE } from '@vivarium/contract';
import { Ellipsis } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import { listingQuery } from '../../shared/api/children.ts';
import { lineageOf } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { useStore } from '../../shared/store.ts';
import { changes } from '../../shared/stores/changes.ts';
import { useIsKeeper } from '../../shared/stores/keeper.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { AgedNote } from '../../shared/ui/aged-note.tsx';
import { Button } from '../../shared/ui/button.tsx';
import { Menu } from '../../shared/ui/menu.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { useIsPhone } from '../../shared/ui/use-is-phone.ts';
import { SORTS } from '../../shared/url/tree-search.ts';
import { usePlace } from '../../shared/url/use-place.ts';
import { useNodeTexts } from './en.ts';
import { FurtherMatches, TreeFilter } from './tree-filter.tsx';
import type { TreeAct } from './tree-keys.ts';
import css from './tree-pane.module.css';
import { TreeRows } from './tree-rows.tsx';
import { useExpandItems } from './use-expand-items.ts';
import { useTicks } from './use-ticks.ts';

export interface TreePaneProps {
  /** Handles the actions that the tree does not carry out itself: edit, create, delete, copy. */
  readonly onAct: (act: TreeAct) => void;
}

/** Shows the live znode tree, with a text field that finds znodes by name. */
export function TreePane({ onAct }: TreePaneProps) {
  const nt = useNodeTexts();
  const tree = useTree();
  const { search, path, go } = usePlace();
  const isPhone = useIsPhone();
  const filter = useRef<HTMLInputElement>(null);
  const rows = useSyncExternalStore(tree.model.subscribe, tree.model.rows);
  useLayoutEffect(() => {
    tree.follow('rows');
    return () => tree.stop();
  }, [tree]);
  const q = search.q ?? '';
  useEffect(() => tree.model.setFilter(q), [tree, q]);
  const sort = search.sort ?? 'name';
  useEffect(() => tree.sort(sort), [tree, sort]);
  const readAtMs = useStore(tree.readAtMs, (now) => now);
  const isUnsorted = useStore(tree.unsorted, (now) => now);
  const queries = useQueryClient();
  const ticks = useTicks(rows);
  const pick = (picked: string): void => {
    const { dataLength = 0, numChildren = 0 } = tree.model.node(picked)?.stat ?? {};
    const showsChildren = (search.tab ?? 'data') === 'data' ? dataLength === 0 : search.tab === 'children';
    // Read a small folder together with its znode, instead of after it.
    if (showsChildren && picked !== path && numChildren > 0 && numChildren <= LISTING_PAGE)
      void queries.prefetchQuery(listingQuery(picked, numChildren));
    void go({ path: picked, ...(isPhone && { pane: 'node' }) });
  };
  const act = (next: TreeAct): void => {
    if (ticks(next)) return;
    if (next.act === 'filter') filter.current?.focus();
    else if (next.act === 'go') void go({ path: next.path }, true);
    else if (next.act === 'pick') pick(next.path);
    else if (next.act === 'open') void tree.open(next.path);
    else if (next.act === 'close') tree.close(next.path);
    else if (next.act === 'more') void tree.more(next.path);
    else if (next.act === 'openSiblings') for (const sibling of next.paths) void tree.open(sibling);
    else onAct(next);
  };
  const systemPath = useIsKeeper() ? KEEPER_SYSTEM_PATH : '/zookeeper';
  const isBare = rows.length === 2 && rows[1]?.path === systemPath && q === '';
  return (
    <Pane
      title={nt('pane.tree')}
      className={css.pane}
      end={
        <>
          <TreeFilter ref={filter} />
          <TreeMenu />
        </>
      }
    >
      <AgedNote readAtMs={readAtMs} />
      {isUnsorted ? <p className={css.unsorted}>{nt('tree.unsorted')}</p> : null}
      <div className={`label ${css.columns}`} aria-hidden="true">
        <span>{nt(sort === 'name' ? 'column.name' : `tree.sort.${sort}`)}</span>
        <span>{nt('column.children')}</span>
        <span>{nt('column.size')}</span>
      </div>
      <TreeRows rows={rows} cursor={path} onAct={act} onShow={(paths) => tree.show(paths)} />
      {q.trim() === '' ? null : <FurtherMatches text={q.trim()} rows={rows} />}
      {isBare ? (
        <div className={css.hint}>
          <p>{nt('tree.empty', { path: systemPath })}</p>
          {sourceHas('writes') ? (
            <Button onClick={() => onAct({ act: 'create', path: '/' })}>{nt('tree.emptyHint')}</Button>
          ) : null}
        </div>
      ) : null}
    </Pane>
  );
}

function TreeMenu() {
  const nt = useNodeTexts();
  const tree = useTree();
  const { search, path, go } = usePlace();
  const collapse = (): void => {
    tree.close(...tree.model.openPaths().filter((open) => open !== '/'));
    // Move the selection to the ancestor that stays visible, so that the keys have a row to start from.
    const top = lineageOf(path)[1] ?? '/';
    void go({ path: top, q: undefined, pane: 'tree' });
  };
  const expand = useExpandItems(path);
  const items = [
    ...expand,
    { id: 'collapse', text: nt('tree.collapse'), run: collapse },
    ...(sourceHas('changes')
      ? [{ id: 'refresh', text: nt('tree.refresh'), run: () => changes.tell({ kind: 'reread' }) }]
      : []),
    ...SORTS.filter((sort) => sort !== (search.sort ?? 'name')).map((sort) => ({
      id: sort,
      text: nt(`tree.sort.${sort}`),
      run: () => void go({ sort }, true),
    })),
  ];
  return <Menu label={nt('tree.menu')} face={<Ellipsis size={15} aria-hidden />} items={items} />;
}
