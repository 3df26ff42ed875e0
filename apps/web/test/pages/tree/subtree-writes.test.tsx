// @vitest-environment happy-dom

import { act, fireEvent, screen } from '@testing-library/react';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { pendingAction } from '../../../src/pages/tree/actions/pending-action.ts';
import { ZnodeActions } from '../../../src/pages/tree/actions/znode-actions.tsx';
import { AclTab } from '../../../src/pages/tree/node/acl-tab.tsx';
import { CopyDialog, type CopyDialogProps } from '../../../src/pages/tree/node/copy-dialog.tsx';
import { drafts } from '../../../src/shared/stores/drafts.ts';
import { TreeContext } from '../../../src/shared/stores/tree-context.ts';
import { TreeStore } from '../../../src/shared/stores/tree-store.ts';
import { toast } from '../../../src/shared/ui/overlays/toast.ts';
import { button, fill, OPEN, PageBench, press, refusal, report, settle } from '../../page-bench.tsx';
import { finishedJob } from '../../shared/jobs/finished-job.ts';
import { nodeOf } from './node/nodes.ts';

const guard = { reviewed: true };
const ignore = (): void => {};
let bench: PageBench;

beforeEach(() => {
  bench = new PageBench();
});

describe('an ACL for a whole subtree', () => {
  const request = { path: '/a', acl: [{ scheme: 'world', id: 'anyone', perms: 29 }] };

  async function preview(): Promise<void> {
    bench.answers['/bulk/acl-plan'] = () => finishedJob('aclPlan', { change: 2 });
    await bench.show(<AclTab node={nodeOf('', 3, { numChildren: 1 })} canWrite />);
    await press('Edit ACL');
    fireEvent.click(screen.getByLabelText('write'));
    fireEvent.click(screen.getByLabelText(/^Also set this ACL/));
    screen.getByText(/^setAcl -R \/a /);
    await press('Preview');
    await settle();
  }

  it('is set by its plan, locks people out only after a confirmation, and offers an undo', async () => {
    bench.answers['/bulk/acl'] = () => refusal('LOCKS_EVERYBODY');
    await preview();
    await press('Save');
    expect(button('Save').disabled).toBe(true);
    fireEvent.click(screen.getByLabelText('Set this ACL anyway'));
    bench.answers['/bulk/acl'] = () =>
      finishedJob('acl', { set: 2 }, { undo: { id: 'u1', writes: 2, untilMs: 9 } });
    await press('Save');
    expect(bench.posts).toEqual([
      ['/bulk/acl-plan', request],
      ['/bulk/acl', { ...request, plan: 'aclPlan', guard }],
      ['/bulk/acl', { ...request, plan: 'aclPlan', guard: { ...guard, lockOut: true } }],
    ]);
    expect(toast.get()).toMatchObject({ text: 'Set the ACL of 2 znodes', action: { text: 'Undo' } });
    button('Edit ACL');
  });

  it('leaves out the znodes that were unticked', async () => {
    const rows = ['/a', '/a/b'].map((path) => ({ op: 'change', path, warnings: [] }));
    bench.answers['/jobs/plan'] = () => ({ from: 0, rows, more: false });
    bench.answers['/jobs/ticked'] = () => finishedJob('aclPlan', { change: 1, unticked: 1 });
    await preview();
    fireEvent.click(screen.getByLabelText(/^\w+ \/a\/b$/));
    expect(button('Save').disabled).toBe(true);
    await settle();
    await press('Save');
    expect(bench.posts.at(-1)?.[0]).toBe('/bulk/acl');
    expect(JSON.stringify(bench.posts.at(-1))).toContain('{"path":"/a/b","isTicked":false}');
  });
});

describe('a move or a rename', () => {
  async function plan(label: string, typed: string, counts: Record<string, number> = {}): Promise<void> {
    bench.answers['/bulk/copy-plan'] = () =>
      finishedJob('copyPlan', { create: 2, delete: 2, ...counts }, { id: typed });
    fill(label, typed);
    await settle();
    await settle();
  }
  const show = (way: CopyDialogProps['way']) =>
    bench.show(<CopyDialog way={way} path="/a/b" onClose={ignore} onDone={ignore} />);

  it('keeps the parent of a renamed znode, and follows the open znode to its new path', async () => {
    const onOpen = vi.fn();
    bench.answers['/bulk/copy'] = () => finishedJob('move', {});
    bench.answers['/tree/access'] = () => refusal('NONODE');
    pendingAction.set({ what: 'rename', scope: { path: '/a/b' } });
    await bench.show(
      <TreeContext value={new TreeStore()}>
        <ZnodeActions open="/a/b/key" onOpen={onOpen} />
      </TreeContext>,
    );
    await act(() => vi.dynamicImportSettled());
    await settle();
    for (const name of ['b', 'c/d', 'c']) await plan('New name', name);
    await press('Rename');
    const request = { kind: 'move', path: '/a/b', target: '/a/c' };
    expect(bench.posts).toEqual([
      ['/bulk/copy-plan', request],
      ['/bulk/copy', { ...request, plan: 'c', guard }],
    ]);
    expect([onOpen.mock.calls, toast.get()?.text]).toEqual([[['/a/c/key', 'rename']], 'Renamed to c']);
  });

  it('moves nothing unless all can be copied, and waits for a protected source to be typed', async () => {
    await show('move');
    await plan('New path', '/x', { failed: 1 });
    expect(button('Move').disabled).toBe(true);
    report({ guard: { ...OPEN, prefixes: ['/a'] } });
    await plan('New path', '/y/');
    expect(button('Move').disabled).toBe(true);
    fill('Type /a to confirm', '/a');
    await press('Move');
    expect(bench.posts.at(-1)).toEqual([
      '/bulk/copy',
      { kind: 'move', path: '/a/b', target: '/y/b', plan: '/y/', guard: { ...guard, confirm: '/a' } },
    ]);
  });

  it.each([
    ['/a/b', true],
    ['/a/b/key', true],
    ['/a/bc', false],
    ['/a', false],
  ])('waits for an unsaved change of %s: %s', async (path, waits) => {
    drafts.set(path, { view: 'text', text: 'new', baseText: 'old', baseVersion: 3, baseCzxid: '0x5' });
    await show('rename');
    await plan('New name', 'c');
    expect([button('Rename').disabled, screen.queryByText('Review changes') !== null]).toEqual([
      waits,
      waits,
    ]);
    act(() => drafts.delete(path));
    expect(button('Rename').disabled).toBe(false);
  });

  it('is not planned by the dialog that copies', async () => {
    await show('copy');
    expect(bench.posts).toEqual([['/bulk/copy-plan', { kind: 'copy', path: '/a/b', target: '/a/b-copy' }]]);
  });
});
