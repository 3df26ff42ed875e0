import { Link, useMatches } from '@tanstack/react-router';
import { Suspense, useEffect, useState } from 'react';
import { useTranslate } from '../shared/i18n/language.ts';
import { besideTabs } from '../shared/ui/controls/beside-tabs.tsx';
import tabsCss from '../shared/ui/controls/tabs.module.css';
import { lazyComponent } from '../shared/ui/loading/lazy-component.tsx';
import { linkBack } from './link-back.ts';
import { Count } from './page-groups.tsx';
import css from './page-tabs.module.css';
import { entryOf, linkTo, type MenuEntry, nameOfEntry, type Page, pageAt } from './pages.ts';
import { useEmptyPages } from './use-empty-pages.ts';

const ApplicationTabs = lazyComponent(async () => (await import('./application-tabs.tsx')).ApplicationTabs);

/** Tabs for the pages of the current menu entry; nothing if it has only one page. */
export function PageTabs() {
  // Use the matched route, not the URL: during a navigation, the URL changes before the page does.
  const match = useMatches().at(-1);
  const page = match && pageAt(match);
  const entry = entryOf(page);
  if (!match || !page || !entry || entry.pages.length === 1) return null;
  if (entry.pages.every(({ hasNoTab }) => hasNoTab)) return null;
  // The tree has the other pages in its menus.
  if (page.name === 'nav.tree') return null;
  const Row = entry.name === 'nav.clients' ? ClientTabs : Tabs;
  return (
    <Row key={nameOfEntry(entry)} entry={entry} current={page} search={match.search as TabsProps['search']} />
  );
}

interface TabsProps {
  readonly entry: MenuEntry;
  readonly current: Page;
  readonly search: { readonly at?: string | undefined; readonly under?: string };
}

/** Leaves out the tabs that would be empty. Their addresses still open them. */
function ClientTabs({ entry, current, search }: TabsProps) {
  const empty = useEmptyPages();
  const [first, ...rest] = entry.pages;
  const others = rest.filter((page) => page === current || !empty.includes(page.name));
  return others.length === 0 ? null : (
    <Tabs entry={{ ...entry, pages: [first, ...others] }} {...{ current, search }} />
  );
}

function Tabs({ entry, current, search }: TabsProps) {
  const t = useTranslate();
  // Each tab keeps its selection while another one is open, except for the past time, which follows the user.
  const [left] = useState(() => new Map<Page, object>());
  useEffect(() => {
    const { at: _, ...retained } = search;
    left.set(current, retained);
  });
  const { under } = search;
  const recipes = entry.pages.find(({ name }) => name === 'nav.recipes');
  return (
    <div className={css.row}>
      <div className={css.groups}>
        <Suspense fallback={null}>
          {' '}
          {recipes && <ApplicationTabs recipes={recipes} isOnRecipes={current.kind !== undefined} />}
        </Suspense>
        {current.hasNoTab ? null : (
          <nav
            aria-label={t('nav.tabs', { name: t(recipes?.name ?? nameOfEntry(entry)) })}
            className={tabsCss.tabs}
          >
            {entry.pages
              .filter((page) => !page.hasNoTab && (!page.isAside || page === current))
              .map((page) => (
                <Link
                  key={page.name}
                  {...linkTo(page)}
                  search={
                    page === current
                      ? true
                      : (left.get(page) ?? { ...linkBack(page).search, ...(under && { under }) })
                  }
                  // Compare the whole query, because Search and Largest differ only in it.
                  activeOptions={{ exact: true }}
                  aria-current={page === current ? 'page' : undefined}
                  title={page.letter && `${t(page.name)} (G ${page.letter})`}
                >
                  {t(page.tab ?? page.name)}
                  <Count of={page} />
                </Link>
              ))}
          </nav>
        )}
      </div>
      <div ref={besideTabs.set} className={css.beside} />
    </div>
  );
}
