// @module-tag ci
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AddEnsembleResult, GuardView } from '@vivarium/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startSlowLink } from '../slow-link.ts';
import { Desktop, formOf, SAVED, startStandalone } from './desktop.ts';

async function start() {
  const server = await startStandalone('app');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(server.address, { title: '测试', login: 'ada:hunter2' });
  const edit = (fields: object) =>
    desktop.ask<AddEnsembleResult>('/server/ensembles/edit', {
      ...formOf(server.address),
      name,
      keep: ['digest'],
      ...fields,
    });
  const status = async () => (await desktop.saved())[0]?.status;
  return { server, desktop, name, edit, status };
}

describe('a saved connection', () => {
  it('stays with the reason while it cannot be reached, can be renamed, and comes back', async () => {
    const { server, desktop, name, edit, status } = await start();
    await server.stop();
    await desktop.restart(SAVED);
    await expect.poll(status).toMatchObject({ kind: 'problem', problem: { kind: 'refused' } });
    expect((await edit({ title: '线上', tag: 'PROD' })).name).toBe(name);
    expect(await desktop.ask(`/c/${name}/guard`)).toMatchObject({ connection: '线上', mode: 'locked' });
    await server.start();
    await expect.poll(status).toEqual({ kind: 'connected' });
  });

  it('says whose localhost refuses it in a container', async () => {
    const { server, desktop, status } = await start();
    await server.stop();
    vi.stubEnv('container', 'podman');
    vi.stubEnv('KUBERNETES_SERVICE_HOST', '');
    onTestFinished(() => void vi.unstubAllEnvs());
    await desktop.restart(SAVED);
    await expect.poll(status).toMatchObject({ problem: { kind: 'refused', about: 'podman' } });
  });

  it('stays disconnected across a restart, until it is connected', async () => {
    const { desktop, name, status } = await start();
    await desktop.ask('/server/ensembles/switch', { name, part: 'connection', isOn: false });
    expect(await desktop.ask('/server/ensembles')).toMatchObject({ ensembles: [] });
    await desktop.restart(SAVED);
    expect([await status(), (await desktop.send(`/c/${name}/guard`)).status]).toEqual([
      { kind: 'disconnected' },
      404,
    ]);
    await desktop.ask('/server/ensembles/switch', { name, part: 'connection', isOn: true });
    await desktop.connected(name);
  });

  it('sends nothing to a new address before the user trusts it with the login', async () => {
    const { server, desktop, name, edit } = await start();
    const onRequest = vi.fn();
    const link = await startSlowLink(server.port, 0, onRequest);
    onTestFinished(() => link.close());
    const addresses = [`127.0.0.1:${link.port}`];
    const servers = `${addresses},${server.address}`;
    expect(await edit({ servers })).toMatchObject({ name: null, refusal: { kind: 'untrusted', addresses } });
    expect(onRequest).not.toHaveBeenCalled();
    expect((await edit({ servers, trusted: addresses })).name).toBe(name);
    expect(await desktop.saved()).toMatchObject([
      { connect: servers, secrets: [{ kind: 'digest', user: 'ada' }] },
    ]);
  });

  it('is not titled with an address that it has left', async () => {
    const { server, desktop, edit } = await start();
    const other = await startStandalone('other');
    await edit({ title: '' });
    await edit({ servers: other.address, title: server.address, keep: [] });
    expect(await desktop.saved()).toMatchObject([{ title: other.address }]);
  });

  it('refuses servers of different ensembles and an invalid proxy, and keeps its settings', async () => {
    const { server, desktop, edit } = await start();
    const other = await startStandalone('app');
    const servers = `${server.address},${other.address}`;
    const refused = { name: null, refusal: { kind: 'foreign', addresses: [other.address] } };
    expect(await desktop.ask('/server/ensembles/add', formOf(servers))).toMatchObject(refused);
    expect(await edit({ servers, keep: [] })).toMatchObject(refused);
    expect((await edit({ options: { proxy: `http://${other.address}` } })).refusal?.kind).toBe('mistake');
    expect(await desktop.saved()).toMatchObject([{ title: '测试', connect: server.address }]);
  });

  it('gets a new name for good when another ensemble takes over its address', async () => {
    const { server, desktop, name } = await start();
    await desktop.ask(`/c/${name}/guard`, { action: 'mode', mode: 'open' });
    await server.stop();
    await startStandalone('other', server.port);
    await desktop.restart(SAVED);
    await expect.poll(() => desktop.ask(`/c/${name}/guard`)).toHaveProperty('doubt');
    await desktop.ask(`/c/${name}/guard`, { action: 'accept', ensemble: 'new' });
    const [moved] = await desktop.saved();
    expect(moved?.formerName).toBe(name);
    await desktop.connected(String(moved?.name));
    await desktop.restart(SAVED);
    await desktop.connected(String(moved?.name));
    const { mode, doubt } = await desktop.ask<GuardView>(`/c/${moved?.name}/guard`);
    expect([mode, doubt]).toEqual(['review', undefined]);
  });

  it('is exported without secrets, as a file that opens the same ensemble with its records', async () => {
    const { desktop, name, status } = await start();
    await desktop.ask(`/c/${name}/guard`, { action: 'mode', mode: 'locked' });
    const [saved] = await desktop.saved();
    expect(JSON.stringify(saved)).not.toContain('hunter2');
    const file = join(desktop.dataDir, 'vivarium.yaml');
    await writeFile(file, String(saved?.yaml));
    vi.stubEnv('ZK_DIGEST_USER_AND_PASSWORD', 'ada:hunter2');
    onTestFinished(() => void vi.unstubAllEnvs());
    await desktop.restart({ connectConfig: { file, ensemble: null } });
    expect(await status()).toEqual({ kind: 'replaced' });
    await desktop.ask('/server/ensembles/remove', { name });
    await desktop.connected(name);
    expect(await desktop.ask(`/c/${name}/guard`)).toMatchObject({ connection: '测试', mode: 'locked' });
  });

  it('of an earlier release keeps its name through an edit, and uses no AdminServer', async () => {
    const { server, desktop, edit } = await start();
    const entry = { name: 'shop', title: 'Shop', tag: null, connect: server.address, login: null, tls: null };
    await writeFile(
      join(desktop.dataDir, 'added-ensembles.json'),
      JSON.stringify({ version: 1, entries: [entry] }),
    );
    await desktop.restart(SAVED);
    await desktop.connected('shop');
    expect(await desktop.saved()).toMatchObject([{ name: 'shop', options: { adminPort: 0 } }]);
    expect((await edit({ name: 'shop', title: '商店', login: 'ada:new' })).name).toBe('shop');
  });

  it('stays with the reason if its dashboard cannot start', async () => {
    const { desktop, name, status } = await start();
    const guardFile = join(desktop.dataDir, 'ensembles', name, 'guard.json');
    await mkdir(guardFile);
    await desktop.restart(SAVED);
    expect(await status()).toEqual({ kind: 'failed', fault: expect.stringContaining('guard.json') });
    await rm(guardFile, { recursive: true });
    await desktop.ask('/server/ensembles/switch', { name, part: 'connection', isOn: true });
    await expect.poll(status).toEqual({ kind: 'connected' });
  });
});
