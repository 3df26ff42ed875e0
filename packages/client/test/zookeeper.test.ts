import { isDeepStrictEqual } from 'node:util';
import {
  type ByteWriter,
  ErrorCode,
  getChildren2Response,
  getDataResponse,
  multiHeader,
  OpCode,
  pathRecord,
  setWatches2Request,
  stat,
  statResponse,
  watchedRequest,
  watcherTypeRequest,
} from '@vivarium/jute';
import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  MultiError,
  oneShotWatch,
  type WatchEvent,
  ZooKeeper,
  type ZooKeeperError,
  type ZooKeeperOptions,
} from '../src/index.ts';
import { ZERO_STAT } from './machine/rig.ts';
import { type Heard, type Script, ScriptedServer } from './scripted-server.ts';
import { untilState } from './until-state.ts';

const open: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  for (const close of open.splice(0).reverse()) await close();
});

async function serverWith(script: Script = () => undefined): Promise<ScriptedServer> {
  const server = await ScriptedServer.start(script);
  open.push(() => server.stop());
  return server;
}

function clientOf(connectString: string, options: ZooKeeperOptions = {}): ZooKeeper {
  // This fixed `random` value leaves the hosts unshuffled.
  const client = new ZooKeeper(connectString, { random: () => 0.999, ...options });
  open.push(() => client.close({ deadlineMs: 100 }));
  return client;
}

function rejection(promise: Promise<unknown>): Promise<ZooKeeperError> {
  return promise.then(
    () => {
      throw new Error('it should have been rejected');
    },
    (error: unknown) => error as ZooKeeperError,
  );
}

const data = (text: string) => (out: ByteWriter) =>
  getDataResponse.write(out, { data: new TextEncoder().encode(text), stat: ZERO_STAT });

/** Answers getData with the requested path as data. */
const echo: Script = ({ xid, op, body, connection }) => {
  if (op === OpCode.getData) connection.reply(xid, data(watchedRequest.read(body).path));
};

