import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { serve } from '../../browser/team-server.ts';
import {
  type Ensemble,
  fourLetterWord,
  freePort,
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  RawSession,
  run,
  startEnsemble,
} from '../../harness/index.ts';
import { expect } from '../../harness/page.ts';
import { type Prometheus, prometheusProgram, startPrometheus } from '../../harness/prometheus.ts';
import type { Suite } from '../report.ts';

const DASHBOARD = new URL('../../../apps/server/prometheus/grafana-dashboard.json', import.meta.url);
/** The metrics of 0.9.0 that promtool rejects for their unit. */
const RELEASED_IN_MS = /^vivarium_(member_latency_(avg|max)|canary_latency)_ms /;
const EXPIRING = 3;

/** Each member's metric, the keys of `mntr` that add up to it, and the factor between their units. */
const FROM_MNTR: readonly (readonly [string, readonly string[], number?])[] = [
  ['received_packets_total', ['packets_received']],
  ['sent_packets_total', ['packets_sent']],
  ['requests_total', ['cnt_readlatency', 'cnt_updatelatency']],
  ['request_seconds_total', ['sum_readlatency', 'sum_updatelatency'], 1_000],
  ['fsyncs_total', ['cnt_fsynctime']],
  ['fsync_seconds_total', ['sum_fsynctime'], 1_000],
  ['snapshots_total', ['cnt_snapshottime']],
  ['snapshot_seconds_total', ['sum_snapshottime'], 1_000],
  ['data_bytes', ['approximate_data_size']],
  ['ephemeral_znodes', ['ephemerals_count']],
  ['sessions', ['global_sessions']],
  ['watches', ['watch_count']],
  ['max_open_files', ['max_file_descriptor_count']],
  ['uptime_seconds', ['uptime'], 1_000],
];

/** Checks the metrics and the Grafana dashboard with Debian's Prometheus, through a failover of three Apache servers. */
export const prometheusMetricsSuite: Suite = {
  name: 'prometheus metrics',
  tag: 'release',
  async run(report) {
    await installApacheVersion(NEWEST_APACHE);
    const members = [NEWEST_KIND, NEWEST_KIND, NEWEST_KIND];
    const ensemble = await startEnsemble({ members });
    const metrics = `127.0.0.1:${await freePort()}`;
    const stop = await serve(await writeTeamFile(ensemble, metrics), {});
    const prometheus = await startPrometheus(metrics);
    const readValue = async (query: string) => (await prometheus.query(query))[0]?.value;
    const client = new ZooKeeper(ensemble.address, { sessionTimeoutMs: 20_000 });
    await client.create('/counter', '');
    await client.create('/owner', '', { mode: 'ephemeral' });
    const writer = setInterval(() => void client.setData('/counter', 'x').catch(() => undefined), 100);
    try {
      await report.check('expired sessions are counted, without those of Vivarium', async () => {
        await expect.poll(() => readValue('vivarium_expired_sessions_total')).toBe(0);
        for (let index = 0; index < EXPIRING; index += 1) await abandonSession(ensemble);
        await expect
          .poll(() => readValue('vivarium_expired_sessions_total'), { timeout: 150_000 })
          .toBe(EXPIRING);
      });
      await report.check('a failover adds its downtime and its time', async () => {
        expect(await readValue('vivarium_write_downtime_seconds_total')).toBe(0);
        expect(await readValue('vivarium_last_failover_timestamp_seconds')).toBeUndefined();
        const { server } = await ensemble.untilLed();
        const killedMs = Date.now();
        await server.kill();
        await ensemble.untilLed();
        const downSeconds = (Date.now() - killedMs) / 1_000;
        await expect.poll(() => readValue('vivarium_write_downtime_seconds_total')).toBeGreaterThan(0);
        const exported = await readValue('vivarium_write_downtime_seconds_total');
        report.note(`downtime: ${exported} s exported, ${downSeconds} s until srvr showed a leader`);
        expect(exported).toBeLessThan(downSeconds + 3);
        expect(await readValue('vivarium_last_failover_timestamp_seconds')).toBeCloseTo(killedMs / 1_000, -1);
        server.launch();
        await ensemble.untilServing();
      });
      await report.check("the members' series agree with mntr", () => compareWithMntr(ensemble, prometheus));
      await report.check('every query of the Grafana dashboard returns data', async () => {
        const queries = dashboardQueries();
        expect(queries.length).toBeGreaterThan(15);
        for (const query of queries) {
          const hasData = async () =>
            (await prometheus.query(query)).some(({ value }) => !Number.isNaN(value));
          await expect.poll(hasData, { message: query }).toBe(true);
        }
        const leader = (await ensemble.untilLed()).server.address;
        expect(await prometheus.query(queries[1] as string)).toEqual([
          { labels: { ensemble: 'prod', name: leader }, value: 1 },
        ]);
        report.note(`${queries.length} queries`);
      });
      await report.check('promtool has no complaint about a new name', async () => {
        const input = await (await fetch(`http://${metrics}/metrics`)).text();
        const { stdout, stderr } = await run(await prometheusProgram('promtool'), ['check', 'metrics'], {
          input,
        });
        const complaints = `${stdout}${stderr}`.split('\n').filter((line) => line !== '');
        expect(complaints.filter((line) => !RELEASED_IN_MS.test(line))).toEqual([]);
        expect(complaints).not.toEqual([]);
      });
    } finally {
      clearInterval(writer);
      prometheus.stop();
      await Promise.all([client.close(), stop()]);
      await ensemble.end();
    }
  },
};

