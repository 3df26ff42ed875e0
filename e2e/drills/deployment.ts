import { type DrillClient, EPHEMERAL } from './drill-client.ts';
import type { Scene } from './scene.ts';
import { numbered } from './shop.ts';

const COPIES = 6;
const FIRST_HOST = 70;
const TIMEOUT_MS = 10_000;
const LEADER = '/shop/checkout-leader';

/**
 * Starts a service whose copies register under fixed names, and of which one leads. Returns a function that replaces
 * them one by one. It is the worst order: each leader is the next to go.
 */
export async function startService(scene: Scene): Promise<() => Promise<void>> {
  const register = async (at: number): Promise<DrillClient> => {
    const client = scene.client(FIRST_HOST + at, { timeoutMs: TIMEOUT_MS });
    while ((await client.create(`/shop/workers/checkout-${at}`, '', EPHEMERAL)) === '')
      await scene.wait(1_000);
    scene.every(2_000, () => client.ping());
    return client;
  };
  const copies = await Promise.all(numbered(COPIES, register));
  await copies[0]?.create(LEADER, '', EPHEMERAL);
  return async () => {
    for (const [at, old] of copies.entries()) {
      // The last copy is killed, and leaves its session to expire.
      if (at < COPIES - 1) await old.closeSession();
      else await old.delete(LEADER);
      old.halt();
      await copies[(at + 1) % COPIES]?.create(LEADER, '', EPHEMERAL);
      await scene.wait(2_000);
      copies[at] = await register(at);
      await scene.wait(3_000);
    }
  };
}
