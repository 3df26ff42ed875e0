// @module-tag ci
import { mkdtemp, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { AuditCheck, GuardView, JobView, UndoView, UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Dashboard, startDashboard } from '../../src/main/start-dashboard.ts';
import { serveTeam } from '../../src/main/team/serve-team.ts';
import { Asker } from '../asker.ts';
import { startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { PageClient } from '../page-client.ts';
import type { Sent } from '../send.ts';
import { closedPort } from '../source/connection/secure-member.ts';

const OWN = 'ensembles/shop';

/** Cuts a file in half, but never just after a line feed. */
async function cutInsideLine(path: string): Promise<void> {
  const bytes = await readFile(path);
  const half = Math.floor(bytes.length / 2);
  await truncate(path, bytes[half - 1] === 0x0a ? half + 1 : half);
}

function refusalOf(sent: Sent): [number, string] {
  return [sent.status, sent.json<{ code: string }>().code];
}

describe('vivarium up on a folder with damaged files', () => {
  let member: TestDashboard;
  let dataDir: string;
  let dashboard: Dashboard;
  let page: PageClient;
  let asker: Asker;
  let printed: string[];
  let exported: JobView;
  let copied: JobView;
  let upload: string;
  /** For each damaged file, a part of what its notice says was lost. */
  let damaged: Record<string, string>;

  async function start(): Promise<void> {
    printed = [];
    const print = (line: string): void => void printed.push(line);
    dashboard = await startDashboard({
      port: 0,
      dataDir,
      connect: member.member,
      name: 'shop',
      adminPort: 0,
      print,
    });
    page = await PageClient.enter(dashboard);
    asker = Asker.of(page.base, page.headers);
  }

  async function stop(): Promise<void> {
    await page.close();
    await dashboard.close();
  }

  beforeAll(async () => {
    member = await startTestDashboard();
    const client = new ZooKeeper(member.member);
    await client.connect();
    for (const path of ['/a', '/a/1', '/a/2', '/a/3', '/a/4', '/a/5']) await client.create(path, path);
    await client.close();
    dataDir = await mkdtemp(join(tmpdir(), 'vivarium-damaged-'));
    await start();
    await asker.post('/api/guard', { action: 'mode', mode: 'open' });
    await asker.post('/api/guard', { action: 'protect', prefixes: ['/kept'] });
    exported = await asker.run('/api/transfer/export', { path: '/a' });
    copied = await asker.run('/api/bulk/copy', { kind: 'copy', path: '/a', target: '/b' });
    const sizes = await asker.run('/api/bulk/sizes', { under: '/a' });
    const listed = await asker.run('/api/bulk/sizes', { under: '/' });
    const { text } = await asker.get(`/api/jobs/file?id=${exported.id}`);
    upload = (await asker.upload(text)).json<UploadResult>().upload;
    await stop();
    await writeFile(join(dataDir, 'added-ensembles.json'), '{"version":1,"entries":[]}');
    await writeFile(join(dataDir, OWN, 'alerts.json'), '{"version":1,"messages":[]}');
    const audit = (await readdir(dataDir)).find((name) => name.startsWith('audit-')) as string;
    damaged = {
      'added-ensembles.json': 'added in the dashboard are not shown',
      [audit]: 'failed its integrity check',
      [`${OWN}/guard.json`]: 'writes are locked',
      [`${OWN}/alerts.json`]: 'alerts are missing',
      [`${OWN}/jobs/${sizes.id}/job.json`]: 'job is not listed',
      [`${OWN}/jobs/${listed.id}/items.jsonl`]: 'of the job’s results are missing',
      [`${OWN}/jobs/${exported.id}/export.jsonl`]: 'cannot be downloaded',
      [`${OWN}/undo/${copied.id}.jsonl`]: 'undo is partial',
      [`${OWN}/uploads/${upload}.jsonl`]: 'cannot be imported',
    };
    for (const file of Object.keys(damaged)) await cutInsideLine(join(dataDir, file));
    await start();
  });
  afterAll(async () => {
    await stop();
    await member.close();
    await rm(dataDir, { recursive: true });
  });

  it('refuses the export and the import whose files were cut, and calls the undo partial', async () => {
    expect(refusalOf(await asker.get(`/api/jobs/file?id=${exported.id}`))).toEqual([409, 'FILE_DAMAGED']);
    expect(await asker.job(exported.id)).toMatchObject({ fileBytes: null, fault: { code: 'FILE_DAMAGED' } });
    const { writes, lost = 0 } = (await asker.get(`/api/undo?id=${copied.id}`)).json<UndoView>();
    expect([lost > 0, writes + lost]).toEqual([true, copied.undo?.writes]);
    expect(refusalOf(await asker.post('/api/transfer/import-plan', { upload }))).toEqual([
      409,
      'FILE_DAMAGED',
    ]);
  });

  it('says why writes are locked, and that the audit log has lost its end', async () => {
    expect((await asker.get('/api/guard')).json<GuardView>()).toMatchObject({
      mode: 'locked',
      isFileDamaged: true,
    });
    const check = (await asker.get('/api/audit/check')).json<AuditCheck>();
    expect(check).toMatchObject({ firstBrokenLine: check.lines + 1, isEndMissing: true });
  });

  it('names each file once, with what was lost, in the terminal, in the log and on the page', async () => {
    const expected = Object.entries(damaged)
      .sort()
      .map(([file, lost]) => expect.stringMatching(`${file} is .*${lost}`));
    const notices = (lines: string[]): string[] => lines.filter((line) => line.startsWith(dataDir)).sort();
    expect(notices(printed)).toEqual(expected);
    expect(printed.at(-1)).toContain('Vivarium is at');
    await vi.waitFor(async () => {
      const log = await readFile(join(dataDir, 'vivarium.log'), 'utf8');
      expect(notices(log.split('\n'))).toEqual(expected);
      expect(log).not.toMatch(/^\s+at /m);
    }, 60_000);
    expect(page.fileProblems.map(({ file }) => file).sort()).toEqual(Object.keys(damaged).sort());
  });

  it('refuses an export or an upload that is cut while it runs, and tells the open page', async () => {
    const { id } = await asker.run('/api/transfer/export', { path: '/a' });
    const { text } = await asker.get(`/api/jobs/file?id=${id}`);
    await cutInsideLine(join(dataDir, OWN, 'jobs', id, 'export.jsonl'));
    expect(refusalOf(await asker.get(`/api/jobs/file?id=${id}`))).toEqual([409, 'FILE_DAMAGED']);
    await page.until(() => page.fileProblems.some(({ file }) => file.includes(id)));
    const { upload } = (await asker.upload(text)).json<UploadResult>();
    const path = join(dataDir, OWN, 'uploads', `${upload}.jsonl`);
    await writeFile(path, (await readFile(path, 'utf8')).replace(/[^\n]*\n$/, ''));
    expect(refusalOf(await asker.post('/api/transfer/import-plan', { upload }))).toEqual([
      409,
      'FILE_DAMAGED',
    ]);
  });
});

describe('vivarium serve with damaged logins', () => {
  it('names the files and the fix at the start', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'vivarium-damaged-'));
    const file = join(folder, 'vivarium.yaml');
    const ensembles = `ensembles: [{ name: a, connect: "127.0.0.1:${await closedPort()}" }]`;
    await writeFile(
      file,
      `version: 1\nserver: { listen: "127.0.0.1:0", dataDir: "${folder}" }\n${ensembles}\n`,
    );
    await writeFile(join(folder, 'accounts.json'), '{"version":1,"entries":[{"na');
    await writeFile(join(folder, 'api-tokens.json'), '');
    const events: { event: string }[] = [];
    const team = await serveTeam({
      file,
      write: (line) => events.push(JSON.parse(line)),
      print: () => undefined,
    });
    await team.close();
    await rm(folder, { recursive: true });
    expect(events.filter(({ event }) => event === 'file-problem')).toMatchObject([
      { file: 'accounts.json', problem: 'damaged', text: expect.stringContaining('vivarium account add') },
      { file: 'api-tokens.json', problem: 'damaged', text: expect.stringContaining('vivarium token add') },
    ]);
  });
});
