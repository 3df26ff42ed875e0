import { ZooKeeper } from '@vivarium/client';
import type { NodeView, SetResult } from '@vivarium/contract';
import type { Browser } from 'playwright';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freshDirectory, startServer } from '../../harness/index.ts';
import { Relay } from '../../harness/relay.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Outcomes } from './outcome.ts';

const ROUND_TRIP_MS = 300;
const CHILDREN = 100;
const DEEP = ['a', 'a/b', 'a/b/c', 'a/b/c/d'];

/** The goals are in round trips. Actions on the page include the browser's time. */
const ACTIONS = {
  open: { name: 'open a znode', goal: 1.5 },
  list: { name: 'list 100 children with their stats', goal: 2.5 },
  save: { name: 'save a value', goal: 3 },
  table: { name: 'on the page, from a click to the table of 100 values', goal: null },
  deep: { name: 'on the page, from a pasted path to its row 5 levels down', goal: null },
} as const;
type Action = keyof typeof ACTIONS;

/** Measures common actions with 300 ms between the dashboard and Apache's server, also for the checkout `against`. */
export async function measureFar(
  browser: Browser,
  repetitions: number,
  against: string | undefined,
  outcomes: Outcomes,
): Promise<void> {
  const server = await startServer({ kind: 'apache' });
  const network = await Relay.before(server.port);
  network.latencyMs = ROUND_TRIP_MS;
  try {
    await fill(server.address, repetitions);
    const ours = await roundTrips(browser, network.address, repetitions, undefined);
    const theirs =
      against === undefined ? null : await roundTrips(browser, network.address, repetitions, against);
    for (const [action, trips] of ours) {
      const { name, goal } = ACTIONS[action];
      outcomes.add({
        name: `${name}, in round trips of ${ROUND_TRIP_MS} ms`,
        reach: goal === null ? '' : `<= ${goal}`,
        figure: trips.toFixed(1) + (theirs === null ? '' : ` against ${theirs.get(action)?.toFixed(1)}`),
        isReached: goal === null ? null : trips <= goal,
      });
    }
  } finally {
    await network.close();
    await server.kill();
  }
}

/** Gives each repetition its own znodes, so that no cache answers. */
async function fill(address: string, repetitions: number): Promise<void> {
  const client = new ZooKeeper(address);
  await client.connect();
  for (let n = 0; n < repetitions; n += 1) {
    for (const path of [`/folder${n}`, `/tree${n}`, ...DEEP.map((below) => `/tree${n}/${below}`)])
      await client.create(path);
    await Promise.all(
      Array.from({ length: CHILDREN }, (_, at) => client.create(`/folder${n}/key${at}`, 'value')),
    );
  }
  await client.close();
}

/** Returns the shortest time of each action, because other work on the machine can only add to it. */
async function roundTrips(
  browser: Browser,
  address: string,
  repetitions: number,
  checkout: string | undefined,
): Promise<Map<Action, number>> {
  const best = new Map<Action, number>();
  const timed = async <T>(action: Action, run: () => Promise<T>): Promise<T> => {
    const startedMs = performance.now();
    const result = await run();
    best.set(action, Math.min(best.get(action) ?? Infinity, (performance.now() - startedMs) / ROUND_TRIP_MS));
    return result;
  };
  const vivarium = await Vivarium.ofCheckout(
    freshDirectory('far'),
    checkout,
    '--connect',
    address,
    '--admin-port',
    '0',
  );
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 } });
  page.setDefaultTimeout(120_000);
  const rowOf = (path: string): string => `[role=treeitem][data-path="${path}"]`;
  // A locator would poll at intervals of up to half a second.
  const shown = (selector: string) =>
    page.waitForFunction(
      (wanted) => (globalThis as unknown as InPage).document.querySelector(wanted),
      selector,
    );
  try {
    // Sign in without the page, whose requests would compete with those that are measured.
    await vivarium.open(page, '/favicon.svg');
    const api = DashboardClient.beside(vivarium);
    await api.until('a session', ({ client }) => client.state === 'connected');
    for (let turn = 0; turn < 4 * repetitions; turn += 1) {
      const n = turn % repetitions;
      const path = `/folder${n}/key${turn}`;
      const { stat } = await timed('open', () => api.get<NodeView>('/api/tree/node', { path }));
      await timed('list', () => api.get('/api/tree/children', { path: `/folder${n}` }));
      const body = {
        path,
        data: 'bmV3',
        version: stat.version,
        czxid: stat.czxid,
        guard: { reviewed: true },
      };
      await timed('save', () => api.post<SetResult>('/api/tree/set', body));
    }
    await vivarium.open(page, '/c/local/tree');
    await page.locator('[data-child=folder0]').waitFor();
    for (let n = 0; n < repetitions; n += 1) {
      await timed('table', () =>
        Promise.all([page.locator(rowOf(`/folder${n}`)).dispatchEvent('click'), shown('[data-child=key0]')]),
      );
      const deep = `/tree${n}/${DEEP.at(-1)}`;
      await page.getByTestId('node-path').locator('b').click();
      await page.keyboard.insertText(deep);
      await timed('deep', () => Promise.all([page.keyboard.press('Enter'), shown(rowOf(deep))]));
    }
    return best;
  } finally {
    await page.close();
    await vivarium.discard();
  }
}

interface InPage {
  readonly document: { querySelector(selector: string): unknown };
}
