// @vitest-environment happy-dom

import { act, fireEvent, screen, within } from '@testing-library/react';
import type { ListingRow } from '@vivarium/contract';
import { beforeEach, expect, it, vi } from 'vitest';
import { pendingAction } from '../../../src/pages/tree/actions/pending-action.ts';
import { ChildrenTab } from '../../../src/pages/tree/children/children-tab.tsx';
import { CleanupDialog } from '../../../src/pages/tree/children/cleanup-dialog.tsx';
import { DeleteDialog } from '../../../src/pages/tree/node/delete-dialog.tsx';
import { SaveBar } from '../../../src/pages/tree/save/save-bar.tsx';
import { selectionStore } from '../../../src/pages/tree/selection/selected.ts';
import { EMPTY_SELECTION, withRows } from '../../../src/pages/tree/selection/selection.ts';
import { SelectionBar } from '../../../src/pages/tree/selection/selection-bar.tsx';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { drafts, editedPaths } from '../../../src/shared/stores/drafts.ts';
import { pinnedToasts, toast } from '../../../src/shared/ui/overlays/toast.ts';
import { button, fill, OPEN, PageBench, press, refusal, report, settle, textOf } from '../../page-bench.tsx';
import { finishedJob } from '../../shared/jobs/finished-job.ts';
import { heldJob } from '../../shared/jobs/held-job.ts';
import { mockTableHeight } from '../../table-height.ts';
import { base64, nodeOf } from './node/nodes.ts';

const { czxid, pzxid } = nodeOf('').stat;
const revision = { czxid, pzxid, version: 3 };
const checked = (path: string) => ({ path, isTicked: true, seen: revision });

