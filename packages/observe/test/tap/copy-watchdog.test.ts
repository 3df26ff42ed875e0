import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { CopyWatchdog } from '../../src/tap/copy-watchdog.ts';

/** Larger than the buffers of a connection. */
const SNAPSHOT = Buffer.alloc(32 * 1_048_576);

async function connection(): Promise<{ leader: Socket; tap: Socket }> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const tap = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [[leader]] = await Promise.all([once(server, 'connection'), once(tap, 'connect')]);
  server.close();
  return { leader, tap };
}

it('frees a leader whose tap has stopped, and refuses a later heartbeat', {
  tags: 'needs-linux',
}, async () => {
  const { leader, tap } = await connection();
  const watchdog = new CopyWatchdog(tap, 50);
  tap.pause();
  leader.write(SNAPSHOT);
  await once(leader.resume(), 'close');
  expect(watchdog.beat()).toBe(false);
  watchdog.stop();
  tap.destroy();
});

it('leaves every byte to a tap that runs', async () => {
  const { leader, tap } = await connection();
  const watchdog = new CopyWatchdog(tap, 600_000);
  leader.end(SNAPSHOT);
  expect([(await buffer(tap)).length, watchdog.beat()]).toEqual([SNAPSHOT.length, true]);
  watchdog.stop();
});
