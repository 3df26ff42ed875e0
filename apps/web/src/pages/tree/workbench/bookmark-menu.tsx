import { useQueries } from '@tanstack/react-query';
import { Star } from 'lucide-react';
import { nodeAccessQuery } from '../../../shared/api/tree.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { compareNames } from '../../../shared/path.ts';
import { siblingLabels } from '../../../shared/sibling-labels.ts';
import { setBookmark, useBookmarks, useIsBookmarked } from '../../../shared/stores/bookmarks.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { focusAfter } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { ContextMenu, type ContextMenuProps, type MenuItem } from '../../../shared/ui/overlays/menu.tsx';
import { usePopup } from '../../../shared/ui/overlays/popup.tsx';
import { NO_SEARCH } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';

/** Returns the function that opens a znode and ends the search, which could hide its row. */
export function useJump(): (path: string) => Promise<void> {
  const { go } = useTreeParams();
  const isPhone = useIsPhone();
  return (path) => go({ path, ...NO_SEARCH, ...(isPhone && { pane: 'node' }) });
}

/** Returns the menu item that adds or removes the bookmark of a znode. */
export function useBookmarkItem(path: string): MenuItem {
  const isSet = useIsBookmarked(path);
  const text = useNodeTexts()(isSet ? 'bookmarks.remove' : 'bookmarks.add');
  return { id: 'bookmark', text, run: () => setBookmark(path, !isSet) };
}

/** A button that lists the bookmarks of this ensemble. Its star is filled if the open znode has one. */
export function BookmarkMenu() {
  const { button, popup } = usePopup('menu');
  const fill = useIsBookmarked(useTreeParams().path) ? 'currentColor' : 'none';
  return (
    <>
      <Button variant="quiet" title={useNodeTexts()('bookmarks')} {...button}>
        <Star size={14} fill={fill} />
      </Button>
      {popup && <Bookmarks {...popup} />}
    </>
  );
}

/** Checks on opening which znodes still exist. A bookmark outlasts its znode, because clients often create it again. */
function Bookmarks(popup: Pick<ContextMenuProps, 'at' | 'onClose'>) {
  const t = useNodeTexts();
  const { path } = useTreeParams();
  const onGo = useJump();
  const charsMax = useIsPhone() ? 32 : 80;
  const paths = useBookmarks().sort(compareNames);
  const checks = useQueries({ queries: paths.map((each) => ({ ...nodeAccessQuery(each), staleTime: 0 })) });
  const missing = paths.filter(
    (_, index) => checks[index]?.isError && faultOf(checks[index].error).code === 'NONODE',
  );
  const labels = siblingLabels(paths, charsMax);
  const items: MenuItem[] = paths.map((each, index) => {
    const text = labels[index] ?? each;
    return {
      id: each,
      text: missing.includes(each) ? t('bookmarks.missing', { path: text }) : text,
      run: () => void focusAfter(onGo(each)),
    };
  });
  items.push(useBookmarkItem(path));
  if (missing.length > 0) {
    const run = () => missing.forEach((each) => void setBookmark(each, false));
    items.push({ id: 'prune', text: t('bookmarks.prune', { n: missing.length }), run });
  }
  return <ContextMenu {...popup} label={t('bookmarks')} items={items} />;
}
