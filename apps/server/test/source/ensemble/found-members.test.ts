// @module-tag ci
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { ZooKeeper } from '@vivarium/client';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { runStatus } from '../../../src/index.ts';
import { declaredEnsemble } from '../../../src/source/connection/connected-ensemble.ts';
import { plainConnection, withOverrides } from '../../../src/source/connection/connection-description.ts';
import { connectedWatch } from '../../../src/source/ensemble/settings/watch-settings.ts';
import { watchEnsemble } from '../../../src/source/ensemble/watch-ensemble.ts';
import { openConnectedState } from '../../../src/storage/state/open-state.ts';
import { StreamHub } from '../../../src/stream/hub.ts';

const PATIENT = { timeout: 30_000 };
const LOGIN = 'ann:secret';
let root: string;
let dataDir: string;
let ours: EmbeddedEnsemble;
let other: EmbeddedEnsemble;
const killed = new Set<number>();

const portOf = (sid: number, { members } = ours): number => members[sid - 1]!.clientPort;
const addressOf = (sid: number, ensemble = ours): string => `127.0.0.1:${portOf(sid, ensemble)}`;

async function start(name: string, voters: number): Promise<EmbeddedEnsemble> {
  const size = { voters, observers: 0 };
  const logger = lineLogger(() => undefined);
  const ensemble = await EmbeddedEnsemble.prepare({
    dataDir: join(root, name),
    size,
    anyPorts: true,
    logger,
  });
  await ensemble.start();
  const client = new ZooKeeper(addressOf(1, ensemble));
  await client.create('/flag', name);
  await client.close();
  return ensemble;
}

async function kill(sid: number): Promise<void> {
  killed.add(sid);
  await ours.kill(sid);
}

async function heal(): Promise<void> {
  for (const sid of killed) await ours.restart(sid);
  killed.clear();
  const connect = [1, 2, 3].map((sid) => addressOf(sid)).join();
  await vi.waitFor(async () => expect((await runStatus({ connect })).state).toBe('serving'), PATIENT);
}

/** Watches our ensemble from the address of member 1, and waits until `serving` members show a mode. */
async function watch(serving: number, { hasLogin = false, trustFoundMembers = false } = {}) {
  const external = await declaredEnsemble({
    ...withOverrides(plainConnection(addressOf(1)), { trustFoundMembers, adminPort: 0 }),
    clientOptions: hasLogin ? { auth: [{ scheme: 'digest', auth: LOGIN }] } : {},
  });
  const { state, check } = await openConnectedState({ dataDir, log: () => undefined }, external.clients);
  const watched = { ...connectedWatch(external, join(state.dir, 'history')), check };
  const running = await watchEnsemble(watched, new StreamHub(Date.now), Date.now);
  onTestFinished(running.close);
  const { viewModel } = running.status;
  const modes = () =>
    viewModel.current.members.filter(({ mode, failure }) => mode !== null && failure === null);
  await expect.poll(modes, PATIENT).toHaveLength(serving);
  const write = () => vi.waitFor(() => running.writer.client().setData('/flag', 'edited'), PATIENT);
  return { ...running.writer, viewModel, write, close: running.close };
}

/** Collects the ports to which this process sends `text`. */
function receiversOf(text: string): Set<number | undefined> {
  const ports = new Set<number | undefined>();
  const { write } = Socket.prototype;
  const spy = vi.spyOn(Socket.prototype, 'write').mockImplementation(function (this: Socket, ...args) {
    if (Buffer.from(args[0]).includes(text)) ports.add(this.remotePort);
    return write.apply(this, args);
  });
  onTestFinished(() => spy.mockRestore());
  return ports;
}

/** Lets the other ensemble answer at the address of a killed member. */
async function takeOver(sid: number): Promise<void> {
  const relay = createServer((socket) =>
    pipeline(socket, connect(portOf(1, other), '127.0.0.1'), socket, () => undefined),
  );
  await once(relay.listen(portOf(sid), '127.0.0.1'), 'listening');
  onTestFinished(() => void relay.close());
}