describe('ZooKeeper', () => {
  it('answers pipelined reads in order, each with its own data', async () => {
    const server = await serverWith(echo);
    const client = clientOf(server.address);
    await client.connect();
    const paths = Array.from({ length: 2_000 }, (_, i) => `/n${i}`);
    const replies = await Promise.all(paths.map((path) => client.getData(path)));
    expect(replies.map(({ data }) => Buffer.from(data ?? []).toString())).toEqual(paths);
    expect(replies[7]?.data?.buffer.byteLength).toBe(3);
    expect(client.outstanding).toBe(0);
  });

  it('adds the chroot to every path and removes it from results', async () => {
    const asked: string[] = [];
    const server = await serverWith((heard) => {
      const path = pathRecord.read(heard.body).path;
      asked.push(path);
      if (heard.op === OpCode.create2) {
        heard.connection.reply(heard.xid, (out) => {
          out.string(`${path}0000000001`);
          stat.write(out, ZERO_STAT);
        });
      } else {
        heard.connection.event('nodeChildrenChanged', '/app');
        heard.connection.event('nodeDataChanged', '/app/a');
        heard.connection.reply(heard.xid, data(''));
      }
    });
    const client = clientOf(`${server.address}/app`);
    await client.connect();
    expect((await client.create('/a-', null, { mode: 'persistentSequential' })).path).toBe('/a-0000000001');
    await client.getData('/');
    expect(asked).toEqual(['/app/a-', '/app']);
  });

  it('delivers a watch event once and before the reply that follows it', async () => {
    const server = await serverWith((heard) => {
      if (heard.op === OpCode.exists) heard.connection.reply(heard.xid, undefined, { err: ErrorCode.noNode });
      if (heard.op !== OpCode.setData) return;
      heard.connection.event('nodeCreated', '/a', 9);
      heard.connection.event('nodeCreated', '/a', 10);
      heard.connection.reply(heard.xid, (out) => statResponse.write(out, { stat: ZERO_STAT }));
    });
    const client = clientOf(server.address);
    await client.connect();
    const order: unknown[] = [];
    expect(await client.exists('/a', { watch: (event) => order.push(event) })).toBeNull();
    await client.setData('/b', 'x').then(() => order.push('reply'));
    expect(order).toEqual([{ type: 'created', path: '/a', zxid: 9 }, 'reply']);
  });

  it('fails requests in flight when the connection is lost, and continues the session on the next server', async () => {
    const first = await serverWith(({ connection }) => connection.socket.destroy());
    const second = await serverWith(echo);
    const client = clientOf(`${first.address},${second.address}`);
    await client.connect();
    const lost = rejection(client.setData('/a', 'x'));
    const error = await lost;
    expect([error.codeName, error.outcomeUnknown, error.path]).toEqual(['CONNECTIONLOSS', true, '/a']);
    const reply = await client.getData('/b');
    expect(Buffer.from(reply.data ?? []).toString()).toBe('/b');
    expect(second.connections[0]?.greeting?.sessionId).toBe(5n);
    expect([...(second.connections[0]?.greeting?.password ?? [])]).toEqual(Array(16).fill(7));
    expect(client.state).toMatchObject({ name: 'connected', reattached: true });
    // The client must not resend the write after reconnecting; only the caller may retry it.
    expect(second.ops).not.toContain(OpCode.setData);
  });

  it('leaves a server that sends invalid data, and reports why', async () => {
    const nonsense = await serverWith();
    nonsense.greet = ({ socket }) => socket.write('HTTP/1.1 400 Bad Request\r\n\r\n');
    const good = await serverWith(echo);
    const client = clientOf(`${nonsense.address},${good.address}`);
    const causes: unknown[] = [];
    client.subscribe((state) => 'cause' in state && causes.push(state.cause));
    await client.connect();
    expect(String(causes[1])).toContain("does not speak ZooKeeper's protocol");
    expect(client.state).toMatchObject({ name: 'connected' });
  });

  it('leaves a read-only member that rejects the session, and reports why', async () => {
    const readOnly = await serverWith();
    // The reply of Apache ZooKeeper 3.9.6 with readonlymode.enabled and no quorum.
    const reply = Buffer.from('00000010000000000000000000000000ffffff89', 'hex');
    readOnly.greet = ({ socket }) => socket.write(reply);
    const good = await serverWith(echo);
    const client = clientOf(`${readOnly.address},${good.address}`);
    const causes: unknown[] = [];
    client.subscribe((state) => 'cause' in state && causes.push(state.cause));
    await client.connect();
    expect(causes[1]).toBe(`${readOnly.address} has no quorum and rejected the session (NotReadOnly)`);
  });

  it('accepts a reply in many chunks and refuses one above its limit', async () => {
    const children = Array.from({ length: 100_000 }, (_, i) => `child-${i}`);
    const server = await serverWith((heard) =>
      heard.connection.reply(heard.xid, (out) =>
        getChildren2Response.write(out, { children, stat: ZERO_STAT }),
      ),
    );
    const client = clientOf(server.address);
    await client.connect();
    expect(isDeepStrictEqual((await client.getChildren('/')).children, children)).toBe(true);
    const narrow = clientOf(server.address, { maxReplyBytes: 100_000 });
    await narrow.connect();
    expect((await rejection(narrow.getChildren('/'))).codeName).toBe('CONNECTIONLOSS');
  });

  it('names the operation that made a transaction fail', async () => {
    const fail = (out: ByteWriter, err: number) => {
      multiHeader.write(out, { type: -1, done: false, err });
      out.i32(err);
    };
    const server = await serverWith((heard) =>
      heard.connection.reply(heard.xid, (out) => {
        for (const err of [0, -101, -2]) fail(out, err);
        multiHeader.write(out, { type: -1, done: true, err: -1 });
      }),
    );
    const client = clientOf(server.address);
    await client.connect();
    const error = await rejection(client.multi().create('/a').delete('/b').check('/c').commit());
    expect(error).toBeInstanceOf(MultiError);
    expect(error).toMatchObject({ codeName: 'NONODE', path: '/b', failedIndex: 1, codes: [0, -101, -2] });
  });
});

