import { EPHEMERAL } from './drill-client.ts';
import type { Scene } from './scene.ts';

/** Last number in the address of the client that causes an incident. */
export const CULPRIT = 66;
/** Last number in the address of the first innocent worker. */
export const FIRST_WORKER = 101;
export const WORKERS = 6;

/** Starts the innocent application: its workers register, read a setting and write their state. */
export async function openShop(scene: Scene, workers = WORKERS, pauseMs = 1_000): Promise<void> {
  for (let at = 0; at < workers; at += 1) {
    const client = scene.client(FIRST_WORKER + at);
    const state = `/shop/state/${client.address}`;
    if (at === 0) {
      await client.createAll(['/shop', '/shop/workers', '/shop/state', '/shop/locks']);
      await client.create('/shop/config', '{"currency":"EUR"}');
      await client.protect('/');
    }
    await client.create(`/shop/workers/${client.address}`, '', EPHEMERAL);
    await client.create(state);
    scene.every(pauseMs, async () => {
      await client.get('/shop/config');
      await client.set(state, `${Date.now()}`);
    });
  }
}

/** Starts all servers, then the innocent application. */
export async function startWithShop(scene: Scene, workers?: number, pauseMs?: number): Promise<void> {
  await scene.start();
  await openShop(scene, workers, pauseMs);
}

/** Returns `make(0)` to `make(count - 1)`. */
export function numbered<T>(count: number, make: (at: number) => T): T[] {
  return Array.from({ length: count }, (_, at) => make(at));
}
