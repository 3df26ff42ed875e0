// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react';
import type { EnsembleView, SessionPage } from '@vivarium/contract';
import { afterEach, expect, it } from 'vitest';
import { SessionsHeading } from '../../../src/pages/sessions/sessions-heading.tsx';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';

afterEach(cleanup);

function headingOf(clients: number, blind: readonly object[], inDanger = {}): string | null {
  const ensemble = { standing: { verdict: { kind: 'standalone' } } } as EnsembleView;
  streamStore.set({ ...streamStore.get(), ensemble });
  const counts = { all: clients + 1, own: 1, late: 0, withExpiry: clients, hosts: 1, ...inDanger };
  const list = { hasSource: true, timeoutsCount: true, counts, blind, sources: [] } as unknown as SessionPage;
  render(<SessionsHeading list={list} />);
  return screen.getByRole('heading').textContent;
}

it.each([
  [0, '1 session from 1 host'],
  [2, '3 sessions from 1 host'],
])(
  'counts the sessions of %i clients and its own if all members have listed their sessions',
  (clients, heading) => {
    expect(headingOf(clients, [])).toBe(heading);
  },
);

it.each([
  [0, 'At least 1 session from 1 host'],
  [2, 'At least 3 sessions from 1 host'],
])('does not take %i listed clients for all if a member has refused to list its own', (clients, heading) => {
  expect(headingOf(clients, [{ member: 2, word: 'cons' }])).toBe(heading);
});

it.each([
  [{ late: 1, disconnected: 1 }, [], '1 session with ephemeral znodes has lost its connection.'],
  [
    { late: 3, disconnected: 2 },
    [],
    '2 sessions with ephemeral znodes have lost their connections. 1 session is about to expire.',
  ],
  [{ late: 1 }, [{ member: 2, word: 'cons' }], 'At least 6 sessions from 1 host'],
])('says nothing about the other sessions, given %j and the gaps %j', (inDanger, blind, heading) => {
  expect(headingOf(5, blind, inDanger)).toBe(heading);
});

it.each([
  [{}, [], true],
  [{ late: 1 }, [{ member: 2, word: 'cons' }], true],
  [{ late: 1 }, [], false],
])(
  'mentions its own sessions only beside a total, given %j and the gaps %j',
  (inDanger, blind, isMentioned) => {
    headingOf(5, blind, inDanger);
    expect(screen.queryByText(/Includes 1 of Vivarium’s own/) !== null).toBe(isMentioned);
  },
);
