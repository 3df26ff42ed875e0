// @vitest-environment happy-dom

import { undo as undoTyping } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { QueryObserver } from '@tanstack/react-query';
import { act, fireEvent, screen } from '@testing-library/react';
import type { NodeView } from '@vivarium/contract';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { AclTab } from '../../../../src/pages/tree/node/acl-tab.tsx';
import { CodeArea } from '../../../../src/pages/tree/node/code/lazy-code-area.ts';
import { CreateDialog } from '../../../../src/pages/tree/node/create-dialog.tsx';
import { DeleteDialog } from '../../../../src/pages/tree/node/delete-dialog.tsx';
import { NodePane } from '../../../../src/pages/tree/node/node-pane.tsx';
import { templateOf } from '../../../../src/pages/tree/node/template.ts';
import { rememberView } from '../../../../src/pages/tree/node/value/chosen-views.ts';
import { SaveBar } from '../../../../src/pages/tree/save/save-bar.tsx';
import { impactOf } from '../../../shared/impact/impact-of.ts';
import '../../../../src/pages/tree/save/save-review.tsx';
import { invalidateNode } from '../../../../src/shared/api/tree.ts';
import { changeEmitter } from '../../../../src/shared/stores/changes.ts';
import { type Draft, drafts } from '../../../../src/shared/stores/drafts.ts';
import { cacheNode, nodeQuery } from '../../../../src/shared/stores/node-query.ts';
import { type ZnodeChangeMessage, ZnodeView } from '../../../../src/shared/stores/znode-view.ts';
import { znodes } from '../../../../src/shared/stores/znodes.ts';
import { toast } from '../../../../src/shared/ui/overlays/toast.ts';
import {
  button,
  fill,
  OPEN,
  PageBench,
  press,
  refusal,
  report,
  settle,
  textOf,
} from '../../../page-bench.tsx';
import { heldJob } from '../../../shared/jobs/held-job.ts';
import { ensemble, member } from '../../ensemble/members.ts';
import { base64, nodeOf } from './nodes.ts';

const guard = { reviewed: true };
const undo = { id: 'w7' };
const ignore = (): void => {};
const PANE = (
  <>
    <NodePane onCreate={ignore} />
    <SaveBar />
  </>
);
let bench: PageBench;

beforeAll(async () => {
  CodeArea.preload();
  await vi.dynamicImportSettled();
});
beforeEach(() => {
  bench = new PageBench();
  // Unlike a browser, happy-dom fires this event in the middle of the editor's update.
  const swallow = (event: Event) => event.stopImmediatePropagation();
  document.addEventListener('selectionchange', swallow, true);
  return () => document.removeEventListener('selectionchange', swallow, true);
});
afterEach(async () => {
  act(() => drafts.delete('/a'));
  await act(() => vi.dynamicImportSettled());
});

const area = () => screen.getByLabelText('Znode data, editable');
const editor = () => EditorView.findFromDOM(area()) as EditorView;
const shown = () => editor().state.sliceDoc();

function expectLoading(): void {
  expect(screen.getByRole('tabpanel').contains(screen.getByText('Loading znode…'))).toBe(true);
  expect([document.getElementById('editor'), textOf('node-version')]).toEqual([null, undefined]);
}

function type(insert: string): void {
  act(() => editor().dispatch({ changes: { from: 0, to: editor().state.doc.length, insert } }));
}

async function open(text: string, tab = 'data'): Promise<void> {
  bench.answers['/tree/node'] = (query) => ({ ...nodeOf(text), path: query.get('path') });
  await bench.show(PANE, `tree?path=/a&tab=${tab}`);
}

