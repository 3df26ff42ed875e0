// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { HEIGHT_PX_MAX } from '../../../src/shared/ui/layout/use-row-window.ts';
import { LongTable } from '../../../src/shared/ui/table/long-table.tsx';
import {
  type Column,
  type RowSelection,
  Table,
  type TableProps,
} from '../../../src/shared/ui/table/table.tsx';

interface Node {
  readonly name: string;
  readonly size: number | null;
}

const columns: Column<Node>[] = [
  { id: 'name', head: 'Name', value: ({ name }) => name },
  { id: 'size', head: 'Size', value: ({ size }) => size },
];
const nodes = (...names: string[]): Node[] => names.map((name, size) => ({ name, size }));
const table = (props: Partial<TableProps<Node>>) => (
  <Table label="Nodes" columns={columns} rowKey={({ name }) => name} {...props} />
);
const names = () => [...document.querySelectorAll('th[scope=row]')].map(({ textContent }) => textContent);
const active = () =>
  document.getElementById(screen.getByRole('grid').getAttribute('aria-activedescendant') ?? '')?.textContent;

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

describe('a table', () => {
  it('tells loading, empty and failed apart, and keeps known rows below a failure', () => {
    const { rerender, container } = render(table({ rows: undefined, empty: 'No nodes.' }));
    expect(screen.getByRole('status').textContent).toBe('Loading…');
    rerender(table({ rows: [], empty: 'No nodes.' }));
    expect(container.textContent).toBe('No nodes.');
    rerender(table({ rows: [], empty: 'No nodes.', error: new Error('lost') }));
    expect(container.textContent).toBe(screen.getByRole('alert').textContent);
    rerender(table({ rows: nodes('a'), error: new Error('lost') }));
    expect([names(), screen.getAllByRole('alert').length]).toEqual([['a'], 1]);
  });

  it('sorts by a heading in both directions, with unknown values last', async () => {
    const rows = [
      { name: 'x', size: null },
      { name: 'y', size: 10 },
      { name: 'z', size: 9 },
    ];
    render(table({ rows }));
    await userEvent.click(screen.getByRole('button', { name: 'Size' }));
    expect(names()).toEqual(['z', 'y', 'x']);
    await userEvent.click(screen.getByRole('button', { name: 'Size' }));
    expect(names()).toEqual(['y', 'z', 'x']);
    expect(screen.getByRole('columnheader', { name: 'Size' }).getAttribute('aria-sort')).toBe('descending');
    expect(screen.getAllByRole('cell').at(-1)?.textContent).toBe('—');
  });

  it('leaves the order to a page that holds it', async () => {
    const onSort = vi.fn();
    render(table({ rows: nodes('b', 'a'), sort: { by: 'name', isDescending: false }, onSort }));
    await userEvent.click(screen.getByRole('button', { name: 'Name' }));
    expect(onSort).toHaveBeenCalledWith({ by: 'name', isDescending: true });
    expect(names()).toEqual(['a', 'b']);
  });

  it('keeps the rows that contain every word of the filter', async () => {
    render(table({ rows: nodes('Red fox', 'red hen', 'fox'), filterLabel: 'Filter' }));
    await userEvent.type(screen.getByRole('searchbox'), 'fox red');
    expect(names()).toEqual(['Red fox']);
    await userEvent.type(screen.getByRole('searchbox'), 'x');
    expect(screen.queryByText('Nothing matches the filter.')).not.toBeNull();
  });

  it('keeps its order under the pointer, and counts the new rows that wait', () => {
    const { rerender } = render(table({ rows: nodes('a', 'b') }));
    fireEvent.pointerMove(screen.getByRole('table'));
    rerender(table({ rows: nodes('new', 'b', 'a', 'older') }));
    expect(names()).toEqual(['a', 'b', 'older']);
    expect(screen.queryByRole('button', { name: 'Show 1 new row' })).not.toBeNull();
    fireEvent.pointerLeave(screen.getByRole('table'));
    expect(names()).toEqual(['new', 'b', 'a', 'older']);
  });

  it('shows urgent rows under the pointer at once', () => {
    const { rerender } = render(table({ rows: nodes('a', 'b'), isUrgent: true }));
    fireEvent.pointerMove(screen.getByRole('table'));
    rerender(table({ rows: nodes('new', 'b'), isUrgent: true }));
    expect(names()).toEqual(['new', 'b']);
  });

  it('opens the row of the cursor, which stays on its row when others arrive', async () => {
    const onOpen = vi.fn();
    const { rerender } = render(table({ rows: nodes('a', 'b', 'c'), onOpen }));
    screen.getByRole('grid').focus();
    await userEvent.keyboard('{End}{ArrowUp}');
    rerender(table({ rows: nodes('new', 'a', 'b', 'c'), onOpen }));
    await userEvent.keyboard('{Enter}');
    await userEvent.click(screen.getByText('c'));
    expect(onOpen.mock.calls.map(([{ name }]) => name)).toEqual(['b', 'c']);
  });

  it('opens the menu of a row by right click, Shift F10 and its button', async () => {
    const run = vi.fn();
    render(
      table({
        rows: nodes('a', 'b', 'c'),
        menu: ({ name }) => [{ id: 'x', text: 'Run', run: () => run(name) }],
      }),
    );
    fireEvent.contextMenu(screen.getByText('b'));
    await userEvent.click(screen.getByText('Run'));
    expect(document.activeElement).toBe(screen.getByRole('grid'));
    await userEvent.keyboard('{ArrowUp}{Shift>}{F10}{/Shift}');
    await userEvent.click(screen.getByText('Run'));
    await userEvent.click(screen.getAllByRole('button', { name: 'Actions' })[2] as HTMLElement);
    await userEvent.click(screen.getByText('Run'));
    expect(run.mock.calls.flat()).toEqual(['b', 'a', 'c']);
  });

  it('reports toggles, ranges and select-all to the selection', async () => {
    const calls: unknown[] = [];
    const selection: RowSelection<Node> = {
      all: 'some',
      allLabel: 'All',
      label: ({ name }) => name,
      has: ({ name }) => name === 'b',
      onToggle: (_, { name }) => calls.push(name),
      onRange: (from, to) => calls.push([from, to]),
      onAll: (isOn) => calls.push(isOn),
    };
    const { rerender } = render(table({ rows: nodes('a', 'b', 'c'), selection }));
    expect(screen.getByRole('row', { selected: true }).textContent).toBe('b1');
    await userEvent.click(screen.getByRole('checkbox', { name: 'b' }));
    await userEvent.keyboard('{Shift>}{ArrowDown}{/Shift} {Control>}a{/Control}{Escape}');
    expect(calls).toEqual(['b', [1, 2], 'c', true, false]);

    const onOpen = vi.fn();
    rerender(table({ rows: nodes('a'), selection: { ...selection, isByBoxOnly: true }, onOpen }));
    await userEvent.click(screen.getByText('a'));
    await userEvent.click(screen.getByRole('checkbox', { name: 'a' }));
    expect([onOpen.mock.calls.length, calls.slice(5)]).toEqual([1, ['a']]);
  });

  it('moves the cursor to the first row that the foot of a group reveals', async () => {
    const run = vi.fn();
    const grouped = (rows: Node[]) =>
      table({
        onOpen() {},
        groups: [{ key: 'g', head: { content: 'Group' }, rows, foot: { content: 'More', run } }],
      });
    const { rerender } = render(grouped(nodes('a')));
    screen.getByRole('grid').focus();
    await userEvent.keyboard('{End}{Enter}');
    expect(run).toHaveBeenCalledOnce();
    rerender(grouped(nodes('a', 'b', 'c')));
    expect(active()).toBe('b1');
  });
});

