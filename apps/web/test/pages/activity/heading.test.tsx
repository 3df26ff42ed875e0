// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react';
import type { EnsembleView } from '@vivarium/contract';
import { afterEach, expect, it } from 'vitest';
import { Heading } from '../../../src/pages/activity/heading.tsx';
import { live } from '../../../src/shared/stores/live.ts';

const before = live.get();

afterEach(() => {
  cleanup();
  live.set(before);
});

it('replaces the heading of Activity while the quorum is lost', () => {
  const verdict = { kind: 'noQuorum', answering: 1, voters: 3, needed: 2 };
  live.set({ ...before, ensemble: { members: [], standing: { verdict } } as unknown as EnsembleView });
  render(<Heading page={undefined} isLive isFiltered={false} />);
  expect(screen.getByRole('heading').dataset.kind).toBe('noQuorum');
});
