// @module-tag ci
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SampledNode } from '@vivarium/applications';
import { ZooKeeper } from '@vivarium/client';
import { type AuditPage, type HealthView, PASTED_CHARS_MAX } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { runDoctor } from '../../../cli/src/index.ts';
import type { CollectorDeps } from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { dirs, envi, hash } from '../../src/health/facts/commands.ts';
import type { ListReader } from '../../src/source/four-letter/ask-members.ts';
import { startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { Kafka } from '../features/applications/kafka-cluster.ts';
import { PageClient } from '../page-client.ts';
import { member } from './rule-bench.ts';

const ID = 'large-znode /config data';
const SLOWLY = { timeout: 60_000, interval: 200 };
let dashboard: TestDashboard;
let client: ZooKeeper;
let page: PageClient;

beforeAll(async () => {
  dashboard = await startTestDashboard({ isTheirs: true });
  client = new ZooKeeper(dashboard.member);
  await client.connect();
  await client.create('/config', new Uint8Array(900_000));
  page = await PageClient.enter(dashboard.serving);
});
afterAll(async () => {
  await page?.close();
  await client?.close();
  await dashboard?.close();
});

it('reports findings to the stream, the report and Prometheus, and mutes them for all', async () => {
  await vi.waitFor(async () => {
    const { verdict, findings } = (await page.get('/api/health')).json<HealthView>();
    expect([verdict.state, verdict.pending, findings.map(({ id }) => id)]).toEqual([
      'soon',
      0,
      [ID, 'open-acls /'],
    ]);
  }, SLOWLY);
  await page.change((each) => each.kind === 'health' && each.health.verdict.state === 'soon');
  const { unchecked } = (await page.post('/api/health/check', {})).json<HealthView>();
  expect(unchecked.find(({ rule }) => rule === 'slow-disk')?.setting).toBe(
    '4lw.commands.whitelist=srvr, mntr, conf, envi, ruok, isro, cons, dump, wchs, dirs, hash',
  );
  const report = await page.get('/api/health/report?format=markdown&language=zh');
  expect(report.text).toContain('## 警告: znode /config 的数据达到 879 KiB (large-znode)');
  expect((await page.get('/metrics')).text).toMatch(/^vivarium_findings\{.*level="soon".*\} 1$/m);

  const mute = (id: string, reason: string) =>
    page.post('/api/health/mute', { id, reason, forMs: 3_600_000 });
  expect([(await mute('other', 'known')).status, (await mute(ID, ' ')).status]).toEqual([404, 400]);
  expect((await mute(ID, 'known')).json()).toMatchObject({
    verdict: { state: 'healthy', muted: 1 },
    findings: [{ mute: { reason: 'known' } }, { mute: null }],
  });
  expect(existsSync(join(dashboard.dataDir, 'ensembles', 'test', 'mutes.json'))).toBe(true);
  expect((await page.post('/api/health/unmute', { id: ID })).json()).toMatchObject({
    verdict: { state: 'soon' },
  });
  expect((await page.get('/api/audit?kind=control')).json<AuditPage>().records).toMatchObject([
    { op: 'unmute' },
    { op: 'mute', reason: 'known' },
  ]);
});

it('explains pasted lines up to a limit, and does not add them to the findings', async () => {
  const explain = (text: string) => page.post('/api/health/explain', { text });
  const text = 'java.io.IOException: CRC check failed\n'.padEnd(PASTED_CHARS_MAX, '日');
  expect((await explain(text)).json()).toMatchObject({ causes: [{ rule: 'cannot-load' }] });
  expect((await explain(`${text}x`)).status).toBe(400);
  expect((await page.get('/api/health')).text).not.toContain('CRC');
});

it('runs the doctor without a write and without leaving a folder', async () => {
  // Other tests run a doctor at the same time, so this one gets a temporary folder of its own.
  const temporary = mkdtempSync(join(tmpdir(), 'doctor-test-'));
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(temporary, { recursive: true });
  });
  const root = await client.exists('/');
  const report = await runDoctor({
    connect: dashboard.member,
    adminPort: 0,
    forMs: 1_000,
    overtimeMs: 120_000,
  });
  expect(report).toMatchObject({
    state: 'soon',
    findings: [
      { rule: 'large-znode', subject: '/config' },
      { rule: 'open-acls', level: 'advice', subject: '/' },
    ],
  });
  expect(report.passed).toContainEqual(expect.objectContaining({ rule: 'no-leader' }));
  expect(readdirSync(temporary)).toEqual([]);
  expect(await client.exists('/')).toEqual(root);
});

it('mutes chosen units of a finding, and names them while others are still broken', async () => {
  const kafka = new Kafka(3);
  for (const topic of [0, 1, 2]) kafka.state(topic, -1, []);
  // Partitions whose znodes are old are reported at once.
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 60_000);
  onTestFinished(() => clock.mockRestore());
  for (const path of kafka.tree.paths.slice(1)) {
    const { data, session } = (await kafka.tree.node(path)) as SampledNode;
    await client.create(path, data, { mode: session === null ? 'persistent' : 'ephemeral' });
  }
  clock.mockRestore();
  const id = 'application-unit-down /kafka kafka';
  const outageIn = (answer: { json<T>(): T }) =>
    answer.json<HealthView>().findings.find((each) => each.id === id);
  await expect.poll(async () => outageIn(await page.get('/api/health'))?.units?.length, SLOWLY).toBe(3);

  const mute = (reason: string, units?: string[]) =>
    page.post('/api/health/mute', { id, units, reason, forMs: 3_600_000 });
  expect([(await mute('typo', ['t9 0'])).status, (await mute('none', [])).status]).toEqual([404, 400]);
  expect(outageIn(await mute('retired', ['t1 0']))).toMatchObject({
    mute: null,
    units: ['t0 0', 't2 0'],
    partialMutes: [{ count: 1, units: ['t1 0'], mute: { reason: 'retired' } }],
  });
  const muted = outageIn(await mute('the rest'));
  expect([muted?.mute?.reason, muted?.partialMutes]).toEqual(['the rest', undefined]);
  expect(outageIn(await page.post('/api/health/unmute', { id }))).toMatchObject({ mute: null, value: 3 });
}, 120_000);

it('reads the answers of Apache to dirs, envi and hash', async () => {
  const answers: Record<string, string> = {
    dirs: 'datadir_size: 457\nlogdir_size: 67108880\n',
    envi: 'Environment:\nos.memory.max=247MB\n',
    hash: '200000580: 62298717102\n',
  };
  const askAll = async ({ word, text }: ListReader<unknown>) => ({
    replies: [{ member: 1, list: text(answers[word] ?? ''), atMs: 1 }],
    blind: [],
  });
  const source = {
    sessions: { fourLetter: { askAll } },
    status: { viewModel: { view: () => ({ members: [member(1)] }) } },
  };
  const store = new FactStore([dirs, envi, hash], { source } as unknown as CollectorDeps, Date.now);
  await store.readDue('hurried');
  expect(store.latest(dirs).value?.[0]?.value).toEqual({ dataBytes: 457, logBytes: 67_108_880 });
  expect(store.latest(envi).value?.[0]?.value.get('os.memory.max')).toBe('247MB');
  expect(store.latest(hash).value?.[0]?.value).toEqual(new Map([['200000580', '62298717102']]));
});
