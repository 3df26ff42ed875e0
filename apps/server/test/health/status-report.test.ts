import { EMPTY_VIEW, type EnsembleView, type EventBody, foldEvent } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { statusReportOf } from '../../src/health/report/status-report.ts';

const COUNTS = { zxid: 1, received: 0, sent: 0, connections: 1, outstanding: 0, nodeCount: 5 };
const STATUS = { ...COUNTS, version: '3.4.14', latencyMs: { min: 0, avg: 0, max: 0 } };

const fold = (view: EnsembleView, member: number, body: EventBody): EnsembleView =>
  foldEvent(view, { seq: 0, atMs: 0, wallMs: 0, member, ...body });

it.each([
  ['leader', 'partial'],
  ['standalone', 'serving'],
] as const)('reports a %s server without a list of members as %s', (mode, state) => {
  const view = fold(EMPTY_VIEW, 1, { type: 'statusPolled', status: { ...STATUS, mode } });
  expect(statusReportOf(view).state).toBe(state);
});
