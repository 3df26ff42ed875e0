import { expect } from '@playwright/test';
import type { EnsembleView, FailoverSummary } from '@vivarium/contract';
import { hasQuorum } from '@vivarium/timeline';
import type { Pod } from '../../../harness/stateful-set.ts';
import type { Watcher } from './watcher.ts';

/** The cluster after a step has settled. */
export interface Truth {
  readonly leader: Pod;
  readonly epoch: number;
  readonly cutOff: readonly Pod[];
}

/** What really happened during one event. */
export interface Happened {
  /** The settled states, from before the event to its end. */
  readonly truths: readonly Truth[];
  /** Server ids of the members that were stopped. */
  readonly stopped: ReadonlySet<number>;
  /** The longest time between two acknowledged writes of an independent client. No outage was longer. */
  readonly longestPauseMs: number;
}

/** Expects a dashboard to show all that can be seen in its way, so that "unknown" is no way out. */
export async function expectSettled(
  { api, visible }: Watcher,
  { leader, epoch, cutOff }: Truth,
): Promise<void> {
  const { members, standing, client, failovers } = await api.view();
  const seen = visible.filter((pod) => pod.server !== null && !cutOff.includes(pod));
  expect(members.map(({ server }) => server).sort()).toEqual([1, 2, 3]);
  expect(
    members.flatMap(({ state, server, mode }) => (state === 'up' ? [`${server} ${mode}`] : [])).sort(),
  ).toEqual(seen.map((pod) => `${pod.sid} ${pod === leader ? 'leader' : 'follower'}`));
  expect(hasQuorum(standing.verdict), JSON.stringify(standing.verdict)).toBe(seen.length > 0 ? true : null);
  if (visible.some(({ server }) => server === null))
    expect(/^vivarium_healthy\S* (\d)$/m.exec(await api.text('/metrics'))?.[1], 'vivarium_healthy').not.toBe(
      '1',
    );
  if (seen.length === 0) return;
  const running = failovers.filter(({ state }) => state === 'running');
  expect([standing.epoch, standing.gapSinceMs, client.state, running]).toEqual([
    epoch,
    null,
    'connected',
    [],
  ]);
}

/** Returns what is false in the views that a dashboard showed during an event, from before it to its end. */
export function falseStatements(views: readonly EnsembleView[], happened: Happened): string[] {
  const [first, last] = [happened.truths[0]!, happened.truths.at(-1)!];
  const wasElected = last.epoch > first.epoch;
  const found = new Set<string>();
  for (const view of views) {
    const { verdict, gapSinceMs } = view.standing;
    for (const { state, server, name, cause } of view.members)
      if (state === 'down' && !happened.stopped.has(server ?? -1)) found.add(`${name} is down: ${cause}`);
    if (view.members.length !== 3) found.add(`there are ${view.members.length} members`);
    // Two members always run and reach each other.
    if (hasQuorum(verdict) === false && !(wasElected && verdict.kind === 'electing'))
      found.add(`the verdict is ${JSON.stringify(verdict)}`);
    if (!wasElected && gapSinceMs !== null) found.add('writes have stopped');
    if (!wasElected && recordsSince(views[0]!, view).length > 0) found.add('there is a failover');
  }
  const end = views.at(-1)!;
  const records = recordsSince(views[0]!, end);
  if (wasElected && records.at(-1)?.toEpoch !== last.epoch)
    found.add(`no record leads to epoch ${last.epoch}`);
  for (const [at, record] of records.entries())
    if (!isTrue(record, records[at - 1]?.toEpoch ?? first.epoch, end, happened))
      found.add(
        `false record, with writes paused for ${happened.longestPauseMs} ms: ${JSON.stringify(record)}`,
      );
  return [...found];
}

export function recordsSince(before: EnsembleView, now: EnsembleView): FailoverSummary[] {
  return now.failovers.filter(({ id }) => !before.failovers.some((each) => each.id === id));
}

function isTrue(
  record: FailoverSummary,
  earlierEpoch: number,
  view: EnsembleView,
  happened: Happened,
): boolean {
  const { fromEpoch, toEpoch, fromLeader, toLeader, gapBoundsMs, gapMs } = record;
  const mayHaveLed = (id: number | null, epoch: number | null): boolean => {
    const truth = happened.truths.find((each) => each.epoch === epoch);
    const named = view.members.find((member) => member.id === id);
    return id === null || truth === undefined || named?.server === truth.leader.sid;
  };
  const areLeadersTrue = mayHaveLed(fromLeader, fromEpoch) && mayHaveLed(toLeader, toEpoch);
  const isOutageTrue = (gapBoundsMs?.min ?? gapMs ?? 0) <= happened.longestPauseMs;
  return toEpoch !== null && toEpoch > earlierEpoch && areLeadersTrue && isOutageTrue;
}