async function writeTeamFile({ address }: Ensemble, metrics: string): Promise<string> {
  const file = join(freshDirectory('prometheus-metrics'), 'vivarium.yaml');
  writeFileSync(
    file,
    `version: 1
server: { listen: '127.0.0.1:${await freePort()}', metrics: { listen: '${metrics}' } }
ensembles: [{ name: prod, connect: '${address}', watch: { adminPort: 0 } }]
`,
  );
  return file;
}

async function abandonSession(ensemble: Ensemble): Promise<void> {
  const session = await RawSession.open(ensemble.member(1).server.port, 4_000);
  session.abandon();
}

/** Returns the dashboard's queries with the values that Grafana gives its variables by default. */
function dashboardQueries(): string[] {
  const { panels } = JSON.parse(readFileSync(DASHBOARD, 'utf8')) as {
    panels: { targets?: { expr: string }[] }[];
  };
  return panels
    .flatMap(({ targets = [] }) => targets)
    .map(({ expr }) => expr.replaceAll('$ensemble', '.*').replaceAll('$__rate_interval', '2m'));
}

/** The values keep changing, so each must lie between two readings of `mntr` that enclose Vivarium's poll. */
async function compareWithMntr(ensemble: Ensemble, prometheus: Prometheus): Promise<void> {
  for (const { server } of ensemble.members) {
    const select = (name: string) => prometheus.query(`vivarium_member_${name}{name="${server.address}"}`);
    const read = async () => {
      const text = await fourLetterWord(server.port, 'mntr');
      const zxid = /^Zxid: (\w+)/m.exec(await fourLetterWord(server.port, 'srvr'))?.[1];
      const of = (key: string) => Number(new RegExp(`^zk_${key}\\t(.*)`, 'm').exec(text)?.[1]);
      return { of, writes: Number(BigInt.asUintN(32, BigInt(zxid ?? 0))) };
    };
    const before = await read();
    await expect
      .poll(async () => (await select('fsyncs_total'))[0]?.value ?? 0)
      .toBeGreaterThan(before.of('cnt_fsynctime'));
    const names = [...FROM_MNTR.map(([name]) => name), 'writes_total', 'open_files'];
    const exported = new Map(
      await Promise.all(
        names.map(async (name) => [name, (await select(name))[0]?.value ?? Number.NaN] as const),
      ),
    );
    const after = await read();
    const expectBetween = (name: string, factor: number, ends: number[]): void => {
      const value = Math.round((exported.get(name) ?? Number.NaN) * factor);
      expect(value, name).toBeGreaterThanOrEqual(Math.min(...ends));
      expect(value, name).toBeLessThanOrEqual(Math.max(...ends));
    };
    for (const [name, keys, factor = 1] of FROM_MNTR) {
      const sums = [before, after].map(({ of }) => keys.reduce((sum, key) => sum + of(key), 0));
      expectBetween(name, factor, sums);
    }
    expectBetween('writes_total', 1, [before.writes, after.writes]);
    // Each poll opens a socket for a moment.
    const files = after.of('open_file_descriptor_count');
    expectBetween('open_files', 1, [files - 5, files + 5]);
  }
}
