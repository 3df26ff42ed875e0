// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { Fault, GuardView, SafeMode } from '@vivarium/contract';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { startDashboard } from '../../../src/main/start-dashboard.ts';
import { Asker } from '../../asker.ts';
import { auditText } from '../../audit-text.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const CANARY = '/vivarium/canary';

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

const choose = (mode: SafeMode) => asker.post('/api/guard', { action: 'mode', mode });
const unlock = () => asker.post('/api/guard', { action: 'unlock', name: 'test' });
const switchCanary = (enabled: boolean) => asker.post('/api/ensemble/canary', { enabled });

describe('canary', () => {
  beforeEach(async () => {
    await unlock();
    await choose('open');
    await asker.post('/api/guard', { action: 'protect', prefixes: [] });
    await switchCanary(false);
  });

  it('cannot be switched on in locked mode or below a protected prefix', async () => {
    await asker.post('/api/guard', { action: 'protect', prefixes: ['/vivarium'] });
    expect((await switchCanary(true)).json<Fault>().code).toBe('PROTECTED');
    await choose('locked');
    expect((await switchCanary(true)).json<Fault>().code).toBe('LOCKED');
    expect(await other.exists(CANARY)).toBeNull();
  });

  it('stops while the ensemble is locked, and continues when it is unlocked', async () => {
    expect((await switchCanary(true)).status).toBe(200);
    await expect.poll(() => other.exists(CANARY)).not.toBeNull();
    await choose('locked');
    await expect.poll(() => other.exists(CANARY)).toBeNull();
    await unlock();
    await expect.poll(() => other.exists(CANARY)).not.toBeNull();
  });

  it('has one audit record from its first write to its last', async () => {
    const recordsOf = async (): Promise<{ seq: number; who: string }[]> =>
      (await auditText(page.dataDir))
        .split('\n')
        .filter((line) => line.includes(`"path":"${CANARY}"`))
        .map((line) => JSON.parse(line));
    const before = (await recordsOf()).length;
    await switchCanary(true);
    await expect.poll(async () => (await other.exists(CANARY))?.version).toBeGreaterThan(0);
    await switchCanary(false);
    const [record, ...others] = (await recordsOf()).slice(before);
    expect([record?.who, others]).toEqual([expect.stringMatching(/^page-/), []]);
    await expect.poll(() => auditText(page.dataDir)).toContain(`"of":${record?.seq},"outcome":"ok"`);
  });
});

describe('--safe-mode', () => {
  let dataDir: string;
  beforeAll(async () => {
    dataDir = await mkdtemp(join(tmpdir(), 'vivarium-locked-'));
  });
  afterAll(() => rm(dataDir, { recursive: true }));

  /**
   * Starts a dashboard with the option `safeMode`, tries to switch it to the mode `chosen` (if given), and stops it.
   * Returns the initial mode and the result of the switch. All calls share one data folder.
   */
  async function modeWith(safeMode: SafeMode | null, chosen?: SafeMode): Promise<readonly [string, string]> {
    const flag = safeMode === null ? {} : { safeMode };
    const options = { port: 0, dataDir, connect: page.member, print: () => undefined, ...flag };
    const dashboard = await startDashboard(options);
    try {
      const serving = { ...page.serving, newUrl: dashboard.newUrl };
      const own = await Asker.enter({ ...page, serving, base: `http://127.0.0.1:${dashboard.port}` });
      const { mode, connection } = (await own.get('/api/guard')).json<GuardView>();
      if (chosen === undefined) return [mode, ''];
      await own.post('/api/guard', { action: 'unlock', name: connection });
      const sent = await own.post('/api/guard', { action: 'mode', mode: chosen });
      return [mode, sent.status === 200 ? 'chosen' : sent.json<Fault>().code];
    } finally {
      await dashboard.close();
    }
  }

  it('sets a minimum that the page cannot loosen, before or after the start', async () => {
    expect(await modeWith(null, 'open')).toEqual(['review', 'chosen']);
    expect(await modeWith('locked', 'open')).toEqual(['locked', 'SET_AT_START']);
    expect(await modeWith('locked')).toEqual(['locked', '']);
    expect(await modeWith('review', 'locked')).toEqual(['review', 'chosen']);
    expect(await modeWith('open')).toEqual(['locked', '']);
  });
});
