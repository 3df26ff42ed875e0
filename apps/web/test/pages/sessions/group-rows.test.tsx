// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { GroupRows, type GroupRowsProps } from '../../../src/pages/sessions/group-rows.tsx';
import { sessionView } from './session-view.ts';

const sessions = Array.from({ length: 450 }, (_, at) => sessionView({ alias: `s-${at}` }));
const rows = () => screen.getAllByTestId(/^s-/).map((row) => row.dataset.testid);

afterEach(cleanup);

function draw(props: Partial<GroupRowsProps>): void {
  render(
    <table>
      <GroupRows
        group={{ key: 'others', title: { of: 'others' }, sessions, count: 450, late: 0, heardSinceMs: null }}
        shown={10}
        readAtMs={5_000}
        isOpen
        chosen={null}
        onToggle={() => undefined}
        onNeed={() => undefined}
        row={({ alias }) => <tr key={alias} data-testid={alias} />}
        {...props}
      />
    </table>,
  );
}

it('draws an expanded group of sessions 200 rows at a time', () => {
  draw({});
  expect(rows()).toHaveLength(200);
  fireEvent.click(screen.getByText('Show 200 more'));
  expect(rows()).toHaveLength(400);
  fireEvent.click(screen.getByText('Show 50 more'));
  expect(rows()).toHaveLength(450);
  expect(screen.queryByText(/more$/)).toBeNull();
});

it('draws the selected session even if it is on a later page of its group', () => {
  draw({ chosen: 's-430' });
  expect(rows().slice(199)).toEqual(['s-199', 's-430']);
});

it('pages a collapsed group in which hundreds of clients are late', () => {
  draw({ isOpen: false, shown: 300 });
  expect(rows()).toHaveLength(200);
  fireEvent.click(screen.getByText('Show 100 more'));
  expect(rows()).toHaveLength(300);
  expect(screen.getByText('150 more')).toBeDefined();
});
