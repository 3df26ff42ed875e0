// @vitest-environment happy-dom
import { act, fireEvent, screen } from '@testing-library/react';
import type { ListingRow } from '@vivarium/contract';
import { beforeEach, expect, it, vi } from 'vitest';
import { asked } from '../../../src/pages/tree/actions/asked.ts';
import { ChildrenPart } from '../../../src/pages/tree/children/children-part.tsx';
import { CleanupDialog } from '../../../src/pages/tree/children/cleanup-dialog.tsx';
import { DeleteDialog } from '../../../src/pages/tree/node/delete-dialog.tsx';
import { selected } from '../../../src/pages/tree/selection/selected.ts';
import { NOTHING } from '../../../src/pages/tree/selection/selection.ts';
import { SelectionBar } from '../../../src/pages/tree/selection/selection-bar.tsx';
import { changes } from '../../../src/shared/stores/changes.ts';
import { besideTabs } from '../../../src/shared/ui/beside-tabs.tsx';
import { toast } from '../../../src/shared/ui/toast.ts';
import { button, fill, OPEN, PageBench, press, report, settle, textOf } from '../../page-bench.tsx';
import { finishedJob } from '../../shared/jobs/finished-job.ts';
import { nodeOf } from './node/nodes.ts';

function rowOf(name: string, text: string, more: Partial<ListingRow['facts']> = {}): ListingRow {
  const times = { createdMs: 1, modifiedMs: 2, changedFromMs: 2, changedToMs: null };
  return { name, text, facts: { bytes: text.length, children: 0, owner: null, ...times, ...more } };
}

const ROWS = [
  rowOf('b', 'one', { children: 7 }),
  rowOf('c', 'cut', { bytes: 50 }),
  rowOf('d', 'two', { owner: '0x17' }),
];
const guard = { reviewed: true };
const ignore = (): void => {};
const row = (name: string) => document.querySelector<HTMLElement>(`[data-child=${name}]`);
const tick = (name: string, init = {}) => fireEvent.click(screen.getByLabelText(`Select ${name}`), init);
let bench: PageBench;
let queries: Record<string, string>[];

beforeEach(() => {
  bench = new PageBench();
  queries = [];
  besideTabs.set(document.body);
  // The DOM of this test has no layout.
  const heights = (['offsetHeight', 'clientHeight'] as const).map((size) =>
    vi.spyOn(HTMLElement.prototype, size, 'get').mockReturnValue(520),
  );
  return () => {
    for (const height of heights) height.mockRestore();
    act(() => {
      besideTabs.set(null);
      selected.set(NOTHING);
      asked.set(null);
    });
  };
});

function list(id: string, rows: readonly ListingRow[]): void {
  const total = rows.length;
  bench.answers['/children/listing'] = () => ({
    id,
    state: 'ready',
    total,
    done: total,
    readAtMs: 0,
    cversion: 2,
  });
  bench.answers['/children/rows'] = (query) => {
    queries.push(Object.fromEntries(query));
    return { rows, matches: total, ephemeral: 1, unreadable: 0, bytes: 53, undated: 0, unsearched: 0 };
  };
}

async function showTable(search = ''): Promise<void> {
  list('l1', ROWS);
  await bench.show(
    <>
      <ChildrenPart node={nodeOf('', 3, { numChildren: 3 })} />
      <SelectionBar />
    </>,
    `tree?path=/a${search}`,
  );
  await settle();
}

it('the table of children follows changed values, deleted znodes and new listings', async () => {
  await showTable();
  expect(row('b')?.textContent).toMatch(/^bone3 \w+7/);
  const { stat } = nodeOf('newer');
  act(() => {
    for (const [path, text] of [
      ['/a/b', 'newer'],
      ['/other/b', 'foreign'],
    ] as const)
      changes.tell({ kind: 'znode', change: 'stat', path, stat, text });
    changes.tell({ kind: 'znode', change: 'stat', path: '/a/c', stat: null });
  });
  expect([row('b')?.textContent, row('c')?.dataset.deleted]).toEqual([
    expect.stringMatching(/^bnewer5 \w+0/),
    'true',
  ]);
  list('l2', [rowOf('e', 'new')]);
  changes.tell({ kind: 'listing', path: '/a' });
  await settle();
  await settle();
  expect([textOf('children-count'), row('b'), row('e')?.textContent]).toEqual([
    '1 child',
    null,
    expect.stringMatching(/^enew/),
  ]);
});

