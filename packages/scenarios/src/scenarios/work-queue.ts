import { HOUR_MS } from '@vivarium/timeline';
import { consumer, producer } from '../actors/queue-worker.ts';
import type { ScenarioRun } from '../scenario-run.ts';

const ITEMS = 12;

/**
 * Consumers of a work queue crash without losing an item. An item stays in the queue while a consumer works on it; if
 * that consumer's session expires, another one claims the item. Each item is finished once, and none remains.
 */
export async function workQueue(run: ScenarioRun, root: string): Promise<void> {
  const path = `${root}/jobs`;
  const text = (count: number) => `job ${count}`;
  // This consumer never finishes the item that it claims.
  const doomed = await run.start('consumer-0', consumer(path, HOUR_MS));
  await run.start('producer', producer({ path, everyMs: 20, items: ITEMS, text }));
  const held = await run.until('an item is claimed', ({ what }) => what === 'claimed');
  for (const name of ['consumer-1', 'consumer-2']) await run.start(name, consumer(path, 20));
  await run.until('another item is finished', ({ what }) => what === 'finished');
  await run.disturb();
  await doomed.die();
  const put = () => run.facts.filter(({ what }) => what === 'put');
  await run.until('all items are queued', () => put().length === ITEMS);
  for (let count = 1; count <= ITEMS; count += 1) {
    await run.until(
      `${text(count)} is finished`,
      ({ what, about }) => what === 'finished' && about === text(count),
    );
  }
  const done = run.facts.filter(({ what }) => what === 'finished');
  run.must(new Set(done.map(({ path }) => path)).size === done.length, 'an item was finished twice');
  const again = run.facts.find((fact) => fact.what === 'finished' && fact.path === held.path);
  run.must((again?.zxid ?? 0) > (held.zxid ?? 0), 'the item of the crashed consumer was not claimed again');
}
