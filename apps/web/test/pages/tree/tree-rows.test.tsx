// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import type { TreeAction } from '../../../src/pages/tree/tree-keys.ts';
import { TreeRows } from '../../../src/pages/tree/tree-rows.tsx';
import { TreeModel } from '../../../src/shared/stores/tree-model.ts';

function filled(names: readonly string[]): TreeModel {
  const stat = {
    czxid: '0x1',
    mzxid: '0x1',
    pzxid: '0x1',
    ctimeMs: 0,
    mtimeMs: 0,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: '0x0',
    dataLength: 3,
    numChildren: 0,
  };
  const model = new TreeModel();
  const rows = names.map((name) => ({
    name,
    stat: { ...stat, ephemeralOwner: name === 'leaf' ? '0x77' : '0x0' },
  }));
  model.page({ path: '/', stat, total: rows.length, rows, more: false, readAtMs: 0 }, undefined, 0);
  return model;
}

function show(names: readonly string[], cursor = '/'): TreeAction[] {
  const actions: TreeAction[] = [];
  render(
    <TreeRows rows={filled(names).rows()} cursor={cursor} onAction={(action) => actions.push(action)} />,
  );
  return actions;
}

// The DOM of this test has no layout.
beforeEach(() => {
  const height = vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(600);
  return () => height.mockRestore();
});
afterEach(cleanup);

describe('tree rows', () => {
  it('report their level and position to assistive technology', () => {
    show(['a', 'leaf'], '/leaf');
    const leaf = screen.getByRole('treeitem', { selected: true });
    expect(leaf.textContent).toContain('ephemeral');
    expect(leaf.getAttribute('aria-level')).toBe('2');
    expect([leaf.getAttribute('aria-posinset'), leaf.getAttribute('aria-setsize')]).toEqual(['2', '2']);
    expect(screen.getByRole('tree').getAttribute('aria-activedescendant')).toBe(leaf.id);
  });

  it('show names with markup or hidden characters as text', () => {
    show(['<img src=x onerror=alert(1)>', 'turn\u202eback']);
    expect(screen.getByText('<img src=x onerror=alert(1)>')).toBeTruthy();
    expect(screen.getByText('turn\\u{202e}back')).toBeTruthy();
    expect(document.querySelector('img')).toBeNull();
  });

  it('are rendered only for the visible part of a large folder', () => {
    show(Array.from({ length: runs(100_000) }, (_, index) => `n${String(index).padStart(6, '0')}`));
    expect(screen.getAllByRole('treeitem').length).toBeLessThan(100);
  });

  it('show their size, and tick or open a menu for their own path', () => {
    const actions = show(['a']);
    const row = screen.getByText('a').closest('[role=treeitem]') as HTMLElement;
    expect([row.querySelector('[title="3 bytes"]') !== null, row.getAttribute('aria-expanded')]).toEqual([
      true,
      null,
    ]);
    fireEvent.click(row, { ctrlKey: true });
    fireEvent.click(row, { shiftKey: true });
    fireEvent.click(row.querySelector('[data-box]') as Element);
    fireEvent.contextMenu(row);
    expect(actions).toMatchObject([
      ...['ctrl', 'range', 'box'].map((by) => ({ type: 'tick', by, path: '/a' })),
      { type: 'actions', path: '/a' },
    ]);
  });

  it('react to keys and clicks', async () => {
    const actions = show(['a', 'b']);
    const user = userEvent.setup();
    await user.click(screen.getByText('b'));
    screen.getByRole('tree').focus();
    await user.keyboard('{ArrowDown}{Insert}');
    expect(actions).toEqual([
      { type: 'press', path: '/b' },
      { type: 'pick', path: '/b' },
      { type: 'go', path: '/a' },
      { type: 'create', path: '/' },
    ]);
  });
});
