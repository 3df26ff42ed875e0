// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { useOpenGroups, useTableGroups } from '../../../src/pages/sessions/table-groups.tsx';
import { Table } from '../../../src/shared/ui/table/table.tsx';
import { sessionView } from './session-view.ts';

const sessions = Array.from({ length: 450 }, (_, index) => sessionView({ alias: `s-${index}` }));
const rows = () => [...document.querySelectorAll('th[scope=row]')].map((cell) => cell.textContent);

afterEach(cleanup);

function Groups({ late = 0, chosen = null }: { readonly late?: number; readonly chosen?: string | null }) {
  const group = {
    key: 'others',
    title: { of: 'others' as const },
    sessions,
    count: 450,
    late,
    heardSinceMs: null,
  };
  const groups = useTableGroups({ groups: [group], readAtMs: 5_000 }, useOpenGroups(), 12, chosen);
  return (
    <Table
      label="Sessions"
      groups={groups}
      columns={[{ head: 'Alias', cell: ({ alias }) => alias }]}
      onOpen={() => undefined}
    />
  );
}

it('draws an expanded group of sessions 200 rows at a time', () => {
  render(<Groups />);
  fireEvent.click(screen.getByText('440 more'));
  expect(rows()).toHaveLength(200);
  fireEvent.click(screen.getByText('Show 200 more'));
  expect(rows()).toHaveLength(400);
  fireEvent.click(screen.getByText('Show 50 more'));
  expect(rows()).toHaveLength(450);
  expect(screen.queryByText(/more$/)).toBeNull();
});

it('marks a group as collapsed only while it shows no row', () => {
  render(<Groups />);
  const state = () => [
    document.querySelector('[aria-expanded]')?.getAttribute('aria-expanded'),
    rows().length,
  ];
  expect(state()).toEqual(['true', 10]);
  fireEvent.click(screen.getByText('450 sessions'));
  expect(state()).toEqual(['false', 0]);
  expect(screen.queryByText(/more$/)).toBeNull();
  fireEvent.click(screen.getByText('450 sessions'));
  expect(state()).toEqual(['true', 200]);
});

it('draws the selected session even if it is on a later page of its group', () => {
  render(<Groups chosen="s-430" />);
  expect(rows().slice(199)).toEqual(['s-199', 's-430']);
});

it('pages a collapsed group in which hundreds of clients are late', () => {
  render(<Groups late={300} />);
  expect(rows()).toHaveLength(200);
  fireEvent.click(screen.getByText('Show 100 more'));
  expect(rows()).toHaveLength(300);
  expect(screen.getByText('150 more')).toBeDefined();
});
