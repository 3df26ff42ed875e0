// @vitest-environment happy-dom
import { act, fireEvent, renderHook, screen } from '@testing-library/react';
import type { NodeView } from '@vivarium/contract';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { pendingAction } from '../../../src/pages/tree/actions/pending-action.ts';
import { useActionKeys } from '../../../src/pages/tree/actions/use-action-keys.ts';
import { ZnodeActions } from '../../../src/pages/tree/actions/znode-actions.tsx';
import { ZnodeMenu } from '../../../src/pages/tree/actions/znode-menu.tsx';
import { leaveSelection, selectionStore } from '../../../src/pages/tree/selection/selected.ts';
import { EMPTY_SELECTION, withRows } from '../../../src/pages/tree/selection/selection.ts';
import { useTreeSelection } from '../../../src/pages/tree/selection/use-tree-selection.ts';
import { actionOfKey } from '../../../src/pages/tree/tree-keys.ts';
import type { NodeRow } from '../../../src/shared/stores/loaded-node.ts';
import { TreeContext } from '../../../src/shared/stores/tree-context.ts';
import { TreeStore } from '../../../src/shared/stores/tree-store.ts';
import { showToast, toast } from '../../../src/shared/ui/overlays/toast.ts';
import { OPEN, PageBench, press, refusal, report, settle } from '../../page-bench.tsx';
import { nodeOf } from './node/nodes.ts';

const ignore = (): void => {};

afterEach(async () => {
  act(() => {
    pendingAction.set(null);
    selectionStore.set(EMPTY_SELECTION);
  });
  await act(() => vi.dynamicImportSettled());
});

function benchOf(node: NodeView): PageBench {
  const bench = new PageBench();
  bench.answers['/tree/node'] = () => node;
  return bench;
}

describe('the keys of a row', () => {
  function Row({ path }: { readonly path: string }) {
    const run = useActionKeys();
    return (
      <input
        aria-label={path}
        onKeyDown={({ key, ctrlKey }) => run(actionOfKey({ key, ctrl: ctrlKey }) ?? 'copy', path)}
      />
    );
  }
  const show = () => new PageBench().show(['/', '/a'].map((path) => <Row key={path} path={path} />));
  const key = (path: string, init: object) => fireEvent.keyDown(screen.getByLabelText(path), init);

  it('ask to delete any znode but the root', async () => {
    await show();
    key('/', { key: 'Delete' });
    expect(pendingAction.get()).toBeNull();
    key('/a', { key: 'Delete' });
    expect(pendingAction.get()).toEqual({ what: 'delete', scope: { path: '/a' } });
  });

  it('ask to delete the range that was ticked in the tree, until the user turns to another znode', async () => {
    await show();
    const rows = ['/b', '/c', '/d', '/d/e', '/d/f'].map(
      (path) =>
        ({ kind: 'node', path, depth: 1, stat: null, mark: path === '/c' ? 'deleted' : null }) as NodeRow,
    );
    const tick = renderHook(() => useTreeSelection(rows, '/a')).result.current;
    tick({ type: 'tick', by: 'box', path: '/b' });
    tick({ type: 'tick', by: 'range', path: '/d/e' });
    key('/a', { key: 'Delete' });
    const paths = ['/b', '/d/e'];
    expect(pendingAction.get()?.scope).toEqual({
      path: '/',
      paths,
      marks: paths.map((path) => ({ path, isTicked: true })),
    });
    leaveSelection();
    key('/a', { key: 'Delete' });
    expect(pendingAction.get()?.scope).toEqual({ path: '/a' });
  });

  it.each(['Delete', 'F2'])(
    'spare on %s an unticked znode below a row that is ticked with its folder',
    async (name) => {
      await new PageBench().show(<Row path="/a/b" />);
      const folder = withRows(EMPTY_SELECTION, [{ path: '/a', facts: null }], true);
      selectionStore.set(withRows(folder, [{ path: '/a/b/c', facts: null }], false));
      leaveSelection();
      key('/a/b', { key: name });
      expect(pendingAction.get()?.scope).toEqual({
        path: '/a/b',
        marks: [
          { path: '/a/b', isTicked: true },
          { path: '/a/b/c', isTicked: false },
        ],
      });
    },
  );

  it('never run an offered undo', async () => {
    const run = vi.fn();
    await show();
    showToast('Saved', { text: 'Undo', run });
    key('/a', { key: 'z', ctrlKey: true });
    expect(run).not.toHaveBeenCalled();
    expect(toast.get()?.text).toBe('Saved');
  });
});

describe('the menu of a znode', () => {
  const show = (path: string, node: NodeView) =>
    benchOf(node).show(
      <TreeContext value={new TreeStore()}>
        <ZnodeMenu at={{ x: 0, y: 0 }} path={path} isOfSelection={false} onClose={ignore} />
      </TreeContext>,
    );
  const item = (text: string) => screen.queryByText(text)?.closest('[role=menuitem]');

  it.each([
    ['/', '0x0', ['Create child…']],
    ['/a', '0x17', ['Rename…', 'Delete…']],
  ])('of %s with the owner %s offers only %j', async (path, ephemeralOwner, offered) => {
    await show(path, nodeOf('', 3, { ephemeralOwner }));
    expect(['Create child…', 'Rename…', 'Delete…'].filter(item)).toEqual(offered);
  });

  it('opens no delete while writes are locked', async () => {
    await show('/a', nodeOf(''));
    report({ guard: { ...OPEN, mode: 'locked' } });
    fireEvent.click(screen.getByText('Delete…'));
    await settle();
    expect(pendingAction.get()).toBeNull();
  });
});

it.each([
  ['/a/b', [['/a', 'delete']]],
  ['/a/bc', []],
])('after a delete of /a/b while %s is open, opens %j', async (open, opened) => {
  const onOpen = vi.fn();
  const bench = benchOf({ ...nodeOf(''), path: '/a/b' });
  bench.answers['/tree/delete'] = () => ({ undo: null });
  bench.answers['/tree/access'] = () => refusal('NONODE');
  pendingAction.set({ what: 'delete', scope: { path: '/a/b' } });
  await bench.show(
    <TreeContext value={new TreeStore()}>
      <ZnodeActions open={open} onOpen={onOpen} />
    </TreeContext>,
  );
  await act(() => vi.dynamicImportSettled());
  await settle();
  await settle();
  await press('Delete');
  expect([onOpen.mock.calls, pendingAction.get()]).toEqual([opened, null]);
});
