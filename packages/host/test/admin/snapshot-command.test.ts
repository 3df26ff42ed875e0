import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DataTree, SnapshotReader } from '@vivarium/engine';
import { afterEach, describe, expect, it } from 'vitest';
import { RawClient } from '../server/raw-client.ts';
import { type AdminFixture, startWithAdmin } from './admin-fixture.ts';

let fixture: AdminFixture | null = null;
afterEach(async () => {
  await fixture?.end();
  fixture = null;
});

const login = { headers: { authorization: 'digest admin:secret' } };

describe('snapshot of the AdminServer', () => {
  it('sends the tree with its last zxid, and once per interval', async () => {
    fixture = await startWithAdmin();
    const client = await RawClient.dial(fixture.server.clientPort!);
    await client.open();
    const answer = await fetch(`${fixture.url}/snapshot`, login);
    expect(answer.status).toBe(200);
    expect(answer.headers.get('last_zxid')).toBe('0x1');
    const bytes = new Uint8Array(await answer.arrayBuffer());
    expect(answer.headers.get('snapshot_size')).toBe(String(bytes.length));
    const reader = new SnapshotReader(new DataTree(1));
    reader.push(bytes);
    expect(reader.finish()).toMatchObject({ lastProcessedZxid: 1, sessions: [{}] });
    expect((await fetch(`${fixture.url}/snap`, login)).status).toBe(429);
    expect(await fixture.ask('last_snapshot')).toMatchObject({ zxid: '1' });
  });

  it('sends a file from which an empty server starts', async () => {
    fixture = await startWithAdmin();
    const client = await RawClient.dial(fixture.server.clientPort!);
    await client.open();
    const answer = await fetch(`${fixture.url}/snapshot`, login);
    const folder = mkdtempSync(join(tmpdir(), 'from-snapshot-'));
    mkdirSync(join(folder, 'version-2'));
    const name = `snapshot.${answer.headers.get('last_zxid')?.slice(2)}`;
    writeFileSync(join(folder, 'version-2', name), new Uint8Array(await answer.arrayBuffer()));
    const restored = await startWithAdmin({ dataDir: folder });
    const { zxid, globalSessions } = restored.server.view();
    await restored.end();
    rmSync(folder, { recursive: true });
    expect({ zxid, globalSessions }).toEqual({ zxid: 1, globalSessions: 1 });
  });

  it('stores a snapshot without sending it for streaming=false', async () => {
    fixture = await startWithAdmin({ 'admin.rateLimiterIntervalInMS': '0' });
    for (let turn = 0; turn < 3; turn += 1) {
      const answer = await fetch(`${fixture.url}/snapshot?streaming=false`, login);
      expect(answer.headers.get('last_zxid')).toBe('0x0');
      expect(await answer.json()).toEqual({ command: 'snapshot', error: null });
    }
  });

  it.each([
    [{}, 401, 'Auth info is missing for the command'],
    [{ authorization: 'digest' }, 401, 'Not authenticated'],
    [{ authorization: 'digest a:b c' }, 401, 'Not authenticated'],
    [{ authorization: 'Basic eA==' }, 401, 'Not authenticated'],
  ])('refuses the login %j', async (headers, status, error) => {
    fixture = await startWithAdmin();
    for (const command of ['snapshot', 'restore']) {
      const answer = await fetch(`${fixture.url}/${command}`, { headers: headers as Record<string, string> });
      expect(answer.status).toBe(status);
      expect(await answer.json()).toEqual({ command, error });
    }
  });

  it.each([
    ['digest', 'ip', 401],
    ['digest', 'digest admin:secret', 200],
    ['x509', 'ip', 401],
    ['x509', 'digest admin:secret', 401],
    ['ip', 'ip', 200],
  ])(
    'with enforce.auth.schemes=%s, answers the login "%s" with %i',
    async (schemes, authorization, status) => {
      const source = await startWithAdmin();
      const body = await (await fetch(`${source.url}/snapshot`, login)).arrayBuffer();
      await source.end();
      fixture = await startWithAdmin({ 'enforce.auth.enabled': 'true', 'enforce.auth.schemes': schemes });
      const headers = { authorization };
      const taken = await fetch(`${fixture.url}/snapshot?streaming=false`, { headers });
      const restored = await fetch(`${fixture.url}/restore`, { method: 'POST', headers, body });
      expect([taken.status, restored.status]).toEqual([status, status]);
    },
  );

  it('is refused if admin.snapshot.enabled=false', async () => {
    fixture = await startWithAdmin({ 'admin.snapshot.enabled': 'false' });
    expect((await fetch(`${fixture.url}/snapshot`, login)).status).toBe(503);
  });
});
