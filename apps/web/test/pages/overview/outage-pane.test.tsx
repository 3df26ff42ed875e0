// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import type { VerdictView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { OutagePane } from '../../../src/pages/overview/attention/outage-pane.tsx';
import { PageBench } from '../../page-bench.tsx';
import { lost } from '../ensemble/members.ts';

const verdict = {
  kind: 'noQuorum',
  answering: 1,
  voters: 3,
  needed: 2,
  silent: [2, 3].map((id) => ({ id, name: `zk-${id}` })),
} as Extract<VerdictView, { kind: 'noQuorum' }>;

it.each([
  ['warns', 'connected', false],
  ['does not warn', 'embedded', true],
])('%s of lost files when it advises starting members of the %s ensemble', async (_, __, embedded) => {
  const ensemble = { ...lost(), embedded };
  await new PageBench().show(<OutagePane ensemble={ensemble} verdict={verdict} />, 'ensemble');
  expect(screen.getByText('Start zk-2 or zk-3')).toBeDefined();
  expect(screen.queryAllByText(/lost its files/)).toHaveLength(embedded ? 0 : 1);
});