describe('a long table', () => {
  it('asks for the rows in view, and reaches the last of 1,000,000 within the height that browsers allow', () => {
    for (const size of ['offsetHeight', 'clientHeight'] as const)
      vi.spyOn(HTMLElement.prototype, size, 'get').mockReturnValue(520);
    const onRange = vi.fn();
    const rows = { count: 1_000_000, at: (at: number) => ({ name: `n${at}`, size: at }), onRange };
    render(<LongTable label="Nodes" columns={columns} rows={rows} />);
    const box = screen.getByRole('table').parentElement as HTMLElement;
    const heightPx = () =>
      [...box.querySelectorAll<HTMLElement>('tbody > tr')].reduce(
        (sum, { style }) => sum + (style.height === '' ? 28 : Number.parseFloat(style.height)),
        0,
      );
    expect(onRange).toHaveBeenLastCalledWith(0, names().length, 0);
    for (const top of [0, 5_300, HEIGHT_PX_MAX / 2, HEIGHT_PX_MAX - 520]) {
      fireEvent.scroll(box, { target: { scrollTop: top } });
      expect(names().length).toBeGreaterThan(20);
      expect(names().length).toBeLessThan(40);
      expect(heightPx()).toBeCloseTo(HEIGHT_PX_MAX, 0);
    }
    expect(names().at(-1)).toBe('n999999');
  });
});
