// @vitest-environment happy-dom

import { act, fireEvent, screen } from '@testing-library/react';
import type { EventView, JobView } from '@vivarium/contract';
import { beforeEach, describe, expect, it } from 'vitest';
import { SearchPage } from '../../../src/pages/tree/search/search-page.tsx';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { searchOfFilter } from '../../../src/shared/url/search-search.ts';
import { button, fill, PageBench, press, report, settle, textOf } from '../../page-bench.tsx';
import { heldJob } from '../../shared/jobs/held-job.ts';
import { mockTableHeight } from '../../table-height.ts';
import { nodeOf } from '../tree/node/nodes.ts';

beforeEach(mockTableHeight);

const PLAIN = { under: '/', query: 'old', in: ['name', 'data'], as: 'text', matchCase: false };
const EVERY_NAME = { query: '*', in: ['name'], as: 'glob', orText: true };
const HIT = { what: 'data', path: '/app/db', detail: 'host=old', bytes: 8, nodes: null };
const MATCH = { ...HIT, stat: nodeOf(HIT.detail).stat };
const { plan: _plan, ...someJob } = heldJob;

function finished(id: string, more: Partial<JobView> = {}): JobView {
  const times = { startedAtMs: 1_000, endedAtMs: 1_100 };
  const result = { state: 'done', fault: null, items: 1, itemsFound: 1 } as const;
  return {
    ...someJob,
    id,
    kind: 'search',
    path: '/',
    query: 'old',
    ...times,
    ...result,
    counts: [],
    ...more,
  };
}

const change = (path: string, atMs: number): EventView => ({
  id: atMs,
  atMs,
  what: 'znodeChanged',
  path,
  member: null,
  count: 1,
});

async function open(address: string, facts: Parameters<typeof report>[0] = {}): Promise<PageBench> {
  const bench = new PageBench();
  const started = () => ({
    job: finished(`s${bench.posts.length}`, { startedAtMs: Date.now(), endedAtMs: Date.now() }),
  });
  bench.answers['/bulk/search'] = started;
  bench.answers['/jobs/items'] = () => ({ from: 0, items: [HIT], more: false });
  report({ heardAtMs: 1, ...facts });
  await bench.show(<SearchPage />, `search${address}`);
  await settle();
  return bench;
}

const jobsOf = ({ posts }: PageBench) => posts.filter(([route]) => route.startsWith('/bulk/'));
const click = (label: string) => fireEvent.click(screen.getByLabelText(label));

it('lists a znode once, and shows the value of one that was found by its name', async () => {
  const bench = await open('');
  const named = { ...HIT, what: 'name', detail: null };
  const items = [named, HIT, { ...named, path: '/app/old' }];
  bench.answers['/bulk/search'] = () => ({ job: finished('both', { items: 3, itemsFound: 3 }) });
  bench.answers['/jobs/items'] = () => ({ from: 0, items, more: false });
  bench.answers['/tree/matches'] = () => ({
    matches: [MATCH, { ...named, path: '/app/old', text: 'port=1', stat: nodeOf('port=1').stat }],
  });
  fill('Text to find', 'old');
  await press('Search');
  await expect.poll(() => textOf('hits')).toContain('port=1');
  expect(textOf('hits')?.match(/\/app\/\w\w/g)).toEqual(['/app/db', '/app/ol']);
  expect(bench.posts.at(-1)).toEqual(['/tree/matches', { ...PLAIN, paths: ['/app/db', '/app/old'] }]);
});

describe('the form', () => {
  it.each<[string, () => unknown, object]>([
    ['names and data in the whole tree', () => {}, {}],
    ['only names', () => click('Znode data'), { in: ['name'] }],
    ['only data', () => click('Znode names'), { in: ['data'] }],
    ['with case', () => click('Match case'), { matchCase: true }],
    ['with wildcards', () => fireEvent.click(screen.getByText('Wildcards')), { as: 'glob' }],
    ['whole names and values', () => fireEvent.click(screen.getByText('Exact')), { as: 'exact' }],
    ['every name without a text', () => fill('Text to find', ''), EVERY_NAME],
    ['below a path', () => fill('Under path', ' app/db '), { under: '/app/db' }],
  ])('searches %s', async (_, choose, asked) => {
    const bench = await open('');
    fill('Text to find', 'old');
    choose();
    await press('Search');
    expect(jobsOf(bench)).toEqual([['/bulk/search', { ...PLAIN, ...asked }]]);
    await settle();
    expect(textOf('hits')).toContain('host=old');
  });

  it.each([
    ['in=name', { in: ['name'] }],
    ['in=data', { in: ['data'] }],
    ['as=glob&under=/app', { as: 'glob', under: '/app' }],
  ])('runs the link with %s once, and repeats it unchanged', async (query, asked) => {
    const bench = await open(`?q=old&${query}`);
    await press('Search');
    expect(jobsOf(bench)).toEqual(Array(2).fill(['/bulk/search', { ...PLAIN, ...asked }]));
  });

  it('accepts a text of up to 1,000 characters, and needs a place to search', async () => {
    await open('');
    const isReadyWith = (text: string): boolean => {
      fill('Text to find', text);
      return !button('Search').disabled;
    };
    expect([0, 1_001, 1_000].map((length) => isReadyWith('x'.repeat(length)))).toEqual([true, false, true]);
    click('Znode names');
    click('Znode data');
    expect(button('Search').disabled).toBe(true);
    screen.getByText(/^Choose where to search/);
  });

  it('is headed Largest on that tab, and measures sizes', async () => {
    const bench = await open('?view=sizes&under=/app');
    expect(screen.getAllByRole('heading').map((each) => each.textContent)).toEqual(['Largest']);
    await press('Measure sizes');
    expect(jobsOf(bench)).toEqual([['/bulk/sizes', { under: '/app' }]]);
  });

  it.each([
    ['db-*', 'glob'],
    ['db-?', 'glob'],
    ['db-1', undefined],
    ['Greeter?anyhost=true', 'glob'],
    [' db-1 ', undefined],
  ])('continues the filter %s as %s', (q, as) => expect(searchOfFilter(q)).toEqual({ q: q.trim(), as }));

  it('also finds a wildcard as text, as the filter does', async () => {
    const bench = await open('?q=version%3D*&as=glob');
    expect(jobsOf(bench)).toEqual([
      ['/bulk/search', { ...PLAIN, query: 'version=*', as: 'glob', orText: true }],
    ]);
  });
});

