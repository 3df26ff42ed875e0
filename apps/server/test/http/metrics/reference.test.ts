import { EMPTY_VIEW, foldEvent } from '@vivarium/timeline';
import Fastify from 'fastify';
import { expect, it } from 'vitest';
import {
  configFamily,
  dashboardFamilies,
  type MetricsDeps,
  processFamilies,
} from '../../../src/http/metrics/own-families.ts';
import type { Family } from '../../../src/http/metrics/prometheus.ts';
import { RequestMeter } from '../../../src/http/metrics/request-meter.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';

const INTRO = `# Prometheus metrics

To read the metrics, [sign in](http-api.md#a-session-for-a-program) and request \`GET /metrics\`:

\`\`\`console
curl -s -b cookies http://127.0.0.1:8080/metrics
\`\`\`

A team server can also serve them on an [unauthenticated port](../guide/monitoring.md#monitor-the-server), with an \`ensemble\` label. Base your alerts on
\`vivarium_healthy\`, \`vivarium_quorum\` and \`vivarium_finding\`, or use the [included rules](../guide/prometheus.md#choose-one-alert-path).

- Unknown values are omitted rather than reported as 0.
- Metrics ending in \`_total\` are counters, and the others are gauges. A member's counters reset when the member restarts or its statistics are reset, and some also after an election. The other counters reset when the dashboard starts.
- A member's counters come from its last status poll, so use a range of at least two minutes with \`rate()\`. For an average, divide two rates, such as that of
  \`vivarium_member_fsync_seconds_total\` by that of \`vivarium_member_fsyncs_total\`.
- Without \`mntr\` or the AdminServer, only a member's packets, writes, connections, znodes, latency and response time are known. Counts and times of requests, fsyncs and snapshots need ZooKeeper 3.6 or later.
- Metrics ending in \`_ms\` are in milliseconds. Prometheus accepts them, but \`promtool check metrics\` flags that unit and exits with code 3.
- Select a member by the \`name\` label, because the \`member\` label can change. \`member\` starts as the position in the connect string, and
  becomes the server ID when Vivarium discovers more members, follows a dynamic configuration, or starts the [probe or the tap](../guide/tap.md).
`;

/** What the manual adds to a metric's own description. */
const NOTES: Readonly<Record<string, string>> = {
  vivarium_healthy:
    'It is 0 while there is an unmuted critical finding or warning, including when no member responds.',
  vivarium_quorum: 'It is also 0 if the servers do not form one ensemble.',
  vivarium_finding:
    'While `vivarium_ensemble_observed` is 0, the `no-leader` finding has the label `rule="not-observed"`.',
  vivarium_member_up: 'It is known to be down only if `vivarium_member_observed` is 1.',
  vivarium_ensemble_startup:
    'The states are `starting`, `running` and `failed`. Only a running ensemble has other metrics.',
  vivarium_event_loop_delay_seconds:
    'A high value means that the [server is overloaded](../guide/monitoring.md#size-the-server).',
  vivarium_member_writes_total:
    'It resets at each election. It is absent for a follower until the next write, and for ClickHouse Keeper.',
  vivarium_member_largest_znode_bytes: 'It needs the [tap](../guide/tap.md), and only the leader has it.',
  vivarium_member_busiest_host_connections: 'Only embedded members have it.',
  vivarium_member_max_host_connections: 'Only embedded members have it.',
  vivarium_write_downtime_seconds_total:
    'An outage that was not measured adds its shortest possible length, and time in which the ensemble was not observed adds nothing.',
  vivarium_expired_sessions_total:
    'It needs the `mntr` metrics of ZooKeeper 3.6 or later, or the tap. An expiration is added about 30 s after it is recorded. Without the tap, it is a lower bound. It can miss expirations around a change of leader, and those that coincide with the end of a session that Vivarium lost or that another Vivarium process had opened.',
  vivarium_last_failover_timestamp_seconds:
    'It survives a restart of Vivarium, and is absent if none is recorded. An election that Vivarium did not see has its latest possible time.',
  vivarium_config_ok: 'It is served only on the unauthenticated port.',
};

const INTERNAL = /^vivarium_(heap_used_bytes|pages|stream_changes|http_\w+)$/;

/** Returns every metric with at least one sample, so that its labels are known. */
async function getAllFamilies(): Promise<Family[]> {
  const requests = new RequestMeter();
  const app = Fastify();
  requests.watch(app);
  await app.inject('/');
  await app.close();
  const viewModel = new EnsembleViewModel({ label: 'x', embedded: false, pollIntervalMs: 1_000 }, 0);
  const counts = { received: 0, sent: 0, connections: 0, outstanding: 0, nodeCount: 0 };
  const latencyMs = { min: 0, avg: 0, max: 0 };
  const status = { version: '3.9.6', mode: 'leader', zxid: 1, latencyMs, ...counts } as const;
  viewModel.update(
    foldEvent(EMPTY_VIEW, { seq: 1, atMs: 1, wallMs: 1, member: 1, type: 'statusPolled', status }),
  );
  const cause = { id: 'cause', rule: 'a', level: 'now', subject: { name: 'zk1' }, mute: null };
  const findings = [cause, { ...cause, id: 'symptom', symptomOf: cause.id }];
  const deps = {
    viewModel,
    requests,
    health: { list: () => ({ verdict: {}, findings, passed: [], unchecked: [] }) },
    backups: { lastVerifiedAtMs: 0, health: { transactions: { copiedAtMs: 0 } } },
    eventLoopDelay: { maxMs: 0 },
    hub: { size: 0, seq: 0 },
    jobs: { list: () => [{ state: 'done' }] },
    series: { supplemental: () => ({}), incidents: () => ({}) },
    tapLag: () => null,
  } as unknown as MetricsDeps;
  return [...processFamilies(deps.eventLoopDelay), configFamily(true), ...dashboardFamilies(deps)];
}

function formatTable(families: readonly Family[]): string {
  const rows = families.map(({ name, text, samples }) => {
    const labels = Object.keys(samples[0]?.labels ?? {});
    const selector = labels.length === 0 ? name : `${name}{${labels}}`;
    return `| \`${selector}\` | ${`${text} ${NOTES[name] ?? ''}`.trim()} |\n`;
  });
  return `| Metric | Value |\n|---|---|\n${rows.sort().join('')}`;
}

it('lists every metric in docs/reference/metrics.md; renew it with --update', async () => {
  const families = await getAllFamilies();
  expect(families.filter(({ samples }) => samples.length === 0)).toEqual([]);
  expect(families.filter(({ name, type }) => name.endsWith('_total') !== (type === 'counter'))).toEqual([]);
  expect(families.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(NOTES)));
  const page = [
    INTRO,
    '## Stable metrics\n',
    formatTable(families.filter(({ name }) => !INTERNAL.test(name))),
    '## Internal metrics\n\nThese may [change in any release](stability.md).\n',
    formatTable(families.filter(({ name }) => INTERNAL.test(name))),
  ];
  await expect(page.join('\n')).toMatchFileSnapshot('../../../../../docs/reference/metrics.md');
});
