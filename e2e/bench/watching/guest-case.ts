import { setTimeout as delay } from 'node:timers/promises';
import { startChromium } from '../../harness/chromium.ts';
import { DAILY_TREE, dailyTree } from '../daily-tree.ts';
import { ms, type Outcomes } from '../dashboard/outcome.ts';
import { cpuSeconds } from '../dashboard/stage.ts';
import { launcherOf } from './dashboard.ts';
import type { Site, Watcher } from './site.ts';
import { count, megabytes } from './tally.ts';

const MINUTE_MS = 60_000;
const REQUESTS_MAX = { atStart: 1_000, atRest: 500 };
const CPU_SHARE_MAX = 0.4;
const KAFKA = { kind: 'kafka', root: DAILY_TREE.kafka.root };

type Cost = Readonly<Record<'requests' | 'operations' | 'replyBytes' | 'cpuMs', number>>;
type Guest = Pick<Watcher, 'tally' | 'dashboard'>;

export interface GuestOptions {
  readonly restMinutes: number;
  /** A built checkout whose dashboard runs at the same time. */
  readonly against: string | undefined;
  /** Whether the goals for the start and for the CPU time apply to this server. */
  readonly isCurrent: boolean;
}

function costSoFar({ tally: { requests, operations, replyBytes }, dashboard }: Guest): Cost {
  return { requests, operations, replyBytes, cpuMs: 1_000 * cpuSeconds(dashboard.pid) };
}

async function costPerMinute(guest: Guest, minutes: number): Promise<Cost> {
  const before = costSoFar(guest);
  await delay(minutes * MINUTE_MS);
  const after = costSoFar(guest);
  const rate = (key: keyof Cost): number => (after[key] - before[key]) / minutes;
  return {
    requests: rate('requests'),
    operations: rate('operations'),
    replyBytes: rate('replyBytes'),
    cpuMs: rate('cpuMs'),
  };
}

const trafficText = ({ requests, operations, replyBytes }: Cost): string =>
  `${count(requests)} (${count(operations)} operations, ${megabytes(replyBytes)})`;

/** Measures a dashboard on the daily tree: for two minutes with only Tree open, and then without a page. */
export async function measureGuest(site: Site, outcomes: Outcomes, options: GuestOptions): Promise<void> {
  const { restMinutes, against, isCurrent } = options;
  const note = (name: string, figure: string, value = 0, goal: number | null = null): void =>
    outcomes.add({
      name: `${site.server.kind}: ${name}`,
      reach: goal === null ? '' : `<= ${goal}`,
      figure,
      isReached: goal === null ? null : value <= goal,
    });
  const noteRequests = (when: string, costs: readonly Cost[], goal: number | null = null): void =>
    note(`requests ${when}`, costs.map(trafficText).join(' against '), costs[0]?.requests, goal);

  await site.processes.fill(dailyTree());
  const launchers = against === undefined ? [undefined] : [undefined, launcherOf(against)];
  const guests = await Promise.all(launchers.map((launcher) => site.start(KAFKA, launcher)));
  const firstMinute = delay(MINUTE_MS).then(() => guests.map(costSoFar));
  const browser = await startChromium();
  try {
    for (const { dashboard } of guests) await dashboard.showTree(await browser.newPage());
    noteRequests('in the first minute', await firstMinute);
    // On a busy machine, the first checks slow down and reach into the second minute.
    await delay(MINUTE_MS);
    noteRequests('in the first two minutes', guests.map(costSoFar), isCurrent ? REQUESTS_MAX.atStart : null);
  } finally {
    await browser.close();
  }

  const atRest = await Promise.all(guests.map((guest) => costPerMinute(guest, restMinutes)));
  noteRequests('a minute at rest', atRest, REQUESTS_MAX.atRest);
  const [ours = 0, other] = atRest.map(({ cpuMs }) => cpuMs);
  const cpu =
    other === undefined ? ms(ours) : `${(ours / other).toFixed(2)}: ${ms(ours)} against ${ms(other)}`;
  note('CPU time a minute at rest', cpu, ours / (other ?? 1), other && isCurrent ? CPU_SHARE_MAX : null);

  await site.processes.client().setData(DAILY_TREE.config.root, 'changed');
  noteRequests(
    'in the minute after a write',
    await Promise.all(guests.map((guest) => costPerMinute(guest, 1))),
  );

  // Each dashboard knows the server by the port of its own relay.
  const findingsOf = async ({ dashboard }: Guest) =>
    (await dashboard.findings()).map((each) => each.replaceAll(/:\d+/g, ''));
  const [found = [], expected = []] = await Promise.all(guests.map(findingsOf));
  if (found.length === 0) throw new Error('the open ACLs of the tree were not found');
  const lost = expected.filter((finding) => !found.includes(finding));
  if (against !== undefined)
    note(
      'findings that only the other checkout has',
      [`${lost.length} of ${expected.length}`, ...lost].join(', '),
      lost.length,
      0,
    );
}
