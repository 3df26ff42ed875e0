import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import type { FoundNodes } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freshDirectory } from '../../harness/index.ts';
import type { Znode } from '../../harness/large-applications.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { createFrame, deleteFrame, type RequestSource } from '../load/requests.ts';
import type { Comparison } from './comparison.ts';
import { onApache } from './daily-comparison.ts';
import { PacedWriter } from './paced-writer.ts';

const FOLDERS = 1_000;
const WRITES_PER_SECOND = 1_000;
const SEARCHES_PER_TURN = 4;
/** Time between two searches, ms. */
const PAUSE_MS = 500;
const FIRST_SEARCH_MS = 300_000;
/** Each search lists names from the top of the tree down, so it finds this znode even if it is cut short. */
const NEEDLE = '/tables/needle';

/** Repeats a name search on Apache's server without the tap, in turns with and without writes all over the tree. */
export async function measureNameSearch(nodes: number, comparison: Comparison): Promise<void> {
  await onApache(async ({ server, processes }) => {
    await processes.fill(tablesOf(nodes));
    const flags = ['--connect', server.address, '--admin-port', '0'];
    const vivarium = await Vivarium.ofCheckout(freshDirectory('names'), undefined, ...flags);
    try {
      const api = await DashboardClient.enter(vivarium);
      await untilNamesAreRead(api);
      const idle: number[] = [];
      const busy: number[] = [];
      const writes = churn();
      for (let turn = 0; turn < comparison.repetitions; turn += 1) {
        idle.push(...(await timeSearches(api)));
        const writer = await PacedWriter.start(server.port, WRITES_PER_SECOND, writes);
        busy.push(...(await timeSearches(api).finally(() => writer.stop())));
      }
      const name = `repeated name search on ${nodes.toLocaleString('en-US')} znodes, busy against idle`;
      comparison.report({ name, ratioMax: 2 }, busy, idle);
    } finally {
      await vivarium.discard();
    }
  });
}

function* tablesOf(nodes: number): Iterable<Znode> {
  yield [NEEDLE];
  for (let index = 0; index < nodes; index += 1) yield [`/tables/table-${index % FOLDERS}/part-${index}`];
}

/** Creates a znode in each folder in turn, and deletes the one from the previous round. */
function churn(): RequestSource {
  const pathOf = (index: number): string => `/tables/table-${index % FOLDERS}/block-${index}`;
  let created = 0;
  let deleted = 0;
  return () =>
    created - deleted > FOLDERS ? deleteFrame(pathOf(deleted++)) : createFrame(pathOf(created++), null);
}

/** The first search reads the names, which can take longer than one request may. */
async function untilNamesAreRead(api: DashboardClient): Promise<void> {
  const endMs = performance.now() + FIRST_SEARCH_MS;
  while ((await api.send('/api/tree/find', { name: 'needle' })).status === 503) {
    assert.ok(performance.now() < endMs, 'the first search must finish');
    await delay(PAUSE_MS);
  }
}

async function timeSearches(api: DashboardClient): Promise<number[]> {
  const times: number[] = [];
  while (times.length < SEARCHES_PER_TURN) {
    await delay(PAUSE_MS);
    const startedMs = performance.now();
    const { paths } = await api.post<FoundNodes>('/api/tree/find', { name: 'needle' });
    times.push(performance.now() - startedMs);
    assert.deepEqual(paths, [NEEDLE]);
  }
  return times;
}
