// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react';
import type { ChangedValues, NodeVersion, OwnChange, OwnHistory } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { historyRows } from '../../../../src/pages/tree/node/history/history-rows.ts';
import { NodePane } from '../../../../src/pages/tree/node/node-pane.tsx';
import { SaveBar } from '../../../../src/pages/tree/save/save-bar.tsx';
import '../../../../src/pages/tree/save/save-review.tsx';
import { saveRequest } from '../../../../src/pages/tree/save/save-state.ts';
import { drafts } from '../../../../src/shared/stores/drafts.ts';
import { PageBench, press, settle, textOf } from '../../../page-bench.tsx';
import { base64, nodeOf } from './nodes.ts';

const ignore = (): void => {};
const edit: OwnChange = {
  id: 'w1',
  change: 'data',
  who: 'ada',
  atMs: 1_000,
  czxid: '0x5',
  version: 1,
  isUndo: false,
  isUndone: false,
  isUnconfirmed: false,
  othersBefore: null,
};
const own: OwnHistory = {
  changes: [edit],
  more: false,
  othersSince: { znode: null, data: 2, acl: 0 },
  bytes: 1,
  bytesMax: 2 ** 28,
};
const tapped = (version: number, change = 'data') =>
  ({
    change,
    version,
    data: base64('tapped'),
    withheld: null,
    dataLength: 6,
    txn: { zxid: `0x2${version}`, atMs: 1_000 + version, session: '0x1' },
  }) as NodeVersion;
const values = (before: string | null): ChangedValues => ({
  data: { change: 'data', before, after: base64('db2'), withheld: null },
  acl: null,
});
let bench: PageBench;

beforeEach(() => {
  bench = new PageBench();
  bench.answers['/tree/node'] = () => nodeOf('db3');
  bench.answers['/history'] = () => ({ path: '/a', versions: [], more: false, keptFrom: null });
  bench.answers['/undo/history'] = () => own;
  bench.answers['/undo/values'] = () => values(base64('db1'));
});
afterEach(async () => {
  act(() => drafts.delete('/a'));
  await act(() => vi.dynamicImportSettled());
});

async function open(version = 'v1'): Promise<void> {
  await bench.show(
    <>
      <NodePane onCreate={ignore} />
      <SaveBar />
    </>,
    'tree?path=/a&tab=history',
  );
  await settle();
  // The newest change is open at once.
  expect(screen.getByText(version).closest('button')?.getAttribute('aria-expanded')).toBe('true');
  await settle();
}

async function expectSaved(data: string | null): Promise<void> {
  expect(bench.posts).toEqual([]);
  await press('Save');
  expect(bench.posts).toMatchObject([
    ['/tree/set', { path: '/a', data: data ?? '', isNull: data === null, version: 3, czxid: '0x5' }],
  ]);
}

it('shows who changed a value and how, and who wrote since', async () => {
  await open();
  expect(textOf('history')).toMatch(
    /Another client wrote the data 2 times, or Vivarium.*v1db2ada.*db1.*db2/s,
  );
});

it('shows the value and the session of each recorded write in its row, and no zxid', async () => {
  bench.answers['/history'] = () => ({ path: '/a', versions: [tapped(2)], more: false, keptFrom: '0x1' });
  await open('v2');
  const row = screen.getByText('v2').closest('button')?.textContent;
  expect(row).toContain('v2tappedsession 0x1');
  expect(row).not.toContain('0x22');
});

it('calls the user of a dashboard without accounts “You”', async () => {
  bench.answers['/undo/history'] = () => ({ ...own, changes: [{ ...edit, who: 'page-1' }] });
  await open();
  expect(textOf('history')).toContain('You');
  expect(textOf('history')).not.toContain('page-1');
});

it.each([base64('配置\r\n'), 'AP8A', null])(
  'restores the replaced data %j as a reviewed edit of the current version',
  async (before) => {
    bench.answers['/undo/values'] = () => values(before);
    await open();
    await press('Restore previous value…');
    await expectSaved(before);
  },
);

it('restores a version that only the tap has recorded', async () => {
  bench.answers['/history'] = () => ({ path: '/a', versions: [tapped(2)], more: false, keptFrom: '0x1' });
  await open('v2');
  await press('Restore this version…');
  await expectSaved(base64('tapped'));
});

it.each([base64('EUR'), null])(
  'restores %j, the value before the first change that the tap recorded',
  async (data) => {
    const first = tapped(2);
    bench.answers['/history'] = () => ({ path: '/a', versions: [first], more: false, keptFrom: '0x1' });
    bench.answers['/tree/node'] = (query) =>
      query.has('at') ? { ...nodeOf(''), data: data ?? '', isNull: data === null } : nodeOf('db3');
    await open('v2');
    await press('Restore previous value…');
    await expectSaved(data);
  },
);

it('drops a canceled restore, keeps other drafts, and returns to History', async () => {
  drafts.set('/b', { view: 'text', text: 'typed', baseText: 'db3', baseVersion: 3, baseCzxid: '0x5' });
  await open();
  await press('Restore previous value…');
  expect(drafts.get('/a')?.text).toBe('db1');
  await press('Cancel');
  const texts = ['/a', '/b'].map((path) => drafts.get(path)?.text);
  act(() => drafts.delete('/b'));
  expect(texts).toEqual([undefined, 'typed']);
  expect(textOf('history')).toContain('ada');
});

it('keeps a restore that the user went on to edit, if a later review is canceled', async () => {
  await open();
  await press('Restore previous value…');
  act(() => saveRequest.set(null));
  act(() => saveRequest.set('review'));
  await settle();
  await press('Cancel');
  expect(drafts.get('/a')?.text).toBe('db1');
});

it('does not replace an unsaved draft with an old value', async () => {
  drafts.set('/a', { view: 'text', text: 'typed', baseText: 'db3', baseVersion: 3, baseCzxid: '0x5' });
  await open();
  await press('Restore this version…');
  expect(drafts.get('/a')?.text).toBe('typed');
});

it('offers a masked value only after it is revealed, and compares it with the real one', async () => {
  bench.answers['/tree/node'] = (query) =>
    query.has('reveal') ? nodeOf('db3') : { ...nodeOf(''), isMasked: true };
  bench.answers['/undo/values'] = (query) =>
    query.has('reveal') ? values(base64('db1')) : { data: { change: 'data', withheld: 'masked' }, acl: null };
  await open();
  expect(textOf('history')).not.toMatch(/Restore/);
  await press('Reveal');
  await press('Restore previous value…');
  expect(drafts.get('/a')).toMatchObject({ text: 'db1', baseText: 'db3' });
});

it('lists a change once if the tap has it too, and notes only the writes that the tap missed', () => {
  const rows = (...versions: NodeVersion[]) =>
    historyRows(versions, own).map((row) => ('others' in row ? 'others' : (row.own?.who ?? row.version)));
  expect(rows(tapped(1), tapped(2), tapped(3))).toEqual([3, 2, 'ada']);
  expect(rows(tapped(3))).toEqual(['others', 3, 'ada']);
  expect(rows(tapped(0, 'created'), tapped(1))).toContain(1);
});
