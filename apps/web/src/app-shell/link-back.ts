import { lastTreeLocation } from '../shared/stores/last-tree-location.ts';
import { linkTo, type Page } from './pages.ts';

/** Like `linkTo`, but Tree opens at the znode at which the user left it. */
export function linkBack(page: Page, location = lastTreeLocation.get()): ReturnType<typeof linkTo> {
  const link = linkTo(page);
  return page.to === '/c/$conn/tree' ? { ...link, search: { ...link.search, ...location } } : link;
}
