import { formatEndpoint, parseConnectString, ZooKeeper } from '@vivarium/client';
import { StartError } from '@vivarium/host';
import { createDemo } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

/** Long enough for members that have just been started to elect a leader, ms. */
const CONNECT_MS = 20_000;

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const servers = serversOf(flags.connect);
  await createRoot(servers);
  const stopped = terminal.stopped();
  const { demo } = createDemo(servers, Date.now, () => undefined);
  demo.start('small');
  terminal.print(
    'The demo is running under /demo with at most ten writes per second. Press Ctrl+C to stop it',
  );
  await stopped;
  await demo.close();
  return 0;
}

/** @throws UsageError */
function serversOf(connect: string | undefined): string {
  try {
    if (connect === undefined) throw new TypeError('specify the ensemble with --connect HOST:PORT,…');
    const { hosts, chroot } = parseConnectString(connect);
    if (chroot !== '') throw new TypeError(`--connect ${connect}: the demo cannot run with a chroot`);
    return hosts.map(formatEndpoint).join(',');
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

/** Fails for a wrong address or a missing permission, which the demo's clients would retry in silence. */
async function createRoot(servers: string): Promise<void> {
  const client = new ZooKeeper(servers);
  try {
    await client.connect({ deadlineMs: CONNECT_MS });
    if ((await client.exists('/demo')) === null) await client.create('/demo', null);
  } catch (error) {
    throw new StartError(`cannot create /demo: ${(error as Error).message}`);
  } finally {
    await client.close();
  }
}
