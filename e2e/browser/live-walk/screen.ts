import type { Page } from '@playwright/test';

/** What a person can read of the znodes on the page. */
export type Screen = ReturnType<typeof inPage>;

export const readScreen = (page: Page): Promise<Screen> => page.evaluate(inPage);

/** Returns the text of each draft in the tab's storage, by znode name. */
export function readDrafts(page: Page): Promise<Record<string, string>> {
  return page.evaluate(() =>
    Object.fromEntries(
      Object.entries(sessionStorage)
        .filter(([key]) => key.startsWith('vivarium.draft'))
        .map(([key, draft]) => [key.replace(/.*\//, ''), JSON.parse(draft).text]),
    ),
  );
}

function inPage() {
  const all = (selector: string, within: ParentNode = document): HTMLElement[] => [
    ...within.querySelectorAll<HTMLElement>(selector),
  ];
  const text = (selector: string, within: ParentNode = document): string | undefined =>
    within.querySelector(selector)?.textContent ?? undefined;
  const count = (of: string | null | undefined): number =>
    Number(/\d+/.exec(of?.replaceAll(',', '') ?? '')?.[0] ?? 0);
  const table = text('[data-testid=children]');
  const main = text('main') ?? '';
  return {
    search: Object.fromEntries(new URLSearchParams(location.search)),
    isTreePage: location.pathname.endsWith('/tree'),
    isLive: all('[data-link=live]').length > 0,
    hasRows: all('#tree [role=treeitem]').length > 0,
    tree: all('#tree [role=treeitem]:not([data-hit])').map((row) => {
      const [, children] = all(':scope > .mono', row);
      return {
        path: row.dataset.path ?? '',
        children: count(children?.textContent),
        bytes: count(children?.title),
        position: Number(row.ariaPosInSet),
        siblings: Number(row.ariaSetSize),
      };
    }),
    isGone: /NONODE|last known state|does not exist/.test(main),
    showsResults: all('header [data-testid=matches]').length > 0,
    tabCount: count(text('[role=tablist]')),
    version: text('[data-testid=node-version]'),
    value: all('.cm-placeholder').length > 0 ? '' : text('.cm-content'),
    hasDraft: all('[data-testid=editor-state]:not([data-state=clean])').length > 0,
    stat: Object.fromEntries(all('[data-stat]').map((each) => [each.dataset.stat, each.textContent])),
    aclEntries: all('[data-testid=acl-perms]').length,
    table:
      table === undefined
        ? null
        : {
            count: count(text('[data-testid=children-count]')),
            isAged: all('[data-testid=children-age]').length > 0,
            isPointedAt: all('[data-testid=children] tbody:hover').length > 0,
            waiting: count(/Show [\d,]+ new row/.exec(table)?.[0]),
            length: Number(all('[data-testid=children] table')[0]?.ariaRowCount ?? 1) - 1,
            rows: all('[data-child]').map((row) => ({
              name: row.dataset.child ?? '',
              index: Number(row.dataset.index),
              isStruck: row.dataset.deleted !== undefined,
              value: text('[data-text]', row),
              children: count(text('[data-children]', row)),
            })),
          },
    drawn: all('[role=treeitem][data-id]')
      .filter(({ dataset, title }) => dataset.id === title)
      .map((branch) => ({
        path: branch.title,
        folded:
          branch.ariaExpanded === 'false' ? count(text('span:has(> .lucide-chevron-right)', branch)) : null,
      })),
    hits: all('[data-result]:not([data-deleted])').map((row) => ({
      path: row.dataset.result ?? '',
      value: text('[data-text]', row),
    })),
  };
}
