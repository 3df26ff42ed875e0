// Compares what Activity and Health say about sessions with each other, and with how the sessions really ended.

import { type SessionRecords, sessionsOf } from '@vivarium/timeline';
import { wasUndisturbed } from './check-outages.ts';
import type { Pages } from './pages.ts';
import type { Performance } from './run-script.ts';
import { OWN_HOST } from './session-population.ts';
import { BUFFERED_MS } from './simulated-dashboard.ts';

/** The records of session ends are stored at this interval, ms. */
const STEP_MS = 1_000;
/** Waves of at least this many sessions are two rows if they are further apart than this, ms. */
const [WAVE_MIN, WAVES_APART_MS] = [10, 6_000];
const OWNERS_LISTED = 400;
/** A row may claim the expiries that came this long before or after it, ms. */
const AROUND_MS = 7_000;

const sum = (counts: readonly number[]): number => counts.reduce((all, each) => all + each, 0);
const numberIn = (text: string, pattern: RegExp): number =>
  Number(pattern.exec(text)?.[1]?.replaceAll(',', '') ?? 0);

/** Returns how many sessions a row of Activity says have ended, and how many of them it says have expired. */
function countsIn(text: string): { readonly ended: number; readonly expired: number } {
  const ended = /its session/.test(text) ? 1 : numberIn(text, /^(?:At least )?([\d,]+) sessions? /);
  const isAll = /^(At least )?[\d,]+ sessions? expired|its session expired/.test(text);
  return { ended, expired: isAll ? ended : numberIn(text, / · at least ([\d,]+) of them expired/) };
}

/** Returns each count in which the pages differ from each other or from the records. */
export function sessionContradictions(pages: Pages, { ends }: SessionRecords): string[] {
  const found: string[] = [];
  const compare = (what: string, ...counts: number[]): void => {
    if (new Set(counts).size > 1) found.push(`${what}: ${counts.join(' and ')}`);
  };
  const rows = pages.sessions.map(({ text }) => countsIn(text));
  const [ended, expired] = [sum(rows.map((row) => row.ended)), sum(rows.map((row) => row.expired))];
  const recorded = sum(ends.filter(({ isOwn }) => !isOwn).map(({ count }) => count));
  compare('ended sessions in the rows, on the tab and in the records', ended, pages.sessionCount, recorded);
  const known = ends.filter(({ how, isOwn }) => how === 'expired' && !isOwn);
  compare('expired sessions in the rows and the records', expired, sum(known.map(({ count }) => count)));
  const named = sum(pages.health.map((text) => numberIn(text, /([\d,]+) sessions? from the client/)));
  compare('expired sessions on Activity and Health', expired, named);
  const unknown = sum(pages.health.map((text) => numberIn(text, /([\d,]+) sessions? ended for an unknown/)));
  if (unknown > ended - expired) found.push(`Health has ${unknown} ends for an unknown reason`);
  return found;
}

/** Returns each record or count that the truth refutes, and each end that a poll saw and that has no record. */
export function sessionFalsehoods(
  { health }: Pages,
  { ends, expiries }: SessionRecords,
  performance: Performance,
): string[] {
  const { sessions, stage, offsets, startsMs, crashesMs } = performance;
  const { population, missedMs } = sessions;
  const found = new Set<string>();
  const holds = ({ fromMs, atMs }: (typeof expiries)[number], trueMs: number): boolean =>
    offsets.some(({ offsetMs }) => trueMs + offsetMs >= fromMs && trueMs + offsetMs <= atMs);
  const recorded = new Set<bigint>();
  for (const record of ends)
    for (const { session, host } of sessionsOf(record)) {
      const { clients: _clients, ...facts } = record;
      const report = (what: string) => found.add(`${what}: ${JSON.stringify(facts)}`);
      const { end, host: trueHost } = population.all.get(session)!;
      if (end === null) report('still open');
      else if (!holds(record, end.atMs)) report(`ended at ${end.atMs}, outside the bounds`);
      else if (record.how !== 'unknown' && record.how !== end.how) report(`was ${end.how}`);
      else if (end.atMs > startsMs.at(-1)! && record.atMs > stage.machine.wallMs())
        report('lies in the future');
      if (host !== null && host !== trueHost) report(`came from ${trueHost}`);
      if (recorded.has(session)) report('recorded twice');
      recorded.add(session);
    }
  for (const [session, atMs] of missedMs) {
    const isLost = crashesMs.some((crashMs) => crashMs >= atMs && crashMs - atMs <= STEP_MS + BUFFERED_MS);
    if (!recorded.has(session) && !isLost) found.add(`an end that was seen at ${atMs} has no record`);
  }
  const expired = [...population.all.values()].filter(({ end }) => end?.how === 'expired');
  for (const counted of expiries)
    if (counted.count > expired.filter(({ end }) => holds(counted, end!.atMs)).length)
      found.add(`fewer expired within ${JSON.stringify(counted)}`);
  const stated = health.filter((text) => /^(At least )?[\d,]+ sessions? (from .* )?expired/.test(text));
  for (const text of stated) {
    const hosts: string[] = /from /.test(text.split(' · ')[0]!) ? text.match(/10\.0\.0\.\d+/g)! : [];
    const meant = expired.filter(({ host }) =>
      hosts.length === 0 ? host !== OWN_HOST : hosts.includes(host),
    );
    const observed = meant.filter(({ id }) => recorded.has(id));
    const said = numberIn(text, /([\d,]+) session/);
    if (said > meant.length || (said < observed.length && !text.startsWith('At least')))
      found.add(`${meant.length} expired: ${text}`);
  }
  const summed = stated.filter((text) => !/ hosts expired/.test(text));
  const total = sum(summed.map((text) => numberIn(text, /([\d,]+) session/)));
  if (total > expired.length) found.add('Health counts a session twice');
  // No script is long enough for an expiry to leave Health.
  if (total < performance.statedExpiries)
    found.add(`Health's count fell from ${performance.statedExpiries} to ${total}`);
  performance.statedExpiries = Math.max(performance.statedExpiries, total);
  return [...found];
}

