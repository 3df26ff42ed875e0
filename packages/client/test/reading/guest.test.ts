// @module-tag ci
import { getDataResponse, OpCode, pathRecord, statResponse } from '@vivarium/jute';
import { afterEach, describe, expect, it } from 'vitest';
import { BulkReader, type HoldBack, ZooKeeper } from '../../src/index.ts';
import { ZERO_STAT } from '../machine/rig.ts';
import { type Heard, ScriptedServer } from '../scripted-server.ts';

// Tests how a `BulkReader` treats the servers: which operations it sends, how fast, and to which member.

const ends: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

function answer({ xid, op, connection }: Heard): void {
  connection.reply(xid, (out) => {
    if (op === OpCode.getData) getDataResponse.write(out, { data: null, stat: ZERO_STAT });
    if (op === OpCode.exists) statResponse.write(out, { stat: ZERO_STAT });
    if (op === OpCode.sync) pathRecord.write(out, { path: '/' });
  });
}

async function member(mode: string): Promise<ScriptedServer> {
  const server = await ScriptedServer.start(answer);
  server.srvr = `Zookeeper version: 3.4.14\nMode: ${mode}\n`;
  ends.push(() => server.stop());
  return server;
}

/** Connects to the first of the servers. */
async function clientOf(...servers: ScriptedServer[]): Promise<ZooKeeper> {
  const client = new ZooKeeper(servers.map(({ address }) => address).join(), { random: () => 0.999 });
  ends.push(() => client.close());
  await client.connect();
  return client;
}

const read = (reader: BulkReader, length: number) =>
  Promise.all(Array.from({ length }, (_, at) => reader.data(`/${at}`)));
const count = ({ ops }: ScriptedServer, op: number) => ops.filter((each) => each === op).length;

it.each([
  ['is too old', 'Zookeeper version: 3.5.10\n'],
  ['does not report its version', ''],
  ['is a ClickHouse Keeper that reports no flags', 'ClickHouse Keeper version: v22.3.1.1\n'],
])('sends no multiRead to a server that %s', async (_, srvr) => {
  const server = await member('standalone');
  server.srvr = srvr;
  const client = await clientOf(server);
  expect(await read(new BulkReader(() => client), 50)).toHaveLength(50);
  expect([count(server, OpCode.getData), count(server, OpCode.multiRead)]).toEqual([50, 0]);
  expect(server.connections).toHaveLength(1);
});

it('holds back while the member is slower than before, and says so', async () => {
  const server = await member('standalone');
  const client = await clientOf(server);
  const seen = { reason: null as HoldBack | null, open: 0, openMax: 0 };
  const reader = new BulkReader(() => client, { onHoldBack: (reason) => Object.assign(seen, { reason }) });
  for (let round = 0; round < 20; round += 1) await read(reader, 1);
  server.script = (heard) => {
    seen.openMax = Math.max(seen.openMax, ++seen.open);
    setTimeout(() => {
      seen.open -= 1;
      answer(heard);
    }, 60);
  };
  while (seen.reason !== 'latency') await read(reader, 1);
  seen.openMax = 0;
  await read(reader, 100);
  expect(seen.openMax).toBeLessThanOrEqual(64);
  await read(new BulkReader(() => client, { isUrgent: true }), 100);
  expect(seen.openMax).toBeGreaterThan(64);
  server.script = answer;
  while (seen.reason !== null) await read(reader, 1);
});

describe('a long read on the leader', () => {
  async function moved() {
    const [leader, follower] = [await member('leader'), await member('follower')];
    const client = await clientOf(leader, follower);
    await client.addAuth('digest', 'ada:secret');
    const reader = new BulkReader(() => client, { prefersFollower: true });
    await read(reader, 4_000);
    expect(follower.connections).toHaveLength(0);
    while (count(follower, OpCode.getData) === 0) await read(reader, 500);
    return { leader, follower, client, reader };
  }

  it('moves to a follower with the same logins after a sync, and closes that session with the client', async () => {
    const { leader, follower, client, reader } = await moved();
    expect(follower.ops.slice(0, 2)).toEqual([OpCode.auth, OpCode.sync]);
    const before = count(leader, OpCode.getData);
    await read(reader, 100);
    expect(count(leader, OpCode.getData)).toBe(before);
    await client.close();
    expect(follower.ops.at(-1)).toBe(OpCode.closeSession);
  });

  it('returns to its own session when the client gets another login', async () => {
    const { leader, follower, client, reader } = await moved();
    await client.addAuth('digest', 'bob:secret');
    const before = count(leader, OpCode.getData);
    await read(reader, 100);
    expect(count(leader, OpCode.getData)).toBe(before + 100);
    await follower.until(() => follower.ops.includes(OpCode.closeSession));
  });

  it('loses no read when the follower fails', async () => {
    const { follower, reader } = await moved();
    follower.script = ({ connection }) => connection.socket.destroy();
    expect(await read(reader, 100)).toEqual(Array(100).fill({ data: null, stat: ZERO_STAT }));
  });

  it('closes the second session soon after the last read', async () => {
    const { follower, client } = await moved();
    await follower.until(() => follower.ops.includes(OpCode.closeSession));
    expect(client.state.name).toBe('connected');
  });
});

it('opens no second session for a long read on a follower', async () => {
  const [follower, other] = [await member('follower'), await member('follower')];
  const client = await clientOf(follower, other);
  const reader = new BulkReader(() => client, { prefersFollower: true });
  while (follower.versionQuestions < 2) await read(reader, 1_000);
  await read(reader, 1_000);
  expect([other.connections.length, other.versionQuestions]).toEqual([0, 0]);
});
