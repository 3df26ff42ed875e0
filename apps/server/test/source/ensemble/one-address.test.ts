// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { runStatus } from '../../../src/index.ts';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { foreignServers } from '../../../src/source/connection/same-ensemble.ts';
import { observeOnce } from '../../../src/source/ensemble/observe-once.ts';

const PATIENT = { timeout: 60_000 };
let dataDir: string;
let ours: EmbeddedEnsemble;
let other: EmbeddedEnsemble;

const addressOf = ({ members }: EmbeddedEnsemble, sid: number): string =>
  `127.0.0.1:${members[sid - 1]?.clientPort}`;

async function start(name: string, voters: number): Promise<EmbeddedEnsemble> {
  const ensemble = await EmbeddedEnsemble.prepare({
    dataDir: join(dataDir, name),
    size: { voters, observers: 0 },
    anyPorts: true,
    logger: lineLogger(() => undefined),
  });
  await ensemble.start();
  const connect = ensemble.members.map(({ sid }) => addressOf(ensemble, sid)).join();
  await vi.waitFor(async () => expect((await runStatus({ connect })).state).toBe('serving'), PATIENT);
  return ensemble;
}

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-one-address-'));
  [ours, other] = await Promise.all([start('ours', 3), start('other', 1)]);
});
afterAll(async () => {
  await Promise.all([ours.stop(), other.stop()]);
  await rm(dataDir, { recursive: true });
});

it('reports the mode of every member from the address of one', async () => {
  const { members } = await runStatus({ connect: `${addressOf(ours, 2)}/missing-chroot` });
  expect(members).toMatchObject([1, 2, 3].map((server) => ({ server, name: addressOf(ours, server) })));
  expect(members.map(({ mode }) => mode).sort()).toEqual(['follower', 'follower', 'leader']);
});

it('counts neither a wrong port nor a second address of a member, and gives advice on both', async () => {
  const second = addressOf(ours, 1).replace('127.0.0.1', 'localhost');
  const connect = ['127.0.0.1:1', addressOf(ours, 1), second, addressOf(ours, 2)].join();
  const { state, members, advice } = await runStatus({ connect });
  expect([state, members.map(({ server }) => server)]).toEqual(['serving', [1, 2, 3]]);
  expect(advice?.map((line) => line.split(' ')[0])).toEqual(['127.0.0.1:1', second]);
});

it('sends the login only to the given address', async () => {
  const receivers = new Set<string>();
  const { write } = Socket.prototype;
  const spy = vi.spyOn(Socket.prototype, 'write').mockImplementation(function (this: Socket, ...args) {
    if (Buffer.from(args[0]).includes('ann:secret')) receivers.add(`127.0.0.1:${this.remotePort}`);
    return write.apply(this, args);
  });
  onTestFinished(() => spy.mockRestore());
  const options = { auth: [{ scheme: 'digest', auth: 'ann:secret' }] };
  const { members } = await observeOnce(new EnsembleClients({ connectString: addressOf(ours, 1), options }));
  expect(members.filter(({ mode }) => mode !== null)).toHaveLength(3);
  expect([...receivers]).toEqual([addressOf(ours, 1)]);
});

it('names the server of another ensemble in a connect string', async () => {
  const connectString = [addressOf(ours, 1), addressOf(other, 1), addressOf(ours, 3)].join();
  const clients = new EnsembleClients({ connectString, options: {} });
  expect(await foreignServers(clients)).toEqual([clients.servers[1]]);
  const { state, summary } = await runStatus({ connect: connectString });
  expect([state, summary]).toEqual([
    'partial',
    expect.stringContaining(`${addressOf(other, 1)} is running standalone.`),
  ]);
});

it('reports a member that was down before the search, and then the lost quorum', async () => {
  const status = () => runStatus({ connect: addressOf(ours, 1) });
  await ours.kill(2);
  const members = ['serving', 'down', 'serving'].map((state) => ({ state }));
  await expect.poll(status, PATIENT).toMatchObject({ state: 'partial', members });
  await ours.kill(3);
  await expect.poll(status, PATIENT).toMatchObject({
    members: [{ state: 'not serving' }],
    summary: expect.stringContaining('there may be other members'),
  });
});