it('the table of children asks to delete exactly the ticked rows', async () => {
  await showTable();
  tick('b');
  tick('d', { shiftKey: true });
  await settle();
  tick('c');
  expect(textOf('selection')).toMatch(/^2 selected 6 /);
  await press('Delete…');
  expect(asked.get()).toEqual({ what: 'delete', scope: { path: '/a', paths: ['/a/b', '/a/d'] } });
  await bench.go('tree?path=/a&has=x');
  expect(textOf('selection')).toBeUndefined();
});

it('a filtered table sends its filter with its order, and with a selection of all matches', async () => {
  await showTable('&has=o&kind=persistent&by=changed&desc=yes');
  const filter = { text: 'o', kind: 'persistent' };
  expect(queries).toContainEqual({
    listing: 'l1',
    ...filter,
    sort: 'modified',
    descending: 'true',
    from: '0',
  });
  tick('b');
  await press('Delete…');
  expect(asked.get()?.scope).toEqual({ path: '/a', selection: { listing: 'l1', names: ['b'] } });
  tick('all matches except ephemerals');
  tick('c');
  await press('Delete…');
  expect(asked.get()?.scope.selection).toEqual({ listing: 'l1', names: [], all: filter, except: ['c'] });
});

it('a cell can be edited only if it shows its whole value and writes are allowed', async () => {
  const editable = () =>
    [...document.querySelectorAll('[data-editable=true]')].map((cell) => cell.textContent);
  await showTable();
  expect(editable()).toEqual(['one', 'two']);
  fireEvent.click(screen.getByText('one'));
  fill('Value of b', 'typed');
  fireEvent.keyDown(screen.getByLabelText('Value of b'), { key: 'Escape' });
  expect(editable()).toEqual(['one', 'two']);
  report({ guard: { ...OPEN, mode: 'locked' } });
  expect(editable()).toEqual([]);
});

it('a clean-up deletes by the rule that was previewed, at the chosen rate', async () => {
  const onEnd = vi.fn();
  bench.answers['/bulk/cleanup-plan'] = () => finishedJob('cleanupPlan', { delete: 2 });
  bench.answers['/bulk/cleanup'] = () => finishedJob('cleanup', { deleted: 2 });
  await bench.show(<CleanupDialog path="/a" onEnd={onEnd} onClose={ignore} />);
  await press('Preview');
  await settle();
  fill('Unchanged for (days)', '7');
  expect(textOf('will-delete')).toBeUndefined();
  for (const label of ['At any depth', 'Include all znodes without children'])
    fireEvent.click(screen.getByLabelText(label));
  await press('Preview');
  await settle();
  fill('Deletes per second', '0');
  expect(button('Delete 2 znodes').disabled).toBe(true);
  fill('Deletes per second', '20');
  await press('Delete 2 znodes');
  expect(bench.posts.map(([, body]) => body)).toEqual([
    { path: '/a', rule: { days: 30, anyDepth: false, anyChildless: false, withoutData: false } },
    { path: '/a', rule: { days: 7, anyDepth: true, anyChildless: true, withoutData: true } },
    { plan: 'cleanupPlan', typedName: '', ephemeralsToo: false, perSecond: 20, guard },
  ]);
  expect([onEnd.mock.calls.length, toast.get()?.text]).toEqual([1, 'Deleted 2 znodes.']);
});

it('the delete of a selection plans only the selected znodes, and spares an application’s unless asked', async () => {
  const scope = { path: '/a', paths: ['/a/b', '/a/c'] };
  bench.answers['/bulk/cleanup-plan'] = () => finishedJob('cleanupPlan', { delete: 1, managed: 1 });
  await bench.show(<DeleteDialog {...scope} onClose={ignore} onGone={ignore} />);
  fireEvent.click(screen.getByLabelText(/^Delete these znodes anyway/));
  await settle();
  expect(bench.posts).toEqual([
    ['/bulk/cleanup-plan', scope],
    ['/bulk/cleanup-plan', { ...scope, applicationsToo: true }],
  ]);
});
