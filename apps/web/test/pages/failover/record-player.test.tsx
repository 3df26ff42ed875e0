// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { RecordPlayer } from '../../../src/pages/failover/record-player.tsx';
import { keyMarks } from '../../../src/shared/failover/key-marks.ts';
import type { FailoverSearch } from '../../../src/shared/url/page-search.ts';
import { view } from './failovers.ts';

afterEach(cleanup);

/** Renders the player and returns the URL search parameters that it last set. */
function renderPlayer(search: FailoverSearch): { readonly search: FailoverSearch } {
  const asked = { search };
  render(
    <QueryClientProvider client={new QueryClient()}>
      <RecordPlayer
        view={view}
        search={search}
        onGo={(next) => {
          asked.search = next;
        }}
        others={[]}
      />
    </QueryClientProvider>,
  );
  return asked;
}

it.each([52.46, 52.44, 52.5, -3.46, 0.04])(
  'shows the same time after a reload when the position is %d ms',
  (tMs) => {
    const asked = renderPlayer({});
    fireEvent.change(screen.getByRole('slider'), { target: { value: String(tMs) } });
    const before = screen.getByTestId('playhead').textContent;
    cleanup();
    renderPlayer(asked.search);
    expect(screen.getByTestId('playhead').textContent).toBe(before);
  },
);

it('takes one step for each key, also while the URL still has an earlier event', () => {
  const asked = renderPlayer({});
  const marks = ['ArrowRight', 'ArrowRight', 'ArrowLeft'].map((key) => {
    fireEvent.keyDown(document.body, { key });
    return asked.search.mark;
  });
  const [first, second] = keyMarks(view).map(({ n }) => String(n));
  expect(marks).toEqual([first, second, first]);
});
