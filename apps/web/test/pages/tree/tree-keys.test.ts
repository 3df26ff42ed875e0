import type { StatView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { treeAction } from '../../../src/pages/tree/tree-keys.ts';
import type { NodeRow } from '../../../src/shared/stores/loaded-node.ts';

const row = (path: string, depth: number, open = false, numChildren = 0): NodeRow => ({
  kind: 'node',
  path,
  name: path.slice(path.lastIndexOf('/') + 1) || '/',
  depth,
  stat: { numChildren, ephemeralOwner: '0x0' } as StatView,
  mark: null,
  open,
  loading: false,
  setSize: 1,
  position: 1,
});

const rows = [
  row('/', 0, true, 2),
  row('/apple', 1, true, 1),
  row('/apple/pip', 2),
  row('/avocado', 1, false, 3),
];
const press = (key: string, typed = '', ctrl = false) => ({ key, typed, ctrl, pageRows: 10 });

describe('keyboard control of the tree', () => {
  it('ignores Insert on an ephemeral node, which cannot have children', () => {
    const leaf = { ...row('/leaf', 1), stat: { ephemeralOwner: '0x77' } as StatView };
    expect(treeAction([leaf], '/leaf', press('Insert'))).toBeNull();
  });

  it.each([
    ['/', 'ArrowDown', { type: 'go', path: '/apple' }],
    ['/avocado', 'ArrowDown', { type: 'go', path: '/avocado' }],
    ['/apple', 'ArrowRight', { type: 'go', path: '/apple/pip' }],
    ['/avocado', 'ArrowRight', { type: 'open', path: '/avocado' }],
    ['/apple', 'ArrowLeft', { type: 'close', path: '/apple' }],
    ['/apple/pip', 'ArrowLeft', { type: 'go', path: '/apple' }],
    ['/apple', 'End', { type: 'go', path: '/avocado' }],
    ['/avocado', 'Home', { type: 'go', path: '/' }],
    ['/apple', 'Enter', { type: 'edit', path: '/apple' }],
    ['/apple', 'Insert', { type: 'create', path: '/apple' }],
    ['/apple', 'Delete', { type: 'delete', path: '/apple' }],
    ['/apple', '*', { type: 'openSiblings', paths: ['/avocado'] }],
    ['/apple', '/', { type: 'filter' }],
    ['/apple', 'F2', { type: 'rename', path: '/apple' }],
    ['/', 'F2', null],
    ['/apple', 'ContextMenu', { type: 'actions', path: '/apple' }],
  ])('at %s the key %s triggers %o', (cursor, key, action) => {
    expect(treeAction(rows, cursor, press(key))).toEqual(action);
  });

  it('never deletes the root', () => {
    expect(treeAction(rows, '/', press('Delete'))).toBeNull();
  });

  it('jumps to the typed name, and with one letter to the next match', () => {
    expect(treeAction(rows, '/apple', press('a', 'a'))).toEqual({ type: 'go', path: '/avocado' });
    expect(treeAction(rows, '/avocado', press('p', 'ap'))).toEqual({ type: 'go', path: '/apple' });
    expect(treeAction(rows, '/', press('q', 'q'))).toBeNull();
  });

  it('copies with Ctrl+C and leaves other combinations to the browser', () => {
    expect(treeAction(rows, '/apple', press('c', '', true))).toEqual({ type: 'copy', path: '/apple' });
    expect(treeAction(rows, '/apple', press('r', '', true))).toBeNull();
  });
});