async function expectRefusal(client: ZooKeeper, sid: number): Promise<void> {
  const causes: unknown[] = [];
  client.subscribe((state) => causes.push('cause' in state && state.cause));
  const written = Promise.allSettled([client.setData('/flag', 'edited')]);
  await expect.poll(() => causes, PATIENT).toContain(`${addressOf(sid)} is not proven to be a member`);
  await client.close();
  expect(await written).toMatchObject([{ status: 'rejected' }]);
}

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'vivarium-found-'));
  [ours, other] = await Promise.all([start('ours', 3), start('other', 1)]);
});
beforeEach(async () => {
  dataDir = await mkdtemp(join(root, 'data-'));
  await heal();
});
afterAll(async () => {
  await Promise.all([ours.stop(), other.stop()]);
  await rm(root, { recursive: true });
});

it('writes and knows all voters while the given member is down, also after a restart', async () => {
  const first = await watch(3);
  await kill(1);
  await first.write();
  await first.close();
  const second = await watch(2);
  await second.write();
  expect(second.viewModel.current.verdict).toMatchObject({ kind: 'led', voters: 3 });
  expect(second.viewModel.current.failovers.filter(({ state }) => state !== 'ended')).toEqual([]);
  await second.close();
  await kill(2);
  const { viewModel } = await watch(0);
  await expect
    .poll(() => viewModel.current.members.map(({ server, failure }) => `${server} ${failure?.kind}`), PATIENT)
    .toEqual(['1 refused', '2 refused', '3 not-serving']);
});

it('sends the login to found members only with consent', async () => {
  const receivers = receiversOf(LOGIN);
  const { viewModel, close } = await watch(3, { hasLogin: true });
  await kill(1);
  await expect
    .poll(() => viewModel.view().client.problem?.withheldFrom, PATIENT)
    .toEqual([addressOf(2), addressOf(3)]);
  await close();
  expect([...receivers]).toEqual([portOf(1)]);
  await (await watch(2, { hasLogin: true, trustFoundMembers: true })).write();
  expect(receivers.size).toBeGreaterThan(1);
});

it('returns a session to the given member before a typed login is sent', async () => {
  const receivers = receiversOf(LOGIN);
  const { clients, write } = await watch(3);
  await kill(1);
  await write();
  const shell = clients.openShell();
  onTestFinished(() => shell.close());
  await shell.connect();
  await expect(shell.addAuth('digest', LOGIN)).rejects.toThrow(
    'not allowed to send credentials to discovered members',
  );
  await heal();
  await shell.addAuth('digest', LOGIN);
  expect([...receivers]).toEqual([portOf(1)]);
});

it('opens no session at a saved address that another ensemble took, with or without a quorum', async () => {
  const settings = { hasLogin: true, trustFoundMembers: true };
  const first = await watch(3, settings);
  await kill(2);
  await takeOver(2);
  const receivers = receiversOf(LOGIN);
  await first.write();
  await expectRefusal(first.clients.openAt(addressOf(2)), 2);
  await first.close();
  await kill(1);
  const { clients, client, viewModel } = await watch(0, settings);
  await expectRefusal(clients.openAt(addressOf(2)), 2);
  await expect.poll(() => viewModel.current.members[2]?.failure?.kind, PATIENT).toBe('not-serving');
  expect(viewModel.current.members[1]).toMatchObject({ server: 2, isPolled: false });
  expect(client).toThrow();
  expect(receivers).not.toContain(portOf(2));
});

it('opens no session at the given address once another ensemble has taken it', async () => {
  const { clients, write } = await watch(3);
  await kill(1);
  await write();
  await takeOver(1);
  await expectRefusal(clients.openAt(addressOf(1)), 1);
});
