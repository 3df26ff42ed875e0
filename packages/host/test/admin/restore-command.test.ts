import { cpSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { EnsembleFixture } from '../server/ensemble-fixture.ts';
import { RawClient } from '../server/raw-client.ts';
import { ADMIN_KEYS, type AdminFixture, startWithAdmin } from './admin-fixture.ts';

const login = { headers: { authorization: 'digest admin:secret' } };

let dataDir: string;
let fixture: AdminFixture;

beforeEach(async () => {
  dataDir = mkdtempSync(join(tmpdir(), 'restore-'));
  await start();
});
afterEach(async () => {
  await fixture.end();
  rmSync(dataDir, { recursive: true });
});

async function start(keys: Readonly<Record<string, string>> = {}): Promise<void> {
  fixture = await startWithAdmin({ dataDir, 'admin.rateLimiterIntervalInMS': '0', ...keys });
}

async function restart(keys?: Readonly<Record<string, string>>): Promise<void> {
  await fixture.end();
  await start(keys);
}

async function client(): Promise<RawClient> {
  const opened = await RawClient.dial(fixture.server.clientPort!);
  await opened.open();
  return opened;
}

/** Returns the data of /kept and /later; null for a node that does not exist. */
async function nodes(): Promise<(string | null)[]> {
  const reader = await client();
  return [await reader.get('/kept'), await reader.get('/later')];
}

async function snapshot(): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await (await fetch(`${fixture.url}/snapshot`, login)).arrayBuffer());
}

const restore = (body: Uint8Array<ArrayBuffer> | string): Promise<Response> =>
  fetch(`${fixture.url}/restore`, { ...login, method: 'POST', body });

/** Creates /kept, takes a snapshot, then creates /later. Returns the snapshot. */
async function prepare(): Promise<Uint8Array<ArrayBuffer>> {
  const writer = await client();
  expect(await writer.create('/kept', 'a')).toBe(0);
  const taken = await snapshot();
  expect(await writer.create('/later', 'b')).toBe(0);
  return taken;
}

describe('restore of the AdminServer', () => {
  it('replaces the tree, also for later starts, and keeps what is written after it', async () => {
    const taken = await prepare();
    const answer = await restore(taken);
    expect([answer.status, await answer.json()]).toEqual([
      200,
      { last_zxid: 2, command: 'restore', error: null },
    ]);
    expect(await nodes()).toEqual(['a', null]);
    expect(await (await client()).create('/after', 'c')).toBe(0);
    for (let turn = 0; turn < 2; turn += 1) {
      await restart();
      expect(await nodes()).toEqual(['a', null]);
      expect(await (await client()).get('/after')).toBe('c');
    }
  });

  it('moves the files of the replaced tree to a folder, from which a server starts', async () => {
    await restore(await prepare());
    const folder = join(dataDir, 'version-2');
    // The old tree ended at zxid 3, so the restored snapshot gets zxid 4. The backup folder is named after this zxid.
    const aside = join(folder, 'before-restore-4');
    expect(readdirSync(aside).sort()).toEqual(['log.1', 'snapshot.0', 'snapshot.2']);
    expect(readdirSync(folder).filter((name) => /^(log|snapshot)/.test(name))).toEqual(['snapshot.4']);
    await fixture.end();
    const kept = join(dataDir, 'kept');
    renameSync(aside, kept);
    rmSync(folder, { recursive: true });
    mkdirSync(folder);
    cpSync(kept, folder, { recursive: true });
    await start();
    expect(await nodes()).toEqual(['a', 'b']);
  });

  it('ends the sessions that have read the replaced tree', async () => {
    const taken = await prepare();
    const before = fixture.server.sessions().map(({ id }) => id);
    expect(before).toHaveLength(1);
    await restore(taken);
    expect(fixture.server.sessions()).toEqual([]);
    await client();
    const [after] = fixture.server.sessions();
    expect(before).not.toContain(after?.id);
  });

  it('keeps the zxid of the snapshot on a server that has written less, and its sessions', async () => {
    const taken = await prepare();
    await fixture.end();
    rmSync(join(dataDir, 'version-2'), { recursive: true });
    await start();
    expect((await restore(taken)).status).toBe(200);
    expect(fixture.server.view()).toMatchObject({ zxid: 2, globalSessions: 1 });
  });

  it('changes nothing for a damaged snapshot', async () => {
    const taken = await prepare();
    const damaged = taken.slice();
    damaged[damaged.length - 60]! ^= 1;
    for (const body of ['', 'x', taken.slice(0, 100), damaged]) {
      const answer = await restore(body);
      expect([answer.status, await answer.json()]).toEqual([500, { command: 'restore', error: null }]);
    }
    expect(fixture.log.join('')).toMatch(/AdminServer restore request failed/);
    expect(fixture.server.sessions()).toHaveLength(1);
    expect(await nodes()).toEqual(['a', 'b']);
    expect(readdirSync(join(dataDir, 'version-2')).filter((name) => name.includes('restore'))).toEqual([]);
  });

  it('is refused with GET, within the interval, and if it is switched off', async () => {
    const taken = await prepare();
    expect((await fetch(`${fixture.url}/restore`, login)).status).toBe(405);
    await restart({ 'admin.rateLimiterIntervalInMS': '3600000' });
    expect((await restore(taken)).status).toBe(200);
    expect((await restore(taken)).status).toBe(429);
    await restart({ 'admin.restore.enabled': 'false' });
    const answer = await restore(taken);
    expect([answer.status, await answer.json()]).toEqual([503, { command: 'restore', error: null }]);
  });

  it('is refused by a member of an ensemble', async () => {
    const taken = await prepare();
    const ensemble = await EnsembleFixture.of('participant', 'participant');
    try {
      await Promise.all([1, 2].map((sid) => ensemble.start(sid, ADMIN_KEYS)));
      await Promise.all([1, 2].map((sid) => ensemble.serving(sid)));
      for (const { adminPort } of ensemble.running.values()) {
        const url = `http://127.0.0.1:${adminPort}/commands/restore`;
        const answer = await fetch(url, { ...login, method: 'POST', body: taken });
        expect(answer.status).toBe(503);
        expect(await answer.json()).toMatchObject({ error: expect.stringContaining('stop all members') });
      }
    } finally {
      await ensemble.end();
    }
  });
});