function rowOf(name: string, text: string, more: Partial<ListingRow['facts']> = {}): ListingRow {
  const times = { createdMs: 1, modifiedMs: 2, changedFromMs: 2, changedToMs: null };
  return { name, text, facts: { bytes: text.length, children: 0, owner: null, revision, ...times, ...more } };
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

beforeEach(mockTableHeight);
beforeEach(() => {
  bench = new PageBench();
  queries = [];
  return () => {
    act(() => {
      for (const path of editedPaths.get()) drafts.delete(path);
      selectionStore.set(EMPTY_SELECTION);
      pendingAction.set(null);
    });
  };
});

function list(id: string, rows: readonly ListingRow[], total = rows.length): void {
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

async function showTable(search = '', total = ROWS.length): Promise<void> {
  list('l1', ROWS, total);
  await bench.show(
    <>
      <ChildrenTab node={nodeOf('', 3, { numChildren: 3 })} />
      <SelectionBar />
      <SaveBar />{' '}
    </>,
    `tree?path=/a${search}`,
  );
  await settle();
}

it('the table of children follows changed values, deleted znodes and new listings', async () => {
  await showTable('&columns=size,children');
  expect(row('b')?.textContent).toMatch(/^bone7 children3 \w+7/);
  const { stat } = nodeOf('newer');
  act(() => {
    for (const [path, text] of [
      ['/a/b', 'newer'],
      ['/other/b', 'foreign'],
    ] as const)
      changeEmitter.emit({ kind: 'znode', change: 'stat', path, stat, text });
    changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a/c', stat: null });
  });
  expect([row('b')?.textContent, row('c')?.dataset.deleted]).toEqual([
    expect.stringMatching(/^bnewer5 \w+0/),
    'true',
  ]);
  list('l2', [rowOf('e', 'new')]);
  changeEmitter.emit({ kind: 'listing', path: '/a' });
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
  expect(textOf('selection')).toMatch(/^At least 9 selected including 7 /);
  await press('Delete…');
  expect(pendingAction.get()).toEqual({
    what: 'delete',
    scope: { path: '/a', paths: ['/a/b', '/a/d'], marks: ['/a/b', '/a/d'].map(checked) },
  });
  await bench.go('tree?path=/a&has=x');
  expect(textOf('selection')).toBeUndefined();
});

it('a filtered table sends its filter with its order, and with a selection of very many matches', async () => {
  await showTable('&has=o&kind=persistent&by=changed&desc=yes', 20_000);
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
  expect(pendingAction.get()?.scope).toEqual({ path: '/a/b', marks: [checked('/a/b')] });
  tick('all matches except ephemerals');
  await settle();
  tick('c');
  await press('Delete…');
  expect(pendingAction.get()?.scope.selection).toEqual({
    listing: 'l1',
    names: [],
    all: filter,
    except: ['c'],
    asListed: true,
  });
});

it('a cell can be edited only if it shows its whole value and writes are allowed', async () => {
  const editable = () =>
    [...document.querySelectorAll('[data-editable=true] [data-text]')].map((cell) => cell.textContent);
  await showTable();
  expect(editable()).toEqual(['one', 'two']);
  fireEvent.click(screen.getByText('one'));
  fill('Value of b', 'typed');
  fireEvent.keyDown(screen.getByLabelText('Value of b'), { key: 'Escape' });
  expect(editable()).toEqual(['one', 'two']);
  report({ guard: { ...OPEN, mode: 'locked' } });
  expect(editable()).toEqual([]);
});

function edit(name: string, text: string): void {
  fireEvent.click(row(name)?.querySelector('[data-value]') as Element);
  fill(`Value of ${name}`, text);
  fireEvent.keyDown(screen.getByLabelText(`Value of ${name}`), { key: 'Enter' });
}

const store = (path: string, text: string, version: number) =>
  act(() =>
    changeEmitter.emit({ kind: 'znode', change: 'stat', path, stat: nodeOf(text, version).stat, text }),
  );

async function save(): Promise<void> {
  bench.answers['/bulk/edit-plan'] = () => finishedJob('editPlan', { change: 2 });
  bench.answers['/bulk/edit'] = () => finishedJob('edit', { changed: 2 });
  fireEvent.keyDown(document.body, { key: 's', ctrlKey: true });
  await act(() => vi.dynamicImportSettled());
  for (let step = 0; step < 3; step += 1) await settle();
}

it.each(['open', 'review'] as const)(
  'edited cells are saved together at the versions shown, in the mode %s',
  async (mode) => {
    await showTable();
    report({ guard: { ...OPEN, mode } });
    edit('b', 'mine');
    edit('d', 'too');
    await save();
    expect(bench.posts).toHaveLength(mode === 'open' ? 2 : 1);
    if (mode === 'review') await press('Save 2 changes');
    const edits = Object.entries({ '/a/b': 'mine', '/a/d': 'too' }).map(([path, text]) => ({
      path,
      data: base64(text),
      isNull: false,
      czxid,
      version: 3,
    }));
    expect(bench.posts).toEqual([
      ['/bulk/edit-plan', { edits }],
      ['/bulk/edit', { plan: 'editPlan', guard: { reviewed: mode === 'review' } }],
    ]);
    expect([textOf('edits'), toast.get()?.text]).toEqual([undefined, 'Saved 2 values']);
  },
);

it('a value that another client changes under an open cell is not saved until the user decides', async () => {
  await showTable();
  fireEvent.click(screen.getByText('one'));
  store('/a/b', 'theirs', 4);
  fill('Value of b', 'mine');
  fireEvent.keyDown(screen.getByLabelText('Value of b'), { key: 'Enter' });
  await save();
  expect([bench.posts, row('b')?.textContent]).toEqual([
    [],
    expect.stringContaining('theirs → mineChanged from one while you were editing.'),
  ]);
  fireEvent.click(within(row('b') as HTMLElement).getByText('Use mine'));
  await settle();
  await press('Save');
  expect(bench.posts[0]).toMatchObject(['/tree/set', { path: '/a/b', version: 4 }]);
});

it.each([
  ['succeeds', () => ({ stat: nodeOf('mine', 4).stat }), 'mine → one'],
  ['is rejected', () => refusal('NOAUTH'), 'one'],
])('the old value that is typed during a save is right after it %s', async (_, result, shown) => {
  let answer: (result: unknown) => void = ignore;
  bench.answers['/tree/set'] = () =>
    new Promise((resolve) => {
      answer = resolve;
    });
  await showTable();
  edit('b', 'mine');
  await save();
  edit('b', 'one');
  answer(result());
  await settle();
  const draft = drafts.get('/a/b');
  expect(draft ? `${draft.baseText} → ${draft.text}` : 'one').toBe(shown);
});

const OFF_SCREEN = { view: 'text', text: 'new', baseText: 'old', baseCzxid: czxid, baseVersion: 3 };

it.each<[string, () => void, string]>([
  ['a change is off screen', () => drafts.set('/x/y', OFF_SCREEN), '/x/yold → new'],
  ['an edit breaks JSON', () => drafts.set('/a/d', { ...OFF_SCREEN, baseText: '{"a":1}' }), 'not valid JSON'],
  [
    'a value is masked',
    () => {
      drafts.set('/a/d', OFF_SCREEN);
      changeEmitter.emit({
        kind: 'znode',
        change: 'stat',
        path: '/a/d',
        stat: nodeOf('old').stat,
        text: null,
        isMasked: true,
      });
    },
    'cannot be saved in one transaction',
  ],
  [
    'two protected paths are changed',
    () => {
      drafts.set('/a/d', OFF_SCREEN);
      report({ guard: { ...OPEN, prefixes: ['/a/b', '/a/d'] } });
    },
    'cannot be saved in one transaction',
  ],
])('a direct save shows the review if %s', async (_, arrange, text) => {
  await showTable();
  edit('b', 'mine');
  act(arrange);
  await save();
  expect(textOf('review')).toContain(text);
  expect(bench.posts.filter(([route]) => route !== '/bulk/edit-plan')).toEqual([]);
});

it('a truncated GBK value is not editable in its cell, although its preview has the same size in UTF-8', async () => {
  await showTable();
  store('/a/b', '配'.repeat(100), 4);
  expect(row('b')?.querySelector('[data-editable=true]')).toBeNull();
});

it('a save that needs approval becomes a request, and reports when it has been saved', async () => {
  await showTable();
  report({ guard: { ...OPEN, mode: 'review' } });
  edit('b', 'mine');
  edit('d', 'too');
  await save();
  bench.answers['/bulk/edit'] = () => ({
    job: { ...heldJob, id: 'edit', kind: 'edit', plan: { ...heldJob.plan, nodes: 2 } },
  });
  await press('Save 2 changes');
  await act(() => vi.dynamicImportSettled());
  await settle();
  expect(textOf('waiting-save')).toMatch(/^2 changes in .* are waiting for approval/);
  expect([textOf('review'), textOf('edits')]).toEqual([undefined, undefined]);
  expect(row('b')?.textContent).toMatch(/mine.*waiting/);
  expect(row('b')?.querySelector('[data-editable=true]')).toBeNull();
  report({ jobs: [finishedJob('edit', { changed: 2 }).job] });
  await settle();
  expect([textOf('edits'), toast.get()?.text]).toEqual([undefined, 'Saved 2 values']);
});

it('Ctrl+C copies the cell under the cursor, Ctrl+Z discards an edit, and a read-only cell says why', async () => {
  const copy = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const key = (key: string, ctrlKey = false) => fireEvent.keyDown(screen.getByRole('grid'), { key, ctrlKey });
  await showTable();
  store('/a/c', 'two\nlines', 4);
  edit('b', 'mine');
  key('x');
  expect(toast.get()?.text).toContain('This value has line breaks');
  for (const letter of 'czc') key(letter, true);
  key('ArrowLeft');
  key('c', true);
  expect([copy.mock.calls.flat(), editedPaths.get().size]).toEqual([['two\nlines', 'one', '/a/b'], 0]);
});

it.each([
  [[], 'b', 'c'],
  [['Control'], 'b', 'c'],
  [['ArrowUp', 'ArrowDown'], 'c', 'b'],
])(
  'after an edit of b and the keys %j, Ctrl+Z discards %s, which stays restorable',
  async (keys, name, other) => {
    vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    const key = (key: string, ctrlKey = false) =>
      fireEvent.keyDown(screen.getByRole('grid'), { key, ctrlKey });
    await showTable();
    store('/a/c', 'short', 4);
    edit('c', 'first');
    edit('b', 'second');
    for (const each of keys) key(each);
    for (const letter of 'zzc') key(letter, true);
    await settle();
    expect([[...editedPaths.get()], row(name)?.dataset.cursor]).toEqual([[`/a/${other}`], 'true']);
    const offer = pinnedToasts.get().at(-1);
    expect(offer?.text).toBe(`Discarded the change to ${name}`);
    act(() => offer?.action?.run());
    expect([drafts.get('/a/c')?.text, drafts.get('/a/b')?.text]).toEqual(['first', 'second']);
  },
);

it('a letter begins the edit of a row, but a question mark on a name still lists the shortcuts', async () => {
  await showTable();
  const reachesPage = (key: string): boolean => fireEvent.keyDown(screen.getByRole('grid'), { key });
  reachesPage('Home');
  reachesPage('g');
  expect([editedPaths.get().size, toast.get()?.text]).toEqual([
    0,
    expect.stringContaining('move to the value'),
  ]);
  expect(reachesPage('?')).toBe(true);
  reachesPage('ArrowRight');
  expect([reachesPage('g'), drafts.get('/a/b')?.text]).toEqual([false, 'g']);
});

it.each(
  [0, 1, 2, 3].flatMap(
    (keys) =>
      [
        ['Changed', keys],
        ['Deleted', keys],
      ] as const,
  ),
)(
  'a cell shows the conflict "%s" that arose after %i keys, although its text passed through the old value',
  async (what, keys) => {
    await showTable();
    fireEvent.click(screen.getByText('one'));
    const steps = ['on', 'one', 'ones'].map((text) => () => fill('Value of b', text));
    const stat = what === 'Changed' ? nodeOf('theirs', 4).stat : null;
    steps.splice(keys, 0, () =>
      act(() => changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a/b', stat })),
    );
    for (const step of steps) step();
    expect(textOf('edits')).toContain('1 conflict');
    await save();
    expect([textOf('review'), bench.posts]).toEqual([expect.stringContaining(what), []]);
  },
);

it('all matches are ticked in the versions that matched, beside the ticks of another folder', async () => {
  await showTable('&has=o');
  act(() =>
    selectionStore.set(withRows(EMPTY_SELECTION, [{ path: '/g/x', facts: { bytes: 0, revision } }], true)),
  );
  store('/a/b', 'changed', 4);
  tick('all matches except ephemerals');
  await settle();
  await press('Delete…');
  expect(pendingAction.get()?.scope.marks).toEqual(['/g/x', '/a/b', '/a/c'].map(checked));
});

it('an edit outlasts its znode, and a discard can be taken back', async () => {
  await showTable();
  edit('b', 'mine');
  act(() => changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a/b', stat: null }));
  await press('Discard all');
  expect(textOf('edits')).toBeUndefined();
  act(() => toast.get()?.action?.run());
  expect(row('b')?.textContent).toContain('one → mineDeleted while you were editing');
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
    { plan: 'cleanupPlan', perSecond: 20, guard },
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

it('every visible character starts an edit of the value at the cursor', async () => {
  await showTable();
  fireEvent.click(screen.getByText('one'));
  const presses = [...'?/*+-[gG1é'].map((key) => ({ key }));
  for (const init of [...presses, { key: '@', ctrlKey: true, altKey: true }]) {
    fireEvent.keyDown(screen.getByLabelText('Value of b'), { key: 'Escape' });
    fireEvent.keyDown(document.activeElement as Element, init);
    expect(drafts.get('/a/b')?.text).toBe(init.key);
  }
});

it.each(['\n', '\r\n'])('a cell keeps the line end %j', async (end) => {
  await showTable();
  store('/a/b', `echoed${end}`, 4);
  edit('b', 'mine');
  expect(row('b')?.textContent).toContain('echoed → mine');
  fireEvent.click(screen.getByText('mine'));
  fireEvent.keyDown(screen.getByLabelText('Value of b'), { key: 'Escape' });
  expect(drafts.get('/a/b')?.text).toBe(`mine${end}`);
  edit('b', 'echoed');
  expect(drafts.get('/a/b')).toBeUndefined();
});
