import type { StatView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { treeAct } from '../../../src/pages/tree/tree-keys.ts';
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
    expect(treeAct([leaf], '/leaf', press('Insert'))).toBeNull();
  });

  it.each([
    ['/', 'ArrowDown', { act: 'go', path: '/apple' }],
    ['/avocado', 'ArrowDown', { act: 'go', path: '/avocado' }],
    ['/apple', 'ArrowRight', { act: 'go', path: '/apple/pip' }],
    ['/avocado', 'ArrowRight', { act: 'open', path: '/avocado' }],
    ['/apple', 'ArrowLeft', { act: 'close', path: '/apple' }],
    ['/apple/pip', 'ArrowLeft', { act: 'go', path: '/apple' }],
    ['/apple', 'End', { act: 'go', path: '/avocado' }],
    ['/avocado', 'Home', { act: 'go', path: '/' }],
    ['/apple', 'Enter', { act: 'edit', path: '/apple' }],
    ['/apple', 'Insert', { act: 'create', path: '/apple' }],
    ['/apple', 'Delete', { act: 'delete', path: '/apple' }],
    ['/apple', '*', { act: 'openSiblings', paths: ['/avocado'] }],
    ['/apple', '/', { act: 'filter' }],
    ['/apple', 'F2', { act: 'rename', path: '/apple' }],
    ['/', 'F2', null],
    ['/apple', 'ContextMenu', { act: 'actions', path: '/apple' }],
  ])('at %s the key %s triggers %o', (cursor, key, act) => {
    expect(treeAct(rows, cursor, press(key))).toEqual(act);
  });

  it('never deletes the root', () => {
    expect(treeAct(rows, '/', press('Delete'))).toBeNull();
  });

  it('jumps to the typed name, and with one letter to the next match', () => {
    expect(treeAct(rows, '/apple', press('a', 'a'))).toEqual({ act: 'go', path: '/avocado' });
    expect(treeAct(rows, '/avocado', press('p', 'ap'))).toEqual({ act: 'go', path: '/apple' });
    expect(treeAct(rows, '/', press('q', 'q'))).toBeNull();
  });

  it('copies with Ctrl+C and leaves other combinations to the browser', () => {
    expect(treeAct(rows, '/apple', press('c', '', true))).toEqual({ act: 'copy', path: '/apple' });
    expect(treeAct(rows, '/apple', press('r', '', true))).toBeNull();
  });
});
