import { describe, expect, it } from 'vitest';
import { entryOf, MENU, nameOfEntry, PAGES, pageAt } from '../../src/app-shell/pages.ts';

describe('the menu', () => {
  it('has at most 12 entries, and at most 4 of them in the bottom bar of phones', () => {
    expect(MENU.length).toBeLessThanOrEqual(12);
    expect(MENU.filter(({ isOnPhone }) => isOnPhone).length).toBeLessThanOrEqual(4);
  });

  it('keeps each released shortcut, and uses no letter twice', () => {
    const letters = PAGES.flatMap(({ letter }) => letter ?? []);
    expect(new Set(letters).size).toBe(letters.length);
    const opened = [...'CEFTSWLKHMAJZ'].map((key) =>
      PAGES.find(({ letter }) => letter === key)?.name.slice(4),
    );
    expect(opened.join(' ')).toBe(
      'overview ensemble failover tree sessions watches locks kafka history metrics activity jobs cli',
    );
  });

  it.each([
    ['', {}, 'overview', 'overview'],
    ['/', { view: 'list' }, 'overview', 'overview'],
    ['/search', { q: 'a' }, 'tree', 'search'],
    ['/search', { view: 'sizes' }, 'tree', 'largest'],
    ['/failover/3', {}, 'failover', 'failover'],
    ['/watches', {}, 'clients', 'watches'],
    ['/recipes/queues', {}, 'applications', 'queues'],
    ['/recipes/other', {}, 'applications', 'locks'],
    ['/recipes/locks', {}, 'applications', 'locks'],
    ['/applications', { app: 'solr:/solr' }, 'applications', 'applications'],
    ['/kafka', {}, 'applications', 'kafka'],
    ['/activity', {}, 'activity', 'activity'],
    ['/audit', {}, 'activity', 'history'],
    ['/jobs/7', {}, 'activity', 'activity'],
    ['/nothing', {}, undefined, undefined],
  ])('finds the entry and the tab of the address "%s" with %o', (path, search, entryName, pageName) => {
    const page = pageAt({ pathname: `/c/shop${path}`, search });
    const entry = entryOf(page);
    expect([entry && nameOfEntry(entry).slice(4), page?.name.slice(4)]).toEqual([entryName, pageName]);
  });
});