/** Reports another client's write. */
async function receive(node: NodeView): Promise<void> {
  cacheNode(bench.queries, '/a', node);
  act(() => changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a', stat: node.stat }));
  await settle();
}

async function save(): Promise<void> {
  await press('Save all');
  await press('Save');
}

async function openDelete(node: NodeView) {
  const onGone = vi.fn();
  cacheNode(bench.queries, '/a', node);
  await bench.show(<DeleteDialog path="/a" onClose={ignore} onGone={onGone} />);
  return onGone;
}

async function expectUndo(sent: object = guard): Promise<void> {
  const steps = [{ op: 'setData', path: '/a' }];
  bench.answers['/undo'] = (query) => (query.has('id') ? { writes: 1, steps } : { job: null });
  toast.get()?.action?.run();
  await settle();
  expect([bench.posts.at(-1), toast.get()?.text]).toEqual([
    ['/undo', { ...undo, guard: sent }],
    'Undid the change to /a',
  ]);
}

describe('a znode whose value a table has shown', () => {
  const { stat } = nodeOf('listed');
  const rows = new ZnodeView(() => ({}));
  const send = (news: Partial<ZnodeChangeMessage>): void =>
    changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a', stat, ...news });

  /** Opens it after `meanwhile`. Its own read stays unanswered. */
  async function openAfter(meanwhile: () => void, tab = 'data'): Promise<void> {
    onTestFinished(() => rows.hide());
    await bench.show(PANE);
    rows.show({ stats: ['/a'] });
    send({ text: 'listed' });
    meanwhile();
    await settle();
    rows.show({ focus: '/a' });
    await bench.go(`tree?path=/a&tab=${tab}`);
  }

  it('appears before it is read, follows changes, and is saved against the version shown', async () => {
    await openAfter(() => send({}));
    expect(shown()).toBe('listed');
    send({ stat: nodeOf('later', 4).stat, text: 'later' });
    await settle();
    expect(shown()).toBe('later');
    type('mine');
    await save();
    expect(bench.posts).toMatchObject([['/tree/set', { path: '/a', version: 4 }]]);
  });

  it.each([
    ['NONODE', true],
    ['CONNECTIONLOSS', true],
    ['NOAUTH', false],
  ] as const)('stays after its read has failed with %s: %s', async (code, stays) => {
    bench.answers['/tree/node'] = () => refusal(code);
    await openAfter(ignore);
    expect(document.getElementById('editor') !== null).toBe(stays);
  });

  it.each<[string, () => void, string?]>([
    ['it has changed', () => send({ stat: { ...stat, mzxid: '0xff' } })],
    ['its ACL has changed', () => send({ stat: { ...stat, aversion: 9 } })],
    ['it was deleted', () => send({ change: 'deleted', stat: null })],
    ['it is denied', () => send({ isDenied: true })],
    ['it is masked', () => send({ text: null, isMasked: true })],
    ['the value was cut', () => send({ text: 'list' })],
    ['its row has left the view', () => rows.hide()],
    ['changes were missed', () => changeEmitter.emit({ kind: 'reread' })],
    ['the page is behind', () => report({ link: { state: 'stale' }, heardAtMs: 1 })],
    ['its ACL is asked for', ignore, 'acl'],
  ])('waits for its read if %s', async (_, meanwhile, tab) => {
    await openAfter(meanwhile, tab);
    expectLoading();
  });
});

describe('the editor of a znode', () => {
  it('serves the next znode too, without the undo history of the last', async () => {
    await open('old');
    const first = editor();
    type('mine');
    cacheNode(bench.queries, '/b', { ...nodeOf('mine'), path: '/b' });
    onTestFinished(new QueryObserver(bench.queries, nodeQuery('/b')).subscribe(ignore));
    await bench.go('tree?path=/b');
    expect([editor() === first, undoTyping(editor()), drafts.get('/b')]).toEqual([true, false, undefined]);
  });

  it('stays while an arrow key is held, but is not drawn for the znodes that the key passes', async () => {
    await open('old');
    fireEvent.keyDown(document.body, { key: 'ArrowDown', repeat: true });
    expect(shown()).toBe('old');
    await bench.go('tree?path=/b');
    expectLoading();
    fireEvent.keyUp(document.body, { key: 'ArrowDown' });
    expect(shown()).toBe('old');
  });

  it('reviews the write, sends exactly the typed bytes, and offers an undo', async () => {
    const text = ' 配置\r\nb \r\n';
    bench.answers['/tree/set'] = () => ({ stat: nodeOf(text, 4).stat, undo });
    await open('old\r\n');
    type(text);
    await press('Save all');
    expect(textOf('review')).toMatch(/version 3 · 5 .*Your change · 13 [^\\]*old[^\\]*配置[^\\]*$/s);
    expect(bench.posts).toEqual([]);
    await press('Save');
    const body = {
      path: '/a',
      data: base64(text),
      isNull: false,
      version: 3,
      czxid: '0x5',
      guard: { reviewed: true, overwriteMasked: true },
    };
    expect([bench.posts, shown()]).toEqual([[['/tree/set', body]], text]);
    await expectUndo();
  });

  it('indents on Tab, and lets no typed blank press Save or Discard', async () => {
    await open('a:\n    b: 1\n');
    act(() => editor().dispatch({ selection: { anchor: editor().state.doc.length } }));
    fireEvent.keyDown(area(), { key: 'Tab' });
    expect(shown()).toBe('a:\n    b: 1\n    ');
    const discard = button('Discard all');
    expect(fireEvent.keyDown(discard, { key: ' ' })).toBe(true);
    fireEvent.keyDown(discard, { key: ':' });
    expect(fireEvent.keyDown(discard, { key: ' ' })).toBe(false);
    await press('Save all');
    for (const key of ['x', ' ', 'Enter'])
      fireEvent.keyDown(screen.getByLabelText('What will change'), { key });
    await settle();
    expect(bench.posts).toEqual([]);
  });

  it('keeps the layout of JSON that it shows formatted', async () => {
    await open('{"a":1,"b":2}');
    expect(shown()).toContain('"b": 2');
    type(shown().replace('2', '3'));
    expect(drafts.get('/a')?.text).toBe('{"a":1,"b":3}');
  });

  it.each([
    ['Keep theirs', 'one\ntwo\ntheirs'],
    ['Use mine', 'mine\ntwo\nthree'],
    ['Merge', 'mine\ntwo\ntheirs'],
  ])('shows both changes after a refused save, and resolves them with "%s"', async (choice, text) => {
    bench.answers['/tree/set'] = () => refusal('BADVERSION', { current: nodeOf('one\ntwo\ntheirs', 4) });
    await open('one\ntwo\nthree');
    type('mine\ntwo\nthree');
    await save();
    expect([textOf('save-failure'), button('Save').disabled]).toEqual([
      expect.stringContaining('Nothing was changed'),
      true,
    ]);
    expect(textOf('review')).toMatch(
      /Your change.*\+ mine.*Their change.*\+ theirs.*MergeKeep theirsUse mine/s,
    );
    await press('Cancel');
    expect(textOf('conflict')).toBe('Changed while you were editing.CompareMergeKeep theirsUse mine');
    await press(choice);
    expect([shown(), textOf('conflict')]).toEqual([text, undefined]);
  });

  it('merges later changes into a merged draft in the review, until they touch the same line', async () => {
    await open('limit=1\nbeat=0');
    type('limit=2\nbeat=0');
    await receive(nodeOf('limit=1\nbeat=1', 4));
    await press('Merge');
    await receive(nodeOf('limit=1\nbeat=2', 5));
    expect(shown()).toBe('limit=2\nbeat=1');
    fireEvent.keyDown(area(), { key: 's', ctrlKey: true });
    await settle();
    await receive(nodeOf('limit=1\nbeat=3', 6));
    await settle();
    expect([shown(), textOf('conflict'), button('Save').disabled]).toEqual([
      'limit=2\nbeat=3',
      undefined,
      false,
    ]);
    await receive(nodeOf('limit=9\nbeat=3', 7));
    await settle();
    expect([shown(), button('Save').disabled, bench.posts]).toEqual(['limit=2\nbeat=3', true, []]);
    expect(textOf('review')).toContain('Keep theirs');
  });

  it('does not save while a key is held, and blocks the review if the znode changes', async () => {
    await open('old');
    type('mine');
    fireEvent.keyDown(area(), { key: 'Enter', ctrlKey: true });
    await settle();
    fireEvent.keyDown(button('Save'), { key: 'Enter', ctrlKey: true, repeat: true });
    await receive(nodeOf('theirs', 4));
    expect([bench.posts, button('Save').disabled, shown()]).toEqual([[], true, 'mine']);
  });

  it.each([
    ['changed', nodeOf('theirs', 5)],
    ['recreated', nodeOf('theirs', 0, { czxid: '0x30', mzxid: '0x30' })],
  ])('shows the newest data if the znode was %s before the answer to a save arrived', async (_, theirs) => {
    let answer: (result: object) => void = ignore;
    bench.answers['/tree/set'] = () =>
      new Promise((resolve) => {
        answer = resolve;
      });
    await open('old');
    type('mine');
    await save();
    await receive(theirs);
    answer({ stat: nodeOf('mine', 4).stat });
    await settle();
    expect(shown()).toBe('theirs');
  });

  it('keeps a draft with its own znode, also after that was deleted', async () => {
    await open('old');
    await bench.go('tree?path=/b');
    await bench.go('tree?path=/a');
    type('mine');
    await bench.go('tree?path=/b');
    expect(shown()).toBe('old');
    await bench.go('tree?path=/a');
    bench.answers['/tree/node'] = () => refusal('NONODE');
    void invalidateNode(bench.queries, '/a');
    await settle();
    act(() => changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a', stat: null }));
    await press('Save all');
    expect([shown(), button('Save').disabled]).toEqual(['mine', true]);
  });

  it('is read-only while writes are locked, and saves a protected path only after it is typed', async () => {
    report({ guard: { ...OPEN, mode: 'locked' } });
    await open('old');
    expect(editor().state.readOnly).toBe(true);
    report({ guard: { ...OPEN, prefixes: ['/a'] } });
    type('mine');
    await save();
    expect(bench.posts).toEqual([]);
    fill('Type /a to confirm', '/a');
    fill('Reason', 'rollout');
    await press('Save');
    expect(bench.posts).toMatchObject([['/tree/set', { guard: { confirm: '/a', reason: 'rollout' } }]]);
  });
});

it('opens a leaf on its value, and on its children only when asked', async () => {
  await open('old', 'children');
  expect(shown()).toBe('old');
  fireEvent.click(screen.getByRole('tab', { name: 'Children' }));
  await settle();
  expect(screen.getByRole('tab', { selected: true }).textContent).toBe('Children');
});

it('reads a znode again when it is reopened, because changes are followed only while it is shown', async () => {
  bench.answers['/tree/node'] = () => nodeOf('old');
  const earlier = new QueryObserver(bench.queries, nodeQuery('/a'));
  const leave = earlier.subscribe(ignore);
  await settle();
  expect(znodes.node('/a')).toEqual(nodeOf('old'));
  leave();
  await settle();
  expect(znodes.node('/a')).toBeUndefined();
  bench.answers['/tree/node'] = () => nodeOf('changed meanwhile', 4);
  await bench.show(PANE, 'tree?path=/a');
  await settle();
  expect(textOf('node-version')).toBe('version 4');
});

it('offers to create a deleted znode again, with its ACL and the unsaved text', async () => {
  const onCreate = vi.fn();
  bench.answers['/tree/node'] = () => nodeOf('old');
  await bench.show(<NodePane onCreate={onCreate} />, 'tree?path=/a');
  type('mine');
  await settle();
  bench.answers['/tree/node'] = () => refusal('NONODE');
  void invalidateNode(bench.queries, '/a');
  await settle();
  await press('Recreate…');
  expect(onCreate).toHaveBeenCalledWith('/', 'a', { data: 'mine', acl: nodeOf('old').acl });
});

it.each<[string, Partial<NodeView>]>([
  ['an ephemeral znode', { stat: { ...nodeOf('old').stat, ephemeralOwner: '0x17' } }],
  ['a masked value', { isMasked: true }],
  ['an unreadable ACL', { acl: [], aclFault: 'NOAUTH' }],
  ['an ACL whose hash is hidden', { acl: [{ scheme: 'digest', id: 'admin:x', perms: 31 }] }],
])('does not offer to create %s again', (_, more) => {
  expect(templateOf({ ...nodeOf('old'), ...more })).toBeNull();
});

it('can undo typing after a review', async () => {
  await open('old');
  type('mistake');
  for (const name of ['Save all', 'Cancel']) await press(name);
  act(() => void undoTyping(editor()));
  expect(shown()).toBe('old');
});

it('stores formatted JSON only on request', async () => {
  await open('{"a":1}');
  for (const name of ['Store formatted', 'Save all', 'Save']) await press(name);
  expect(bench.posts).toMatchObject([['/tree/set', { data: base64('{\n  "a": 1\n}') }]]);
});

it('shows each field of the stat with its own value', async () => {
  await open('old value', 'stat');
  const { ctimeMs: ctime, mtimeMs: mtime, ...rest } = nodeOf('old value').stat;
  for (const [field, value] of Object.entries({ ...rest, ctime, mtime }))
    expect(document.querySelector(`[data-stat=${field}]`)?.textContent).toBe(String(value));
});

it('sets an ACL at the ACL version at which editing began, and offers an undo', async () => {
  bench.answers['/tree/acl'] = () => ({ undo });
  await open('old', 'acl');
  await press('Edit ACL');
  await press('Add an entry');
  fireEvent.change(screen.getAllByLabelText('ID')[1] as HTMLElement, { target: { value: 'ann:pw' } });
  fireEvent.click(screen.getAllByLabelText('write')[1] as HTMLElement);
  await receive(nodeOf('old', 3, { aversion: 8 }));
  await press('Save');
  const acl = [
    { scheme: 'world', id: 'anyone', perms: 31 },
    { scheme: 'digest', id: 'ann:pw', perms: 29 },
  ];
  expect(bench.posts).toEqual([['/tree/acl', { path: '/a', acl, aversion: 1, czxid: '0x5', guard }]]);
  await expectUndo();
});

/** Opens the ACL editor and removes one permission, because an unchanged ACL cannot be saved. */
async function editAcl(): Promise<void> {
  await press('Edit ACL');
  expect(button('Save').disabled).toBe(true);
  fireEvent.click(screen.getByLabelText('delete'));
}

it('shows the other writer’s ACL after BADVERSION, and replaces it only after a choice', async () => {
  const current = {
    ...nodeOf('old', 3, { aversion: 2 }),
    acl: [{ scheme: 'ip', id: '10.0.0.9', perms: 31 }],
  };
  bench.answers['/tree/acl'] = () => refusal('BADVERSION', { current });
  await open('old', 'acl');
  await editAcl();
  await press('Save');
  expect(textOf('acl-conflict')).toContain('10.0.0.9');
  expect(button('Save').disabled).toBe(true);
  await press('Continue with my entries');
  await press('Save');
  expect(bench.posts.map(([, body]) => body)).toMatchObject([{ aversion: 1 }, { aversion: 2 }]);
});

it('no longer takes a znode for null after a value was saved in it', async () => {
  bench.answers['/tree/set'] = () => ({ stat: nodeOf('new', 4).stat });
  await open('');
  await receive({ ...nodeOf(''), isNull: true });
  type('new');
  await save();
  expect(znodes.node('/a')).toMatchObject({
    data: base64('new'),
    isNull: false,
  });
});

it('does not edit an ACL whose hashes are hidden', async () => {
  const acl = [{ scheme: 'digest', id: 'ann:x', perms: 31 }];
  await bench.show(<AclTab node={{ ...nodeOf('old'), acl }} canWrite />);
  expect(button('Edit ACL').disabled).toBe(true);
});

it('sets an ACL that locks everybody out only after a confirmation', async () => {
  bench.answers['/tree/acl'] = () => refusal('LOCKS_EVERYBODY');
  await bench.show(<AclTab node={nodeOf('old')} canWrite />);
  await editAcl();
  await press('Save');
  expect(button('Save').disabled).toBe(true);
  fireEvent.click(screen.getByLabelText('Set this ACL anyway'));
  await press('Save');
  expect(bench.posts[1]).toMatchObject(['/tree/acl', { guard: { lockOut: true } }]);
});

it('deletes only the version that the dialog shows, and offers an undo', async () => {
  const onGone = vi.fn();
  cacheNode(bench.queries, '/a', nodeOf('old'));
  bench.answers['/tree/delete'] = () => refusal('BADVERSION', { current: nodeOf('theirs', 4) });
  await bench.show(<DeleteDialog path="/a" onClose={ignore} onGone={onGone} />);
  await receive(nodeOf('theirs', 4));
  await press('Delete');
  expect(document.body.textContent).toContain('still at version 4');
  bench.answers['/tree/delete'] = () => ({ undo });
  await press('Delete');
  expect(bench.posts).toEqual(
    [3, 4].map((version) => ['/tree/delete', { path: '/a', version, czxid: '0x5', guard }]),
  );
  expect(onGone).toHaveBeenCalledOnce();
  await expectUndo();
});

it('deletes a large subtree with ephemeral nodes only after both confirmations', async () => {
  const { plan: _held, ...job } = heldJob;
  const counted = {
    path: '/a',
    total: 500,
    digest: 'abc',
    counts: [['ephemeral', 1]],
    confirmations: [
      { code: 'WRONG_NAME', names: ['a'], count: 500 },
      { code: 'EPHEMERALS_INSIDE', names: [], count: 1 },
    ],
  };
  bench.answers['/bulk/delete-plan'] = () => ({
    job: { ...job, ...counted, kind: 'deletePlan', state: 'done', endedAtMs: 1, fault: null },
  });
  cacheNode(bench.queries, '/a', nodeOf('', 3, { numChildren: 1 }));
  await bench.show(<DeleteDialog path="/a" onClose={ignore} onGone={ignore} />);
  await settle();
  for (const [name, isDisabled] of [
    ['b', true],
    ['a', true],
    ['a', false],
  ] as const) {
    fill('Type a to delete 500 znodes', name);
    fireEvent.click(screen.getByLabelText(/ephemeral/));
    expect(button('Delete 500 znodes').disabled).toBe(isDisabled);
  }
  await press('Delete 500 znodes');
  expect(bench.posts.at(-1)?.[1]).toEqual({
    plan: job.id,
    digest: 'abc',
    typedName: 'a',
    ephemeralsToo: true,
    guard,
  });
});

describe('the dialog that creates a znode', () => {
  it.each(['persistent', 'ephemeral-sequential', 'ttl', 'ttl-sequential'])(
    'sends a %s znode with its data, and opens the path that was made',
    async (kind) => {
      const onMade = vi.fn();
      bench.answers['/tree/create'] = () => ({ path: '/a/b07', undo });
      await bench.show(
        <CreateDialog parent="/a" name="b" onClose={ignore} onMade={onMade} onAdded={ignore} />,
      );
      fill('Znode type', kind);
      fill('Data (UTF-8)', ' 配置\n');
      const ttl = kind.startsWith('ttl') ? { ttlMs: 900 } : null;
      if (ttl !== null) fill('TTL (ms)', '900');
      await press('Create');
      expect(bench.posts).toEqual([
        ['/tree/create', { path: '/a/b', data: base64(' 配置\n'), kind, ...ttl, guard }],
      ]);
      expect(onMade.mock.calls).toEqual([['/a/b07']]);
      await expectUndo();
    },
  );

  it.each([
    ['shop.yml', 'shop: 1\n    limit: 5\n', 'YAML'],
    ['limits.json', '{"a": [1}', 'JSON'],
    ['limits', '{"a": 1', 'JSON'],
  ])('warns about the syntax of %s before it creates the znode', async (name, text, language) => {
    bench.answers['/tree/create'] = () => ({ path: `/a/${name}`, undo });
    await bench.show(
      <CreateDialog parent="/a" name={name} onClose={ignore} onMade={ignore} onAdded={ignore} />,
    );
    fill('Data (UTF-8)', text);
    await press('Create');
    await vi.dynamicImportSettled();
    await settle();
    expect(screen.getByTestId('problem').textContent).toContain(language);
    fireEvent.click(button('Create anyway'), { detail: 2 });
    await settle();
    expect(bench.posts).toEqual([]);
    await press('Create anyway');
    expect(bench.posts).toMatchObject([['/tree/create', { data: base64(text) }]]);
  });

  it('creates valid YAML with one click', async () => {
    bench.answers['/tree/create'] = () => ({ path: '/a/b.yml', undo });
    await bench.show(
      <CreateDialog parent="/a" name="b.yml" onClose={ignore} onMade={ignore} onAdded={ignore} />,
    );
    fill('Data (UTF-8)', 'hosts: [\na\n]\n');
    await press('Create');
    await vi.dynamicImportSettled();
    await settle();
    expect(bench.posts).toHaveLength(1);
  });

  it('empties the data for another child before the answer arrives', async () => {
    bench.answers['/tree/create'] = () => ({ path: '/a/b', undo });
    await bench.show(<CreateDialog parent="/a" name="b" onClose={ignore} onMade={ignore} onAdded={ignore} />);
    const field = screen.getByLabelText<HTMLTextAreaElement>('Data (UTF-8)');
    fill('Data (UTF-8)', '1');
    fireEvent.click(button('Create and add another'));
    expect(field.value).toBe('');
    fill('Data (UTF-8)', '1');
    await settle();
    expect(field.value).toBe('1');
  });

  it('stays in the parent for another child, and submits on Ctrl Enter', async () => {
    const [onMade, onAdded] = [vi.fn(), vi.fn()];
    bench.answers['/tree/create'] = () => ({ path: '/a/made', undo });
    await bench.show(<CreateDialog parent="/a" name="b" onClose={ignore} {...{ onMade, onAdded }} />);
    fill('Data (UTF-8)', '1');
    await press('Create and add another');
    expect([onMade.mock.calls, onAdded.mock.calls]).toEqual([[], [['/a/made']]]);
    expect(document.activeElement).toBe(screen.getByLabelText('Name'));
    fill('Name', 'c');
    fireEvent.keyDown(screen.getByLabelText('Data (UTF-8)'), { key: 'Enter', ctrlKey: true });
    await settle();
    expect(bench.posts.map(([, body]) => body)).toMatchObject([
      { path: '/a/b', data: base64('1') },
      { path: '/a/c', data: '' },
    ]);
    expect(onMade).toHaveBeenCalledOnce();
  });

  it.each([
    ['/top', '/top'],
    ['/a/b', '/a/b'],
  ])('takes the name %s for a whole path', async (typed, path) => {
    await bench.show(
      <CreateDialog parent="/a" name={typed} onClose={ignore} onMade={ignore} onAdded={ignore} />,
    );
    await press('Create');
    expect(bench.posts).toMatchObject([['/tree/create', { path }]]);
  });

  it('waits for a valid TTL and for a protected path, and sends the type', async () => {
    report({ guard: { ...OPEN, prefixes: ['/a/b'] } });
    await bench.show(<CreateDialog parent="/a" name="b" onClose={ignore} onMade={ignore} onAdded={ignore} />);
    fill('Znode type', 'ttl-sequential');
    for (const [ttl, path, isDisabled] of [
      ['0', '/a/b', true],
      ['1', '', true],
      ['1', '/a/b', false],
    ] as const) {
      fill('TTL (ms)', ttl);
      fill('Type /a/b to confirm', path);
      expect(button('Create').disabled).toBe(isDisabled);
    }
    await press('Create');
    expect(bench.posts).toMatchObject([['/tree/create', { path: '/a/b', kind: 'ttl-sequential', ttlMs: 1 }]]);
  });

  it('shows the ACL that the znode will inherit, or requires one if there is none to inherit', async () => {
    const acl = [{ scheme: 'digest', id: 'ann:hash', perms: 31 }];
    bench.answers['/tree/inherited-acl'] = (query) => {
      const path = query.get('parent');
      return { path, acl: path === '/' ? acl : [] };
    };
    await bench.show(<CreateDialog parent="/" name="b" onClose={ignore} onMade={ignore} onAdded={ignore} />);
    await settle();
    expect(screen.getByTestId('inherited-acl').textContent).toContain('ACL, from /: digest:ann:x:cdrwa');
    expect(button('Create').disabled).toBe(false);
    fill('Name', 'closed/b');
    await settle();
    expect(document.body.textContent).toContain('Choose an ACL. The ACL of /closed is not fully visible');
    expect(button('Create').disabled).toBe(true);
  });

  it('refuses an empty name, and sends the ACL and the wish for parents', async () => {
    await bench.show(<CreateDialog parent="/" name="b" onClose={ignore} onMade={ignore} onAdded={ignore} />);
    for (const name of ['', '/']) {
      fill('Name', name);
      expect(button('Create').disabled).toBe(true);
    }
    fill('Name', 'b/c/');
    fireEvent.click(screen.getByText(/^Change ACL/));
    await press('Add an entry');
    fill('ID', 'ann:secret');
    await press('Create');
    const acl = [{ scheme: 'digest', id: 'ann:secret', perms: 31 }];
    expect(bench.posts).toMatchObject([['/tree/create', { path: '/b/c', parents: true, acl }]]);
  });
});

describe.each([
  ['a delete', 'Delete', '/tree/delete'],
  ['a new ACL', 'Save', '/tree/acl'],
  ['new data', 'Save', '/tree/set'],
])('%s', (_, action, route) => {
  it('waits for both the protected path and the name of an application’s znode, and undoes with them', async () => {
    const said = { en: 'In use.', zh: '' };
    const effect = { risk: 'harmful', text: said };
    const own = {
      id: 'solr:/a',
      name: said,
      root: '/a',
      text: said,
      ifDeleted: effect,
      ifChanged: effect,
      ifAclChanged: effect,
    };
    bench.answers['/applications/meaning'] = () => impactOf({ own }, 'delete', 'save', 'acl');
    bench.answers[route] = () => ({ stat: nodeOf('mine', 4).stat, undo });
    report({ guard: { ...OPEN, prefixes: ['/a'] } });
    if (route === '/tree/delete') await openDelete(nodeOf('old'));
    else await open('old', route === '/tree/acl' ? 'acl' : 'data');
    if (route === '/tree/set') type('mine');
    if (route === '/tree/set') await press('Save all');
    if (route === '/tree/acl') await editAcl();
    for (const [path, name, isDisabled] of [
      ['/a', '', true],
      ['/', 'a', true],
      ['/a', 'a', false],
    ] as const) {
      fill('Type /a to confirm', path);
      fill('Type a to confirm', name);
      expect(button(action).disabled).toBe(isDisabled);
    }
    await press(action);
    expect(bench.posts.at(-1)).toMatchObject([route, { guard: { harmful: true } }]);
    await expectUndo({ ...guard, confirm: '/a', ...(route === '/tree/set' && { harmful: true }) });
  });
});

describe('the dialog that deletes one znode', () => {
  it('warns of an ephemeral znode, and of an ACL that an undo cannot restore', async () => {
    await openDelete({ ...nodeOf('', 3, { ephemeralOwner: '0x17' }), aclFault: 'NOAUTH' });
    expect(document.body.textContent).toMatch(/This znode is ephemeral.*This cannot be undone/);
  });

  it('previews the subtree if the znode has gained a child', async () => {
    bench.answers['/tree/delete'] = () => refusal('NOTEMPTY');
    await openDelete(nodeOf('old'));
    expect(document.body.textContent).not.toMatch(/ephemeral|cannot be undone/);
    await press('Delete');
    expect(bench.posts.at(-1)).toEqual(['/bulk/delete-plan', { path: '/a' }]);
  });
});

it.each([
  ['done', 1],
  ['cancelled', 0],
] as const)(
  'closes the delete of a subtree and offers its undo only if it is complete: %s',
  async (state, times) => {
    const { plan: _held, ...rest } = heldJob;
    const job = { ...rest, path: '/a', total: 2, digest: 'abc', state: 'done', endedAtMs: 1, fault: null };
    bench.answers['/bulk/delete-plan'] = () => ({ job: { ...job, kind: 'deletePlan' } });
    bench.answers['/bulk/delete'] = () => ({
      job: { ...job, id: 'j2', kind: 'delete', state, undo: { ...undo, writes: 2 } },
    });
    const onGone = await openDelete(nodeOf('', 3, { numChildren: 1 }));
    await settle();
    await press('Delete 2 znodes');
    expect([onGone.mock.calls.length, toast.get()?.action?.text]).toEqual([
      times,
      times ? 'Undo' : undefined,
    ]);
  },
);

it('sends no ACL with an empty id, and shows the ACL that was set', async () => {
  await open('old', 'acl');
  await editAcl();
  fill('Scheme', 'ip');
  expect(button('Save').disabled).toBe(true);
  fill('ID', '::1');
  bench.answers['/tree/acl'] = () => ({ undo });
  bench.answers['/tree/node'] = () => ({ ...nodeOf('old'), acl: [{ scheme: 'ip', id: '::1', perms: 3 }] });
  await press('Save');
  expect(document.querySelector('tbody tr')?.textContent).toBe('ip::1read, write--rw-');
});

it('warns of data over the default limit, and leaves the decision to the servers', async () => {
  await open('old');
  type('mine');
  const draft = drafts.get('/a') as Draft;
  await bench.go('tree?path=/b');
  drafts.set('/a', { ...draft, text: '配'.repeat(350_000) });
  await bench.go('tree?path=/a');
  expect(button('Save all').disabled).toBe(false);
  screen.getByText(/^Values of 1 MiB or more require a higher jute.maxbuffer/);
});

it('creates no child of an ephemeral znode, and edits no ACL of a deleted one', async () => {
  await open('old', 'acl');
  const create = screen.getByText('Create child').closest('button');
  expect(create?.disabled).toBe(false);
  await receive(nodeOf('old', 3, { ephemeralOwner: '0x17' }));
  expect(create?.disabled).toBe(true);
  bench.answers['/tree/node'] = () => refusal('NONODE');
  void invalidateNode(bench.queries, '/a');
  await settle();
  expect(button('Edit ACL').disabled).toBe(true);
});

it('names the member that a znode was read from only while that member is far behind', async () => {
  await open('old');
  await receive({ ...nodeOf('old'), server: { address: '127.0.0.1:2181', resolved: '127.0.0.1:2181' } });
  expect(textOf('read-from')).toBeUndefined();
  report({ ensemble: ensemble({ members: [member(1, { lagTxns: 500 })] }) });
  expect(textOf('read-from')).toBe('read from zk-1');
});

describe('a value that is not plain UTF-8', () => {
  async function openBytes(bytes: string, search = ''): Promise<void> {
    bench.answers['/tree/node'] = () => ({ ...nodeOf(''), data: btoa(bytes) });
    await bench.show(PANE, `tree?path=/a${search}`);
  }

  it.each([
    ['&as=base64', btoa('old'), 'old', 'new', btoa('new')],
    ['&show=hex', 'A', '41', '00 ff', '\x00\xff'],
  ])('is shown and saved in the view %s', async (search, stored, text, typed, sent) => {
    await openBytes(stored, search);
    expect(shown().trim()).toBe(text);
    type(typed);
    await save();
    expect(bench.posts).toMatchObject([['/tree/set', { data: btoa(sent) }]]);
  });

  it('is edited only after its character set was chosen, and only with characters of that set', async () => {
    onTestFinished(() => rememberView('/a', undefined));
    await openBytes('name=caf\xe9 noir');
    expect(screen.queryByLabelText('Znode data, editable')).toBeNull();
    fireEvent.click(screen.getByText(/: café$/));
    await settle();
    type('name=配置');
    await press('Save all');
    expect(button('Save').disabled).toBe(true);
    await press('Cancel');
    type('name=thé');
    await save();
    expect(bench.posts).toMatchObject([['/tree/set', { data: btoa('name=th\xe9') }]]);
  });

  it.each(['/tree/set', '/tree/create'])('is sent to %s exactly as it is in a file', async (route) => {
    if (route === '/tree/set') await open('old');
    else
      await bench.show(
        <CreateDialog parent="/a" name="" onClose={ignore} onMade={ignore} onAdded={ignore} />,
      );
    const file = { name: 'key', size: 3, arrayBuffer: async () => Uint8Array.of(0, 255, 13).buffer };
    fireEvent.change(document.querySelector('[type=file]') as Element, { target: { files: [file] } });
    await settle();
    await press(route === '/tree/set' ? 'Save' : 'Create');
    const path = route === '/tree/set' ? '/a' : '/a/key';
    expect(bench.posts).toMatchObject([[route, { path, data: btoa('\x00\xff\r') }]]);
  });
});

it('creates a znode again with its data and its ACL, and never with an empty ACL', async () => {
  const like = { data: 'old', acl: [{ scheme: 'ip', id: '::1', perms: 3 }] };
  bench.answers['/tree/create'] = () => refusal('NODEEXISTS');
  await bench.show(
    <CreateDialog parent="/a" name="q/" like={like} onClose={ignore} onMade={ignore} onAdded={ignore} />,
  );
  fill('Znode type', 'ephemeral-sequential');
  await press('Create');
  expect(bench.posts).toMatchObject([
    ['/tree/create', { path: '/a/q/', kind: 'ephemeral-sequential', data: base64('old'), acl: like.acl }],
  ]);
  expect(screen.getByRole('alert').textContent).toContain('NODEEXISTS');
  fireEvent.click(screen.getByLabelText('Remove this entry'));
  expect(button('Create').disabled).toBe(true);
});
