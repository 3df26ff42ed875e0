// @module-tag ci
import { afterEach, describe, expect, it, vi } from 'vitest';
import { dial, readToEnd } from '../net/port-fixture.ts';
import { EnsembleFixture } from './ensemble-fixture.ts';
import { fillDisk } from './full-disk.ts';
import { RawClient } from './raw-client.ts';

const fixtures: EnsembleFixture[] = [];

afterEach(async () => {
  vi.restoreAllMocks();
  for (const fixture of fixtures.splice(0)) await fixture.end();
});

async function fixtureOf(voters: number): Promise<EnsembleFixture> {
  const fixture =
    voters === 1
      ? new EnsembleFixture()
      : await EnsembleFixture.of(...Array.from({ length: voters }, () => 'participant' as const));
  fixtures.push(fixture);
  return fixture;
}

async function ask(port: number, word: string): Promise<string> {
  const socket = await dial(port);
  socket.write(word);
  return readToEnd(socket);
}

describe('a standalone server whose disk is full', () => {
  it('acknowledges nothing, reports the reason, and serves again by itself when there is space', async () => {
    const fixture = await fixtureOf(1);
    const server = await fixture.start(1);
    const port = server.clientPort!;
    const events: string[] = [];
    server.subscribe((some) => events.push(...some.map(({ type }) => type)));
    const client = await fixture.client(1);
    expect(await client.create('/before', 'kept')).toBe(0);

    const disk = fillDisk(fixture.dataDir(1));
    expect(await client.create('/lost', '')).toBeNull();
    const fault = /^Fault: the disk is full: cannot write the transaction log .*log\.1: no space is left/m;
    expect(await ask(port, 'mntr')).toMatch(fault);
    expect(await ask(port, 'srvr')).toMatch(fault);
    expect(await ask(port, 'srvr')).toMatch(/^Fault data: {"kind":"diskFull",.*"errno":"ENOSPC"/m);
    expect(await ask(port, 'ruok')).toBe('imok');
    expect(server.view().serving).toBe(false);
    const refused = await RawClient.dial(port);
    await expect(refused.open()).rejects.toThrow('closed instead of a session');
    expect(fixture.log.join('')).toMatch(
      /ERROR .*no space is left.*; not serving clients until space is freed/,
    );
    expect(events).toContain('diskFailed');

    disk.space();
    await vi.waitFor(() => expect(server.view().serving).toBe(true), { timeout: 60_000 });
    expect(server.clientPort).toBe(port);
    const again = await fixture.client(1);
    expect(await again.get('/before')).toBe('kept');
    expect(await again.get('/lost')).toBeNull();
    expect(await again.create('/after', '')).toBe(0);
    expect(await ask(port, 'srvr')).not.toMatch('Fault');
    expect(events.slice(events.indexOf('diskFailed'))).toContain('committed');
  });

  it('can be stopped while it waits for space', async () => {
    const fixture = await fixtureOf(1);
    const server = await fixture.start(1);
    const client = await fixture.client(1);
    fillDisk(fixture.dataDir(1));
    expect(await client.create('/lost', '')).toBeNull();
    await fixture.stop(1);
    await expect(dial(server.clientPort!)).rejects.toThrow('ECONNREFUSED');
  });
});

describe('an ensemble whose leader has a full disk', () => {
  it('continues without that member, which catches up when it has space', async () => {
    const fixture = await fixtureOf(3);
    await fixture.startAll(1, 2, 3);
    const full = await fixture.leader();
    const client = await fixture.client(full);
    expect(await client.create('/before', 'kept')).toBe(0);

    const events: string[] = [];
    fixture.running.get(full)!.subscribe((some) => events.push(...some.map(({ type }) => type)));
    const disk = fillDisk(fixture.dataDir(full));
    // The write may be acknowledged (0) or get no reply (null). It is acknowledged if the followers commit it before
    // the leader's disk fails.
    const outcome = await client.create('/unknown', '');
    expect([null, 0]).toContain(outcome);
    // `diskFailed` must be the last event: a later `modeChanged` would hide the reason on the dashboard.
    const lastEvent = () => events.filter((type) => type === 'modeChanged' || type === 'diskFailed').at(-1);
    await vi.waitFor(() => expect(lastEvent()).toBe('diskFailed'), { timeout: 60_000 });
    const others = [1, 2, 3].filter((sid) => sid !== full);
    const next = await fixture.leader();
    expect(others).toContain(next);
    for (const sid of others) await fixture.serving(sid);
    const survivor = await fixture.client(next);
    expect(await survivor.get('/before')).toBe('kept');
    if (outcome === 0) expect(await survivor.get('/unknown')).toBe('');
    expect(await survivor.create('/meanwhile', 'written')).toBe(0);

    disk.space();
    expect(await fixture.serving(full)).toBe('follower');
    const again = await fixture.client(full);
    await again.sync('/');
    expect(await again.get('/meanwhile')).toBe('written');
    expect(await again.create('/after', '')).toBe(0);
  });
});