describe('a request whose caller stops waiting', () => {
  const quiet: Script = ({ xid, op, connection }) => {
    if (op === OpCode.exists) connection.reply(xid, (out) => statResponse.write(out, { stat: ZERO_STAT }));
  };

  it('rejects with the reason of the signal and ignores the late reply', async () => {
    let late: Heard | null = null;
    const server = await serverWith((heard) => {
      if (heard.op === OpCode.getData) late = heard;
      else quiet(heard);
    });
    const client = clientOf(server.address);
    await client.connect();
    const abort = new AbortController();
    const read = rejection(client.getData('/a', { signal: abort.signal }));
    await server.until(() => late !== null);
    abort.abort(new Error('the page was left'));
    expect((await read).message).toBe('the page was left');
    (late as Heard | null)?.connection.reply(1, data('late'));
    expect(await client.exists('/b')).toEqual(ZERO_STAT);
  });

  it('rejects at once if the signal has already aborted', async () => {
    const client = clientOf('127.0.0.1:1');
    const reason = new Error('too late');
    expect(await rejection(client.getData('/a', { signal: AbortSignal.abort(reason) }))).toBe(reason);
  });

  it('rejects at its deadline, whether it was sent or not', async () => {
    const server = await serverWith();
    const client = clientOf(server.address);
    await client.connect();
    // A create would first wait for the server's version, which can take longer than this deadline.
    const sent = await rejection(client.setData('/a', null, { deadlineMs: 60 }));
    expect([sent.codeName, sent.outcomeUnknown]).toEqual(['REQUESTTIMEOUT', true]);
    const unsent = clientOf('127.0.0.1:1');
    const waiting = rejection(unsent.create('/a', null, { deadlineMs: 60 }));
    unsent.connect().catch(() => undefined);
    const never = await waiting;
    expect([never.codeName, never.outcomeUnknown]).toEqual(['REQUESTTIMEOUT', false]);
  });

  it('keeps a short deadline after an idle time, in which its timer runs rarely', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
    const client = clientOf((await serverWith()).address);
    await client.connect();
    vi.advanceTimersByTime(400);
    const failed = vi.fn();
    client.create('/a', null, { deadlineMs: 75 }).catch(failed);
    const failuresAfter = async (ms: number): Promise<number> => {
      await vi.advanceTimersByTimeAsync(ms);
      return failed.mock.calls.length;
    };
    const failures = [await failuresAfter(50), await failuresAfter(50)];
    await Promise.all([client.close({ deadlineMs: 100 }), vi.advanceTimersByTimeAsync(200)]);
    vi.useRealTimers();
    expect(failures).toEqual([0, 1]);
  });

  it('reports why there is no connection', async () => {
    const server = await serverWith();
    const { address } = server;
    await server.stop();
    for (const host of [address, address.replace('127.0.0.1', 'localhost')]) {
      // On a busy machine, the deadline can pass before the first refusal.
      await expect
        .poll(() => rejection(clientOf(host).connect({ deadlineMs: 100 })), { timeout: 30_000 })
        .toMatchObject({ codeName: 'CONNECTIONLOSS', message: expect.stringContaining('ECONNREFUSED') });
    }
  });
});

describe('the end of a client’s session', () => {
  it('fails all requests and notifies all watches when the session expires', async () => {
    const server = await serverWith(({ xid, op, connection }) => {
      if (op === OpCode.getData) connection.reply(xid, data('x'));
      if (op === OpCode.setData) {
        server.greet = ({ socket }) => socket.write(Uint8Array.of(0, 0, 0, 37, ...new Uint8Array(37)));
        connection.socket.destroy();
      }
    });
    const client = clientOf(server.address);
    await client.connect();
    const { watch, fired } = oneShotWatch();
    await client.getData('/a', { watch });
    await rejection(client.setData('/a', 'x'));
    const queued = rejection(client.getData('/a'));
    expect((await queued).codeName).toBe('SESSIONEXPIRED');
    expect(await fired).toEqual({ type: 'lost', cause: 'expired' });
    expect(client.state).toEqual({ name: 'expired' });
    expect((await rejection(client.connect())).codeName).toBe('SESSIONEXPIRED');
  });

  it('happens when the server refuses the credentials', async () => {
    const server = await serverWith(({ xid, connection }) =>
      connection.reply(xid, undefined, { zxid: 0, err: ErrorCode.authFailed }),
    );
    const client = clientOf(server.address);
    await client.connect();
    expect((await rejection(client.addAuth('digest', 'u:p'))).codeName).toBe('AUTHFAILED');
    expect(client.state).toEqual({
      name: 'auth-failed',
      cause: `${server.address} rejected the credentials`,
      refusal: 'credentials',
    });
  });

  it('happens with `close`, which may be called twice', async () => {
    const server = await serverWith();
    const client = clientOf(server.address);
    await client.connect();
    await Promise.all([client.close(), client.close()]);
    expect(client.state).toEqual({ name: 'closed' });
    expect(server.ops).toEqual([OpCode.closeSession]);
    expect((await rejection(client.exists('/a'))).codeName).toBe('SESSIONEXPIRED');
  });

  it('happens with `close` even if the client never connected', async () => {
    const client = clientOf('127.0.0.1:1');
    const connecting = rejection(client.connect());
    await client.close();
    expect((await connecting).message).toContain('closed');
  });
});