describe('the results', () => {
  async function search(): Promise<PageBench> {
    const bench = await open('');
    bench.answers['/tree/matches'] = () => ({ matches: [MATCH] });
    fill('Text to find', 'old');
    await press('Search');
    await settle();
    return bench;
  }

  async function emit(...news: Parameters<typeof changeEmitter.emit>[0][]): Promise<void> {
    act(() => news.forEach(changeEmitter.emit));
    await settle();
  }

  it('follow a changed, a new and a deleted match without another search, whatever the clocks say', async () => {
    const bench = await search();
    const added = { ...MATCH, path: '/app/new', detail: 'also old' };
    bench.answers['/tree/matches'] = () => ({ matches: [{ ...MATCH, detail: 'still old' }, added] });
    await emit(
      { kind: 'event', event: change(HIT.path, 1) },
      { kind: 'event', event: change(added.path, 2) },
    );
    expect(textOf('hits')).toMatch(/still old.*also old/);
    bench.answers['/tree/matches'] = () => ({ matches: [] });
    await emit({ kind: 'znode', change: 'stat', path: HIT.path, stat: null });
    expect(textOf('hits')?.match(/\/app\/\w\w/g)).toEqual(['/app/ne']);
    expect([jobsOf(bench).length, screen.queryByText('Search again')]).toEqual([1, null]);
    // A plan covers only what a job has found.
    await press('Replace…');
    expect(jobsOf(bench)).toEqual(Array(2).fill(['/bulk/search', PLAIN]));
  });

  it('say that matches may be missing after a gap in the stream, and are renewed after a job that writes', async () => {
    const bench = await search();
    await emit({ kind: 'reread' }, { kind: 'job', job: finished('other') });
    screen.getByText(/may be missing/);
    expect(jobsOf(bench)).toHaveLength(1);
    await emit({ kind: 'job', job: finished('undo', { kind: 'undo' }) });
    expect([jobsOf(bench).length, screen.queryByText('Search again')]).toEqual([2, null]);
  });

  it('offer another search if the page was left meanwhile', async () => {
    const bench = await open('?q=old&job=first', { jobs: [finished('first')] });
    await press('Search again');
    expect(jobsOf(bench)).toEqual([['/bulk/search', PLAIN]]);
  });
});

describe('Replace', () => {
  it('writes only the plan of the text that is in the field', async () => {
    const bench = await open('?q=old&job=first', { jobs: [finished('first')] });
    const plan = finished('plan', { kind: 'replacePlan', counts: [['change', 1]] });
    const whole = { before: btoa('host=old'), after: btoa('host=new') };
    const row = { op: 'change', path: HIT.path, warnings: [], whole };
    bench.answers['/bulk/replace-plan'] = () => ({ job: plan });
    bench.answers['/jobs/plan'] = () => ({ from: 0, rows: [row], more: false });
    await press('Replace…');
    expect([button('Replace').disabled, jobsOf(bench)]).toEqual([true, []]);
    fill('Replace with', 'ne');
    await settle();
    fill('Replace with', 'new');
    expect(button('Replace').disabled).toBe(true);
    await settle();
    await settle();
    expect(textOf('changed-lines')).toMatch(/host=old.*host=new/s);
    await press('Replace in 1 value');
    expect(jobsOf(bench).slice(1)).toMatchObject([
      ['/bulk/replace-plan', { search: 'first', replacement: 'new', wholeWords: true }],
      ['/bulk/replace', { plan: 'plan' }],
    ]);
  });

  it.each<[string, () => unknown]>([
    ['path', () => fill('Under path', '/config/test')],
    ['text', () => fill('Text to find', 'older')],
    ['case', () => click('Match case')],
    ['place', () => click('Znode data')],
  ])('is withdrawn when the %s in the form is not that of the results', async (_, edit) => {
    await open('?q=old&job=first', { jobs: [finished('first')] });
    button('Replace…');
    edit();
    expect(screen.queryByText('Replace…')).toBeNull();
  });

  it('is not offered for wildcards', async () => {
    await open('?q=*old*&as=glob&job=first', { jobs: [finished('first')] });
    expect([textOf('hits'), screen.queryByText('Replace…')]).toEqual([expect.stringContaining('old'), null]);
  });
});
