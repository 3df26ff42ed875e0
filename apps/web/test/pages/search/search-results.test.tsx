// @vitest-environment happy-dom

import { fireEvent, screen } from '@testing-library/react';
import type { JobView } from '@vivarium/contract';
import { beforeEach, expect, it, vi } from 'vitest';
import { SearchPage } from '../../../src/pages/tree/search/search-page.tsx';
import { toast } from '../../../src/shared/ui/overlays/toast.ts';
import { PastContext, type PastMoment } from '../../../src/shared/url/past-moment.ts';
import { button, fill, PageBench, press, report, settle, textOf } from '../../page-bench.tsx';
import { heldJob } from '../../shared/jobs/held-job.ts';
import { mockTableHeight } from '../../table-height.ts';

beforeEach(mockTableHeight);

const { plan: _plan, ...someJob } = heldJob;
const FOUND: JobView = { ...someJob, kind: 'search', query: 'old', state: 'done', fault: null, endedAtMs: 1 };
const item = (what: string, path: string) => ({ what, path, detail: null, bytes: 0, nodes: 1 });
const HITS = [item('name', '/old'), item('data', '/old'), item('data', '/app/db')];

const searchesOf = ({ posts }: PageBench) => posts.filter(([route]) => route === '/bulk/search');

interface Scene {
  readonly items?: readonly object[];
  readonly job?: Partial<JobView>;
  readonly past?: PastMoment;
}

/** Opens the results of a search, which the server sends two at a time. */
async function open(query: string, { items = HITS, job, past }: Scene = {}): Promise<PageBench> {
  const bench = new PageBench();
  bench.answers['/jobs/items'] = (asked) => ({ items: items.slice(Number(asked.get('from'))).slice(0, 2) });
  report({ heardAtMs: 1, jobs: [{ ...FOUND, items: items.length, itemsFound: items.length, ...job }] });
  const page = (
    <PastContext value={past ?? null}>
      <SearchPage />
    </PastContext>
  );
  await bench.show(page, `search?${query}&job=${FOUND.id}`);
  await settle();
  return bench;
}

it('copies the path of each result once, from all pages of results', async () => {
  await open('q=old');
  const written = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await press('Copy paths');
  expect([written.mock.calls, toast.get()?.text]).toEqual([[['/old\n/app/db']], 'Copied 2 paths']);
});

it.each<[string, Partial<JobView>]>([
  ['runs', { state: 'running', endedAtMs: null }],
  ['has results that are not loaded', { items: 4 }],
])('copies no paths while a search %s', async (_, job) => {
  await open('q=old', { job });
  expect(button('Copy paths').disabled).toBe(true);
});

it.each<[Partial<JobView>, string]>([
  [{}, '2 znodes'],
  [{ itemsFound: 50_000 }, 'Partial results: 2 znodes'],
  [{ counts: [['hidden', 0]] }, '2 znodes'],
  [{ counts: [['hidden', 1]] }, 'Partial results: 2 znodes'],
  [{ state: 'cancelled' }, 'Partial results: 2 znodes'],
  [{ state: 'failed' }, 'Partial results: 2 znodes'],
])('gives the number of results as a total only if the search has listed all: %j', async (job, count) => {
  await open('q=old', { job });
  expect(screen.getByText(/2 znodes$/).textContent).toBe(count);
});

const PAST: PastMoment = { at: '0x5', zxid: '0x5', atMs: 1 };

it.each<[string, string, Scene]>([
  ['found only names', 'q=old', { items: HITS.slice(0, 1) }],
  ['was stopped', 'q=old', { job: { state: 'cancelled' } }],
  ['was for whole values', 'q=old&as=exact', {}],
  ['read a past tree', 'q=old', { past: PAST }],
])('offers no replacement if the search %s', async (_, query, scene) => {
  await open(query, scene);
  expect([textOf('hits'), screen.queryByText('Replace…')]).toEqual([expect.stringContaining('/old'), null]);
});

it('searches the past moment that the page shows', async () => {
  const bench = await open('q=old', { past: PAST });
  await press('Search');
  expect(searchesOf(bench)).toMatchObject([['/bulk/search', { query: 'old', at: '0x5' }]]);
});

it('takes several words for a path only if names are searched', async () => {
  const bench = await open('q=old');
  fill('Text to find', 'orders db');
  await press('Search');
  fireEvent.click(screen.getByLabelText('Znode names'));
  await press('Search');
  expect(searchesOf(bench).map(([, body]) => Object.hasOwn(body as object, 'byWords'))).toEqual([
    true,
    false,
  ]);
});

it('keeps the case of a link in the form, and does not warn of other cases before a replacement', async () => {
  await open('q=old&case="1"');
  expect(screen.getByLabelText<HTMLInputElement>('Match case').checked).toBe(true);
  await press('Replace…');
  expect(document.body.textContent).not.toMatch(/regardless of case/);
});

it('warns that a replacement ignores case', async () => {
  await open('q=old');
  await press('Replace…');
  expect(document.body.textContent).toMatch(/regardless of case/);
});

it('offers no replacement if some results are not listed, and says what to do', async () => {
  await open('q=old', { job: { itemsFound: 9 } });
  await press('Replace…');
  expect(screen.queryByLabelText('Replace with')).toBeNull();
  expect(document.body.innerHTML).toContain('select results and replace them in batches');
});

it('lists each of the largest znodes under its own heading', async () => {
  const items = [item('children', '/c'), item('node', '/n'), item('subtree', '/s')];
  await open('view=sizes', { items, job: { kind: 'sizes' } });
  const headings = ['Znodes with the most data', 'Largest subtrees', 'Znodes with the most children'];
  const paths = headings.map((heading) =>
    screen.getByText(heading).parentElement?.textContent?.match(/\/\w/g),
  );
  expect(paths).toEqual([['/n'], ['/s'], ['/c']]);
});
