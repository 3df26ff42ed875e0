import { availableParallelism } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import { installApacheVersion, Relay, type RunningServer, startServer } from '../../harness/index.ts';
import { Outcomes, quantile, spread } from '../dashboard/outcome.ts';
import { summarize } from '../figures.ts';
import { backup, bare, grow, type Purpose, search, type Tree } from './readers.ts';

const LINK_MS = 20;
const PURPOSES: readonly Purpose[] = ['search', 'backup'];
const NAMES = { search: 'search of all values', backup: 'backup by walk' };

interface Run {
  readonly outcomes: Outcomes;
  readonly znodes: number;
  readonly repetitions: number;
  readonly wanted: (cell: string) => boolean;
}

/** Measures how fast a whole tree is read without the tap, and prints the table. Returns whether all goals are reached. */
export async function measureReading(
  isQuick: boolean,
  repetitions: number,
  wanted: (cell: string) => boolean,
): Promise<boolean> {
  const run: Run = { outcomes: new Outcomes(), znodes: isQuick ? 20_000 : 200_000, repetitions, wanted };
  if (['search', 'backup', 'link', 'guest', 'growth'].some(wanted)) {
    await withTree(run, '3.9.6', async (tree, server) => {
      if (wanted('search')) await compare(run, tree, 'search', '', 2);
      if (wanted('backup')) await compare(run, tree, 'backup', '', 1.2);
      if (wanted('link')) await overLink(run, tree, server);
      if (wanted('guest')) await asGuest(run, tree);
      if (wanted('growth')) await tenfold(run, tree);
    });
  }
  if (wanted('old')) {
    await withTree(run, '3.4.14', async (tree) => {
      for (const purpose of PURPOSES) await compare(run, tree, purpose, ', Apache 3.4.14', 2);
    });
  }
  console.log(
    `\nApache 3.9.6, ${run.znodes.toLocaleString('en-US')} znodes, ${availableParallelism()} cores, ` +
      `Node ${process.versions.node}, whole processes, in turn, median of ${repetitions}\n\n${run.outcomes.table()}`,
  );
  const missed = run.outcomes.missed();
  console.log(missed.length === 0 ? '\nEvery goal is reached.' : `\nNot reached: ${missed.join('; ')}`);
  return missed.length === 0;
}

async function withTree(
  { znodes }: Run,
  version: '3.9.6' | '3.4.14',
  use: (tree: Tree, server: RunningServer) => Promise<void>,
): Promise<void> {
  await installApacheVersion(version);
  const server = await startServer({ kind: `apache-${version}` });
  try {
    await grow(server.address, 0, znodes);
    const tree = { address: server.address, znodes, hasMultiRead: version !== '3.4.14' };
    // Let the JVM compile its read path, so that whoever reads first is not slower.
    await bare(tree, 'backup');
    await use(tree, server);
  } finally {
    await server.stop();
  }
}

/** Adds a row with the ratio of two medians. */
function note(
  { outcomes }: Run,
  name: string,
  goal: number,
  pair: readonly [number[], number[]],
  shown = spread,
) {
  const ratio = summarize(pair[0]).median / summarize(pair[1]).median;
  const figure = `${ratio.toFixed(2)}: ${shown(pair[0])} against ${shown(pair[1])}`;
  outcomes.add({ name, reach: `<= ${goal}`, figure, isReached: ratio <= goal });
}

async function compare(run: Run, tree: Tree, purpose: Purpose, where: string, goal: number): Promise<void> {
  const [ours, theirs]: [number[], number[]] = [[], []];
  while (ours.length < run.repetitions) {
    theirs.push(await bare(tree, purpose));
    ours.push(purpose === 'search' ? (await search(tree)).ms : await backup(tree));
  }
  note(run, `${NAMES[purpose]}${where}, against the bare reader`, goal, [ours, theirs]);
}

/** Runs once: these times are long, and nearly all waiting. */
async function overLink(run: Run, tree: Tree, { port }: RunningServer): Promise<void> {
  const link = await Relay.before(port);
  link.latencyMs = LINK_MS;
  const far = { ...tree, address: link.address };
  for (const purpose of PURPOSES)
    await compare({ ...run, repetitions: 1 }, far, purpose, `, ${LINK_MS} ms of delay (one run)`, 2);
  await link.close();
}

/** Measures another client, which sends a `get` one millisecond after each reply. */
async function asGuest(run: Run, tree: Tree): Promise<void> {
  const client = new ZooKeeper(tree.address);
  const p99During = async (work: Promise<unknown>): Promise<number> => {
    let isOver = false;
    const ended = work.finally(() => {
      isOver = true;
    });
    const tookMs: number[] = [];
    for (; !isOver; await delay(1)) {
      const startedMs = performance.now();
      await client.getData('/parent-0/child-1');
      tookMs.push(performance.now() - startedMs);
    }
    await ended;
    return quantile(tookMs, 0.99);
  };
  await p99During(delay(1_000));
  const [none, ours, theirs]: [number[], number[], number[]] = [[], [], []];
  while (ours.length < run.repetitions) {
    none.push(await p99During(delay(2_000)));
    ours.push(await p99During(search(tree)));
    theirs.push(await p99During(bare(tree, 'search')));
  }
  await client.close();
  const shown = (values: readonly number[]) => `${summarize(values).median.toFixed(2)} ms`;
  note(run, "p99 of another client's get during a search, against none", 3, [ours, none], shown);
  run.outcomes.add({
    name: 'the same p99 during the bare reader',
    reach: '',
    figure: shown(theirs),
    isReached: null,
  });
}

async function tenfold(run: Run, tree: Tree): Promise<void> {
  const searches = async (of: Tree) => {
    const all = [];
    while (all.length < run.repetitions) all.push(await search(of));
    return { ms: all.map(({ ms }) => ms), peakMiB: all.map(({ peakMiB }) => peakMiB) };
  };
  const small = await searches(tree);
  await grow(tree.address, tree.znodes, 10 * tree.znodes);
  const large = await searches({ ...tree, znodes: 10 * tree.znodes });
  note(run, 'ten times the znodes: time of a search', 12, [large.ms, small.ms]);
  const shown = (values: readonly number[]) => `${Math.round(summarize(values).median)} MiB`;
  note(run, 'ten times the znodes: peak memory of a search', 2, [large.peakMiB, small.peakMiB], shown);
}
