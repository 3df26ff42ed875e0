import { useQueryClient } from '@tanstack/react-query';
import { LISTING_PAGE, type StatView } from '@vivarium/contract';
import { listingQuery } from '../../shared/api/children.ts';
import type { Row } from '../../shared/stores/loaded-node.ts';
import { streamStore } from '../../shared/stores/stream-store.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import type { PopupPosition } from '../../shared/ui/overlays/popup.tsx';
import { useTreeParams } from '../../shared/url/use-tree-params.ts';
import { rowMenu } from './actions/pending-action.ts';
import { useActionKeys } from './actions/use-action-keys.ts';
import { openEditor } from './node/draft.ts';
import { holdForValue } from './node/value-typing.ts';
import { afterPress, pressNode } from './pressed-node.ts';
import { leaveSelection, selectionStore, setSelection, steppedTo } from './selection/selected.ts';
import { EMPTY_SELECTION, hasPath, isInCharge } from './selection/selection.ts';
import { useTreeSelection } from './selection/use-tree-selection.ts';
import { factsOf } from './sheet/sheet-row.ts';
import type { TreeAction } from './tree-keys.ts';
import { rowId } from './tree-row.tsx';

/** Returns the function that carries out clicks and keys, in the whole tree and among the results of a search. */
export function useTreeDispatch(
  rows: readonly Row[],
  setOpen: (path: string, isOpen: boolean) => void,
): (action: TreeAction) => void {
  const tree = useTree();
  const queries = useQueryClient();
  const { search, path: cursor, go } = useTreeParams();
  const isPhone = useIsPhone();
  const tick = useTreeSelection(rows, cursor);
  const runKey = useActionKeys(cursor);
  const statOf = (path: string): StatView | undefined => {
    const row = rows.find((each) => each.path === path);
    return (row?.kind === 'node' && row.stat) || undefined;
  };
  const pick = (path: string): void => {
    const { dataLength = 0, numChildren = 0 } = statOf(path) ?? {};
    const showsChildren = (search.tab ?? 'data') === 'data' ? dataLength === 0 : search.tab === 'children';
    // Read a small folder together with its znode, instead of after it.
    if (showsChildren && path !== cursor && numChildren > 0 && numChildren <= LISTING_PAGE)
      void queries.prefetchQuery(listingQuery(path, numChildren));
    afterPress(path, () => {
      leaveSelection();
      steppedTo.set(path === cursor ? null : path);
      return go({ path, ...(isPhone && { pane: 'node' }) });
    });
  };
  const openMenu = (path: string, pointer: PopupPosition | undefined): void => {
    const at = pointer ?? document.getElementById(rowId(path))?.querySelector('[data-name]') ?? document.body;
    const stat = statOf(path);
    const isOfSelection =
      isInCharge(selectionStore.get(), path) &&
      (pointer === undefined || hasPath(selectionStore.get(), path));
    rowMenu.set({ at, path, isOfSelection, facts: stat && factsOf(stat) });
    if (isOfSelection) return;
    setSelection({ ...selectionStore.get(), isDismissed: true });
    steppedTo.set(path === cursor ? null : path);
    void go({ path, pane: search.pane }, true);
  };
  const edit = (): void => {
    const navigation = go({ tab: 'data', pane: 'node' }, true);
    // The next keys are meant for the editor, also if it is not there yet.
    const path = steppedTo.get() ?? cursor;
    const isReady = openEditor.get()?.path === path && streamStore.get().link.state !== 'connecting';
    if (isReady && !isPhone) document.getElementById('editor')?.focus();
    else holdForValue(path, undefined, navigation);
  };
  return (next) => {
    switch (next.type) {
      case 'go':
        if (next.isRange) tick({ type: 'tick', by: 'range', path: next.path });
        else if (selectionStore.get().isFleeting) leaveSelection();
        steppedTo.set(next.path === cursor ? null : next.path);
        return void go({ path: next.path }, true);
      case 'press':
        return next.path === cursor ? undefined : pressNode(queries, next.path);
      case 'pick':
        return pick(next.path);
      case 'tick':
        return tick(next);
      case 'untick':
        return selectionStore.set(EMPTY_SELECTION);
      case 'open':
      case 'close':
        return setOpen(next.path, next.type === 'open');
      case 'openSiblings':
        for (const sibling of next.paths) setOpen(sibling, true);
        return;
      case 'more':
        return void tree.more(next.path);
      case 'filter':
        return document.getElementById('tree-search')?.focus();
      case 'edit':
        return edit();
      case 'actions':
        return openMenu(next.path, next.at);
      default:
        return runKey(next.type, next.path);
    }
  };
}
