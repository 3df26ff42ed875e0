import { fileURLToPath } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { openPage } from '../../browser/menu.ts';
import { freePort, freshDirectory } from '../../harness/index.ts';
import { forward, type NetworkHost } from '../../harness/network.ts';
import type { StatefulSet } from '../../harness/stateful-set.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** A user's machine in the network of the pods. */
export interface Laptop {
  readonly host: NetworkHost;
  readonly port: number;
  readonly dataDir: string;
}

export async function laptopIn(set: StatefulSet): Promise<Laptop> {
  return { host: await set.addClient(), port: await freePort(), dataDir: freshDirectory('connections') };
}

export async function npmStart<T>(
  { host, port, dataDir }: Laptop,
  flags: readonly string[],
  use: (vivarium: Vivarium) => Promise<T>,
): Promise<T> {
  const args = ['start', '--no-update-notifier', '--', '--port', String(port), '--data', dataDir, ...flags];
  const child = host.spawn('npm', args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] });
  const vivarium = await Vivarium.of(child, dataDir, '');
  const endForward = forward({ port }, { host, port });
  try {
    await expect(() => fetch(vivarium.origin)).toPass();
    return await use(vivarium);
  } finally {
    await vivarium.stop();
    await endForward();
  }
}

export async function expectAllModes(page: Page): Promise<void> {
  await openPage(page, 'Ensemble');
  const modes = page.getByTestId(/^member-card-/).getByTestId('mode');
  await expect
    .poll(async () => (await modes.allTextContents()).sort())
    .toEqual(['Follower', 'Follower', 'Leader']);
}
