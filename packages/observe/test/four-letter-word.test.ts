import { createServer, type Server, type Socket } from 'node:net';
import { englishReason } from '@vivarium/timeline';
import { afterEach, describe, expect, it } from 'vitest';
import { fourLetterWord, type Where } from '../src/index.ts';
import { SRVR_STANDALONE } from './answers.ts';

const servers: Server[] = [];
const sockets: Socket[] = [];

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) await new Promise((resolve) => server.close(resolve));
});

async function serverThat(does: (socket: Socket, word: string) => void): Promise<Where> {
  const server = createServer((socket) => {
    sockets.push(socket);
    socket.on('error', () => socket.destroy());
    socket.once('data', (word: Buffer) => does(socket, word.toString()));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  servers.push(server);
  return { host: '127.0.0.1', port: (server.address() as { port: number }).port };
}

describe('a four-letter command', () => {
  it('returns the whole answer, however it is split', async () => {
    const where = await serverThat((socket, word) => {
      expect(word).toBe('srvr');
      socket.write(SRVR_STANDALONE.slice(0, 10));
      socket.end(SRVR_STANDALONE.slice(10));
    });
    expect(await fourLetterWord()(where, 'srvr')).toEqual({ outcome: 'text', text: SRVR_STANDALONE });
  });

  it('returns the CRLF line ends of a server on Windows as LF, even if they are split', async () => {
    const where = await serverThat((socket) => {
      socket.write('0x7\r');
      socket.end('\n\t/app\r\n\n');
    });
    expect(await fourLetterWord()(where, 'wchc')).toEqual({ outcome: 'text', text: '0x7\n\t/app\n\n' });
  });

  it.each([
    [
      'not-whitelisted',
      'mntr is not executed because it is not in the whitelist.\n',
      'mntr is not in 4lw.commands.whitelist',
    ],
    [
      'not-serving',
      'This ZooKeeper instance is not currently serving requests\n',
      'running but not serving requests',
    ],
    ['not-serving', 'This instance is not currently serving requests', 'running but not serving requests'],
    ['unreachable', '', 'closed the connection without responding'],
  ])('reports %s', async (outcome, text, cause) => {
    const where = await serverThat((socket) => socket.end(text));
    const answer = await fourLetterWord()(where, 'mntr');
    expect(answer.outcome).toBe(outcome);
    expect('reason' in answer && englishReason(answer.reason)).toContain(cause);
  });

  it('reports that nothing listens on the port', async () => {
    const where = await serverThat(() => undefined);
    await new Promise((resolve) => servers.pop()?.close(resolve));
    expect(await fourLetterWord()(where, 'srvr')).toMatchObject({ outcome: 'refused' });
  });

  it('reports a host name that does not resolve', async () => {
    const where = { host: 'no-such-host.invalid', port: 2181 };
    expect(await fourLetterWord()(where, 'srvr')).toMatchObject({ outcome: 'unreachable' });
  });

  it('reports a server that never ends its answer', async () => {
    const where = await serverThat((socket) => socket.write('Zookeeper version: '));
    // On a busy machine, the time can pass before the connection is open.
    const ask = () => fourLetterWord({ timeoutMs: 50 })(where, 'srvr');
    await expect.poll(ask).toMatchObject({
      outcome: 'timeout',
      reason: { code: 'noAnswer', withinMs: 50 },
    });
  });

  it('stops reading an answer that is too long', async () => {
    const where = await serverThat((socket) => socket.write('x'.repeat(100_000)));
    expect(await fourLetterWord({ maxBytes: 50_000 })(where, 'srvr')).toMatchObject({
      outcome: 'not-zookeeper',
    });
  });
});
