// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { ResolvedPane } from '../../src/pages/health/resolved-pane.tsx';

afterEach(cleanup);

it('does not give the time for which a finding was listed as the length of its problem', () => {
  const endedMs = Date.now() + 60_000;
  const text = { en: 'zk3 is not responding', zh: 'zk3 无响应' };
  const problem = { id: 'a', rule: 'member-down', level: 'soon', text, endedMs } as const;
  render(<ResolvedPane fromMs={0} problems={[{ ...problem, sinceMs: endedMs - 10_000 }]} />);
  expect(screen.getByRole('rowheader').textContent).toBe(text.en);
  expect(screen.getAllByRole('cell').map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/\d:\d\d/),
  ]);
});
