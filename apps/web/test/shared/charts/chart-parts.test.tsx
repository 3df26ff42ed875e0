// @vitest-environment happy-dom
import { render } from '@testing-library/react';
import type { SeriesPage, StateSpan } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { withoutStartup } from '../../../src/shared/charts/marks.ts';
import { Sparkline } from '../../../src/shared/charts/sparkline.tsx';
import { summary } from '../../pages/failover/failovers.ts';

it.each([
  [[], false],
  [[null, 3, null], false],
  [[2, 3], true],
])('draws a sparkline of %j: %s', (values, isDrawn) => {
  const { container } = render(<Sparkline values={values} />);
  expect(container.querySelector('path[d^=M]') !== null).toBe(isDrawn);
});

const span = (state: StateSpan['state'], fromMs: number, toMs: number) =>
  ({ state, fromMs, toMs }) as StateSpan;

it.each<[string, StateSpan[], number[], number[]]>([
  ['starts', [span('down', 1_000, 2_000), span('serving', 2_000, 30_000)], [0], []],
  [
    'fails later',
    [span('down', 1_000, 2_000), span('serving', 2_000, 25_000), span('down', 25_000, 30_000)],
    [0, 2],
    [2],
  ],
  [
    'fails at once',
    [span('down', 1_000, 2_000), span('serving', 2_000, 5_000), span('down', 5_000, 9_000)],
    [0],
    [0],
  ],
  ['starts late', [span('down', 1_000, 15_000), span('serving', 15_000, 30_000)], [0, 1], [0, 1]],
  ['never starts', [span('down', 1_000, 30_000)], [0, 1, 2], [0, 1, 2]],
])('marks only the outages of a member that %s', (_, states, silent, marked) => {
  const members = [{ id: 1, name: 'zk-1', silent, states, averages: {}, peaks: {} }];
  const page: SeriesPage = { fromMs: 0, stepMs: 10_000, count: 3, sinceMs: 0, members };
  const cause = { ...summary.cause, kind: 'started' } as const;
  const startup = { ...summary, cause, startedAtMs: 1_000, endedAtMs: 2_000 };
  expect(withoutStartup(page, [startup]).members[0]?.silent).toEqual(marked);
  expect(withoutStartup(page, [summary])).toBe(page);
});
