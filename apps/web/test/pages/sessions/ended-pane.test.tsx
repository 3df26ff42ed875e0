// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import type { EndedSession } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { Summary } from '../../../src/pages/sessions/summary.tsx';
import type { ProductSessionRole } from '../../../src/shared/applications/session-roles.ts';
import { PageBench, settle } from '../../page-bench.tsx';

async function paneText(sinceMs = 0): Promise<string> {
  const ended: EndedSession = {
    alias: 's-00000001',
    id: null,
    atMs: Date.now(),
    how: 'unknown',
    client: { role: 'member', name: 'n1', certainty: 'certain' },
    paths: ['/svc/a/n1'],
    ephemeralCount: 1,
  };
  const list = {
    counts: { all: 1, withAddress: 1 },
    holders: [],
    hosts: [],
    ended: { sinceMs, sessions: [ended] },
  } as unknown as Parameters<typeof Summary>[0]['list'];
  const namesake: ProductSessionRole = { text: 'member n1', role: 'member', impact: '' };
  const roles = new Map([['s-00000002', namesake]]);
  await new PageBench().show(
    <Summary {...{ list, roles }} onChoose={() => {}} onSearch={() => {}} />,
    'sessions',
  );
  await settle();
  return screen.getByRole('region', { name: 'Sessions ended today' }).textContent;
}

it('does not take a member of another group for the return of a client with the same name', async () => {
  const text = await paneText();
  expect(text).toContain('member n1');
  expect(text).not.toContain('reconnected');
});

it('gives the count as a lower bound, because only known owners of ephemeral znodes are listed', async () => {
  expect(await paneText()).toContain('at least 1 session');
});

it('gives the count as a lower bound if the list began today', async () => {
  expect(await paneText(Date.now())).toMatch(/at least 1 since \d/);
});
