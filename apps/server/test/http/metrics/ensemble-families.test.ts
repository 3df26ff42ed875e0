import { EMPTY_VIEW, type EnsembleView, type FailoverRecord, foldEvent } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { ensembleFamilies } from '../../../src/http/metrics/ensemble-families.ts';
import { prometheusText } from '../../../src/http/metrics/prometheus.ts';
import { seriesFamilies } from '../../../src/http/metrics/series-families.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';

const STATUS = {
  version: '3.9.6-x',
  mode: 'leader',
  zxid: 0x100000002,
  latencyMs: { min: 0, avg: 0.5, max: 3 },
  received: 5,
  sent: 5,
  connections: 4,
  outstanding: 0,
  nodeCount: 9,
} as const;

function metricsOf(view: EnsembleView): string {
  const viewModel = new EnsembleViewModel({ label: 'x', embedded: false, pollIntervalMs: 1_000 }, 0);
  viewModel.update(view);
  return prometheusText(ensembleFamilies(viewModel.view(), viewModel.elections));
}

const stamp = (seq: number) => ({ seq, atMs: seq, wallMs: seq, member: 1 });

it('metrics have no samples for an ensemble that has not answered yet', () => {
  const text = metricsOf(EMPTY_VIEW);
  expect(text).not.toContain('vivarium_quorum');
  expect(text).not.toContain('vivarium_writes_blocked');
});

it.each([
  ['3.9.6-a355171b081b5b60749db8f19cca1528b0df936f, built on 2026-09-03 19:29 UTC', '3.9.6'],
  ['3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on 03/06/2019 16:18 GMT', '3.4.14'],
  ['3.10.0-vivarium-0.6.0, built on 2026-01-01 00:00 UTC', 'Vivarium 0.6.0'],
])('metrics export the version %s without its build details', (version, label) => {
  const polled = foldEvent(EMPTY_VIEW, { ...stamp(1), type: 'statusPolled', status: { ...STATUS, version } });
  expect(metricsOf(polled)).toContain(
    `vivarium_member_version_info{member="1",name="member 1",version="${label}"} 1\n`,
  );
});

it('metrics omit the last values of a member that no longer answers', () => {
  const polled = foldEvent(EMPTY_VIEW, { ...stamp(1), type: 'statusPolled', status: STATUS });
  expect(metricsOf(polled)).toContain('vivarium_member_connections{member="1",name="member 1"} 4\n');
  expect(metricsOf(polled)).toContain('vivarium_member_leader{member="1",name="member 1"} 1\n');
  const lost = foldEvent(polled, {
    ...stamp(2),
    type: 'statusUnavailable',
    kind: 'refused',
    reason: { code: 'quoted', text: 'nothing listens at a:1' },
  });
  const samples = metricsOf(lost)
    .split('\n')
    .filter((line) => line.startsWith('vivarium_member_'));
  expect(samples).toEqual([
    'vivarium_member_up{member="1",name="member 1"} 0',
    'vivarium_member_observed{member="1",name="member 1"} 1',
  ]);
});

it('metrics count each election of this run once, and no record in which nobody was elected', () => {
  const viewModel = new EnsembleViewModel({ label: 'x', embedded: false, pollIntervalMs: 1_000 }, 0);
  const countAfter = (facts: Partial<FailoverRecord>): number => {
    const record = { state: 'ended', fromLeader: 1, toLeader: 1, toEpoch: null, ...facts } as FailoverRecord;
    viewModel.update({ ...EMPTY_VIEW, failovers: [record] });
    return viewModel.elections;
  };
  expect(countAfter({ id: 7, toEpoch: 2, isKept: true })).toBe(0);
  expect(countAfter({ id: 8, toLeader: null, state: 'running' })).toBe(0);
  expect(countAfter({ id: 8 })).toBe(0);
  expect(countAfter({ id: 8, toEpoch: 3, toLeader: null })).toBe(1);
  expect(countAfter({ id: 8, toEpoch: 3, toLeader: 2 })).toBe(1);
  expect(countAfter({ id: 9, toEpoch: 4 })).toBe(2);
});

it("metrics have a member's counters in base units, and none once it stops responding", () => {
  const figures = { atMs: 1, fsyncs: { count: 4, sumMs: 250 }, watches: 0 };
  const polled = foldEvent(EMPTY_VIEW, { ...stamp(1), type: 'statusPolled', status: { ...STATUS, figures } });
  const samplesOf = (view: EnsembleView) =>
    prometheusText(seriesFamilies(view, () => ({ dataBytes: 7 })))
      .split('\n')
      .filter((line) => line.startsWith('vivarium'))
      .map((line) => line.replace(/^vivarium_member_|\{.*\}/g, ''));
  expect(samplesOf(polled)).toEqual([
    'received_packets_total 5',
    'sent_packets_total 5',
    'writes_total 2',
    'fsyncs_total 4',
    'fsync_seconds_total 0.25',
    'data_bytes 7',
    'watches 0',
  ]);
  expect(samplesOf({ ...polled, epoch: 2 }).join()).not.toContain('writes_total');
  const reason = { code: 'connectionRefused' } as never;
  const down = foldEvent(polled, {
    ...stamp(2),
    type: 'statusUnavailable',
    kind: 'unreachable',
    reason,
  } as never);
  expect(samplesOf(down)).toEqual([]);
});
