// @module-tag ci
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { openPlainPort } from '../../src/net/client-port.ts';
import { dial, openFixture, type PortFixture, readSome, readToEnd } from './port-fixture.ts';

const open: PortFixture[] = [];

async function fixture(options: Parameters<typeof openFixture>[0] = {}): Promise<PortFixture> {
  const opened = await openFixture(options);
  open.push(opened);
  return opened;
}

afterEach(async () => {
  for (const opened of open.splice(0)) await opened.stop();
});

describe('the plain client port', () => {
  it('reports a client, its bytes and its end to the member', async () => {
    const { member, port } = await fixture();
    const socket = await dial(port);
    const { connection, origin } = await member.next('clientConnected');
    expect(origin).toEqual({ address: '127.0.0.1', port: socket.localPort, secure: false });
    socket.write('hello');
    expect(await readSome(socket)).toBe('hello');
    socket.end();
    expect(await member.next('clientGone')).toMatchObject({
      connection,
      reason: { code: 'clientClosed' },
    });
  });

  it('reports the reason when it disconnects a client', async () => {
    const { member, port } = await fixture();
    const socket = await dial(port);
    await member.next('clientConnected');
    socket.resetAndDestroy();
    expect((await member.next('clientGone')).reason).toEqual({
      code: 'quoted',
      text: expect.stringMatching(/ECONNRESET/),
    });
  });

  it('sends the last reply before it closes', async () => {
    const { port } = await fixture();
    const socket = await dial(port);
    socket.write('close');
    expect(await readToEnd(socket)).toBe('bye\n');
  });

  it('reports nothing about a connection after closing it', async () => {
    const { member, port } = await fixture();
    const socket = connect({ host: '127.0.0.1', port, allowHalfOpen: true });
    await once(socket, 'connect');
    socket.write('close');
    await once(socket.resume(), 'end');
    socket.write('more');
    socket.end();
    await member.next('clientGone');
    expect(member.inputs.map((input) => input.type)).toEqual([
      'clientConnected',
      'clientBytes',
      'clientGone',
    ]);
  });

  it('closes a connection completely although the peer keeps its side open', async () => {
    const { member, port } = await fixture();
    const socket = connect({ host: '127.0.0.1', port, allowHalfOpen: true });
    await once(socket, 'connect');
    socket.on('error', () => {});
    socket.write('close');
    await once(socket.resume(), 'end');
    await member.next('clientGone');
    socket.destroy();
  });

  it('answers a four-letter command and closes, even if the client has already ended its side', async () => {
    const { port } = await fixture();
    const socket = await dial(port);
    socket.end('ruok');
    expect(await readToEnd(socket)).toBe('answer to ruok');
  });

  it('pauses and resumes reading as the member asks', async () => {
    const { member, port } = await fixture();
    const [quiet, other] = [await dial(port), await dial(port)];
    quiet.write('pause');
    const { connection } = await member.next('clientBytes');
    quiet.write('x');
    other.write('y');
    // `y` was sent after `x`. So once `y` has arrived, `x` would have arrived too if the paused connection were being
    // read.
    await member.next('clientBytes', ({ bytes }) => bytes[0] === 0x79);
    expect(member.inputs.filter(({ type }) => type === 'clientBytes')).toHaveLength(2);
    other.write(`resume ${connection}`);
    expect(await readSome(quiet)).toBe('x');
  });

  it('keeps the order of bytes over a pause, and of replies that the kernel accepts only in part', async () => {
    const { member, port, connections } = await fixture();
    const [client, other] = [await dial(port), await dial(port)];
    client.write('pause');
    const { connection } = await member.next('clientBytes');
    const sent = randomBytes(6 * 1024 * 1024).toString('hex');
    client.write(sent);
    other.write(`resume ${connection}`);
    // The client reads nothing until the echo has filled the kernel's buffers.
    await expect
      .poll(() => connections.byId.get(connection)?.socket.writableLength, { timeout: 60_000 })
      .toBeGreaterThan(0);
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of client) {
      chunks.push(chunk);
      length += chunk.length;
      if (length >= sent.length) break;
    }
    expect(Buffer.concat(chunks).toString() === sent).toBe(true);
  });

  it('stops reading from a client that does not read its replies', async () => {
    const { member, port } = await fixture();
    const [slow, other] = [await dial(port), await dial(port)];
    slow.pause();
    slow.write('flood 30000000');
    await member.next('clientBytes');
    slow.write('x');
    other.write('y');
    await member.next('clientBytes', ({ bytes }) => bytes[0] === 0x79);
    expect(member.inputs.filter(({ type }) => type === 'clientBytes')).toHaveLength(2);
    slow.resume();
    await member.next('clientBytes', ({ bytes }) => bytes[0] === 0x78);
  });

  it('disconnects a client that leaves more than the allowed amount unread', async () => {
    const { member, port, log } = await fixture();
    const slow = await dial(port);
    slow.pause();
    slow.on('error', () => {});
    slow.write(`flood ${100 * 1024 * 1024}`);
    await member.next('clientGone');
    expect(log.join('')).toMatch(
      /dropping the connection from 127\.0\.0\.1:\d+: it is not reading its replies/,
    );
    slow.destroy();
  });

  it('stops the member after an exception and answers nobody afterwards', async () => {
    const { failed, member, port } = await fixture();
    const [first, second] = [await dial(port), await dial(port)];
    first.write('throw');
    expect((await failed).message).toBe('a broken invariant');
    const before = member.inputs.length;
    second.write('hello');
    second.end();
    expect(await readToEnd(second)).toBe('');
    expect(member.inputs.length).toBe(before);
    first.destroy();
  });

  it('reports which port is in use', async () => {
    const { port } = await fixture();
    const { logger, limits, counters } = { logger: console, limits: null as never, counters: null as never };
    const options = { host: '127.0.0.1', port, backlog: -1, limits, counters, logger, accepted: () => {} };
    await expect(openPlainPort(options)).rejects.toMatchObject({ code: 'EADDRINUSE', port });
  });
});

describe('limits of the client port', () => {
  it.each([{ maxClientCnxns: 3 }, { maxCnxns: 3 }])(
    'close the fourth connection at once: %o',
    async (limit) => {
      const { port, counters, log } = await fixture(limit);
      const stay = [await dial(port), await dial(port), await dial(port)];
      const refused = connect({ host: '127.0.0.1', port });
      expect(await readToEnd(refused)).toBe('');
      expect(counters.rejected).toBe(1);
      expect(log.join('')).toMatch(/Too many connections/);
      for (const socket of stay) {
        socket.write('still here');
        expect(await readSome(socket)).toBe('still here');
      }
    },
  );

  it('count only open connections', async () => {
    const { member, port } = await fixture({ maxClientCnxns: 1 });
    const first = await dial(port);
    first.end();
    await member.next('clientGone');
    const second = await dial(port);
    second.write('in');
    expect(await readSome(second)).toBe('in');
  });
});