/** Returns each row of Activity that misdates its sessions or joins two waves. */
export function waveFaults({ sessions: rows }: Pages, performance: Performance): string[] {
  const { sessions, offsets, disturbances } = performance;
  // A changed clock leaves the watch's lines where they are.
  if (offsets.length > 1) return [];
  const { offsetMs } = offsets[0]!;
  const ended = [...sessions.population.all.values()]
    .flatMap(({ end, path }) => (end === null ? [] : { ...end, isWatched: path !== null }))
    .sort((a, b) => a.atMs - b.atMs);
  return rows.flatMap(({ entry, text }) => {
    if (entry.kind !== 'sessionEnd') return [];
    const { count = 1, atMs, firstAtMs = atMs, endedAfterMs = firstAtMs } = entry;
    const [fromMs, toMs] = [Math.min(endedAfterMs, firstAtMs) - offsetMs, atMs - offsetMs];
    const within = ended.filter((each) => each.atMs >= fromMs - STEP_MS && each.atMs <= toMs + STEP_MS);
    if (within.length < count) return `only ${within.length} sessions ended at the time of "${text}"`;
    const around = ended.filter(
      (each) => each.how === 'expired' && each.atMs >= fromMs - AROUND_MS && each.atMs <= toMs + AROUND_MS,
    );
    if (around.length < (entry.leaderCount ?? 0)) return `only ${around.length} expired around "${text}"`;
    const isSeen = disturbances.length === 0 || wasUndisturbed(performance, fromMs - 60_000, toMs);
    if (!isSeen || !within.every(({ isWatched }) => isWatched)) return [];
    const split = within.findIndex((each, at) => at > 0 && each.atMs - within[at - 1]!.atMs > WAVES_APART_MS);
    const sizes = [split, within.length - split];
    return Math.min(...sizes) >= WAVE_MIN && count > Math.max(...sizes)
      ? `two waves are one row: ${text}`
      : [];
  });
}

/** The Sessions page lists the recorded owners of ephemeral znodes, with the cause that Activity gives. */
export function endedListFaults(
  { ended }: Pages,
  { ends }: SessionRecords,
  performance: Performance,
): string[] {
  const recorded = new Map(
    ends.flatMap((end) =>
      sessionsOf(end).flatMap((each) => (each.ephemerals ? [[each.session, end.how]] : [])),
    ),
  );
  const wrong = ended.filter(({ id, how, paths }) => {
    const { path } = performance.sessions.population.all.get(BigInt(id!))!;
    return how !== recorded.get(BigInt(id!)) || paths.some((each) => each !== path);
  });
  const { sessions, disturbances, crashesMs, offsets } = performance;
  const stop = disturbances.at(-1);
  const isContinued =
    stop?.isRestart &&
    !crashesMs.includes(stop.fromMs) &&
    offsets.length === 1 &&
    sessions.dumpedMs >= stop.toMs;
  // These were in the last `dump` before the stop, and this run has had one without them.
  const forgotten = (isContinued ? [...sessions.dumpedAtStop] : []).filter((id) => {
    const { path, end } = sessions.population.all.get(id)!;
    return path !== null && end !== null && end.atMs < sessions.dumpedMs && !recorded.has(id);
  });
  return [
    forgotten.length === 0 ? [] : `${forgotten.length} owners that ended around the stop have no record`,
    ended.length === Math.min(recorded.size, OWNERS_LISTED)
      ? []
      : `${ended.length} of ${recorded.size} owners are listed`,
    wrong.slice(0, 1).map((each) => `not as recorded: ${JSON.stringify(each)}`),
  ].flat();
}