describe('a persistent watch', () => {
  const acceptWatches: Script = ({ xid, op, connection }) => {
    if (op === OpCode.addWatch) connection.reply(xid, (out) => out.i32(0));
    if (op === OpCode.setWatches2) connection.reply(-8);
    if (op === OpCode.removeWatches) connection.reply(xid);
  };

  it('delivers its events in order, reports possible gaps, and ends with the client', async () => {
    const server = await serverWith(acceptWatches);
    const client = clientOf(server.address);
    await client.connect();
    const stream = await client.addWatch('/', 'persistentRecursive');
    server.connections[0]?.event('nodeCreated', '/a', 3);
    server.connections[0]?.event('nodeDeleted', '/a', 4);
    const seen: WatchEvent[] = [];
    for await (const event of stream) {
      seen.push(event);
      if (seen.length === 2) server.connections[0]?.socket.destroy();
      if (event.type === 'restored') void client.close();
    }
    expect(seen).toEqual([
      { type: 'created', path: '/a', zxid: 3 },
      { type: 'deleted', path: '/a', zxid: 4 },
      { type: 'restored' },
    ]);
  });

  it('is restored after a reconnect with the last zxid seen', async () => {
    const asked: unknown[] = [];
    const server = await serverWith((heard) => {
      if (heard.op === OpCode.setWatches2) asked.push(setWatches2Request.read(heard.body));
      acceptWatches(heard);
    });
    const client = clientOf(`${server.address}/app`);
    await client.connect();
    const stream = await client.addWatch('/a', 'persistent');
    server.connections[0]?.socket.destroy();
    expect(await stream.next()).toEqual({ done: false, value: { type: 'restored' } });
    expect(asked).toEqual([
      {
        relativeZxid: 1,
        dataWatches: [],
        existWatches: [],
        childWatches: [],
        persistentWatches: ['/app/a'],
        persistentRecursiveWatches: [],
      },
    ]);
  });

  it('is removed with the type `any` on a server before 3.9', async () => {
    const types: number[] = [];
    const server = await serverWith((heard) => {
      if (heard.op !== OpCode.removeWatches) return acceptWatches(heard);
      const { type } = watcherTypeRequest.read(heard.body);
      types.push(type);
      heard.connection.reply(heard.xid, undefined, { err: type > 3 ? ErrorCode.marshallingError : 0 });
    });
    const client = clientOf(server.address);
    await client.connect();
    const stream = await client.addWatch('/a', 'persistent');
    await stream.return();
    expect(types).toEqual([4, 3]);
    expect(await stream.next()).toEqual({ done: true, value: undefined });
  });

  it('throws when the session is lost', async () => {
    const server = await serverWith(acceptWatches);
    const client = clientOf(server.address);
    await client.connect();
    const stream = await client.addWatch('/a', 'persistent');
    server.greet = ({ socket }) => socket.write(Uint8Array.of(0, 0, 0, 37, ...new Uint8Array(37)));
    const next = rejection(stream.next());
    server.connections[0]?.socket.destroy();
    expect((await next).codeName).toBe('SESSIONEXPIRED');
    await untilState(client, 'expired');
  });
});

describe('exceptions in callbacks', () => {
  it('do not affect the client or other callbacks', async () => {
    const server = await serverWith(({ xid, op, connection }) => {
      connection.event('nodeDataChanged', '/a');
      if (op === OpCode.getData) connection.reply(xid, data('x'));
    });
    const errors: unknown[] = [];
    const client = clientOf(server.address, { onCallbackError: (error) => errors.push(error) });
    client.subscribe(() => {
      throw new Error('listener');
    });
    await client.connect();
    await client.getData('/a', {
      watch: () => {
        throw new Error('watch');
      },
    });
    await client.getData('/b');
    expect(errors.map(String)).toEqual(['Error: listener', 'Error: listener', 'Error: watch']);
  });
});
