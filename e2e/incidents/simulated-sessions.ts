// Runs Vivarium's own code from the answers to `cons` and `dump` to the records of session ends, and to their readers.

import type { ActivityPage } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { endedSessions } from '../../apps/server/src/features/sessions/ended-sessions.ts';
import type { CollectionPace } from '../../apps/server/src/health/engine/collector.ts';
import { FactStore } from '../../apps/server/src/health/engine/fact-store.ts';
import { sessionEnds } from '../../apps/server/src/health/facts/session-ends.ts';
import { readFeed } from '../../apps/server/src/history/activity/format/feed/activity-feed.ts';
import { EphemeralOwnerLookup } from '../../apps/server/src/history/activity/record/ephemeral-owners.ts';
import { CoverageRecorder } from '../../apps/server/src/history/activity/record/record-coverage.ts';
import { SeenChanges, WINDOW_MS } from '../../apps/server/src/history/activity/record/seen-changes.ts';
import { ClientRegistry } from '../../apps/server/src/history/activity/store/client-registry.ts';
import type { EventLog } from '../../apps/server/src/history/activity/store/event-log.ts';
import { sessionEndStore } from '../../apps/server/src/history/activity/store/session-end-store.ts';
import type { OwnSessions } from '../../apps/server/src/source/connection/own-sessions.ts';
import type { EnsembleViewModel } from '../../apps/server/src/source/ensemble/views/view-model.ts';
import type { ListReader } from '../../apps/server/src/source/four-letter/ask-members.ts';
import { SessionEnds } from '../../apps/server/src/source/sessions/session-ends.ts';
import { SessionSources } from '../../apps/server/src/source/sessions/session-sources.ts';
import type { Stage } from '../../packages/sim/test/observer/faults.ts';
import { OWN_SESSION, type SessionPopulation } from './session-population.ts';

/** The sessions of a run, and how often Health reads them. */
export interface SessionStage {
  readonly population: SessionPopulation;
  readonly pace: CollectionPace;
  /** The number of sessions that each run of the dashboard opens. */
  readonly ownCount: number;
  /** Whether the members reject `cons` and `dump`. */
  readonly isUnlisted: boolean;
  /** The true time at which a leader's `dump` first lacked a session that the same run of the dashboard had in one. */
  readonly missedMs: Map<bigint, number>;
  /** The true time of a leader's latest `dump`, and the sessions in the last one before the dashboard stopped. */
  dumpedMs: number;
  dumpedAtStop: readonly bigint[];
}

/** Stands in for the client of the four-letter commands. Its answers take no time. */
function askerOf({ world, machine }: Stage, { population, isUnlisted }: SessionStage) {
  const lists = (id: number): boolean => !isUnlisted && population.serves(id);
  const members = world.hosts.map(({ sid }) => ({ id: sid }));
  const askAll = async <T>({ word, text }: ListReader<T>, _timing: unknown, asked = members) => ({
    replies: asked
      .filter(({ id }) => lists(id))
      .map(({ id }) => {
        const list = text(word === 'cons' ? population.cons(id) : population.dump(id));
        return { member: id, list, atMs: machine.wallMs(), source: 'fourLetter' };
      }),
    blind: asked
      .filter(({ id }) => !lists(id))
      .map(({ id }) => ({ member: id, word, line: null, reason: { code: 'notAsked' } })),
  });
  return { members, askAll };
}

/** Returns a function to call when the dashboard stops. */
function noteMissed(sessions: SessionSources, { world }: Stage, stage: SessionStage): () => void {
  const { missedMs } = stage;
  let dumped: bigint[] = [];
  sessions.onDump((dumps) => {
    const { expiries } = dumps.find(({ list }) => list.expiries.get(OWN_SESSION))?.list ?? {};
    if (expiries === undefined) return;
    for (const id of dumped) if (!expiries.has(id)) missedMs.set(id, world.schedule.nowUs / 1_000);
    dumped = [...expiries.keys()];
    stage.dumpedMs = world.schedule.nowUs / 1_000;
  });
  return () => {
    stage.dumpedAtStop = dumped;
  };
}

export function followSessions(
  stage: Stage,
  sessionStage: SessionStage,
  log: EventLog,
  status: { readonly viewModel: EnsembleViewModel },
  own: OwnSessions,
) {
  const { machine } = stage;
  const { population, pace } = sessionStage;
  const wallMs = () => machine.wallMs();
  const sessions = new SessionSources({ fourLetter: askerOf(stage, sessionStage) as never });
  const isOwn = (id: bigint): boolean => id === OWN_SESSION || own.has(id);
  const source = {
    sessions,
    transactions: { history: null, listen: () => {} },
    writer: { clients: { hasOpened: isOwn, own: { sessions: own } } },
    status,
  };
  const aliases = { of: hex64 };
  const ends = new SessionEnds(source as never, sessionEndStore(log), wallMs);
  const facts = new FactStore([sessionEnds], { source, aliases, sessionEnds: ends } as never, wallMs);
  const applications = { clientOf: () => null, continueWith: () => {} };
  const clients = new ClientRegistry({ log, aliases: aliases as never, applications, isOwn });
  sessions.listen((lines) => {
    for (const { session, address } of lines) clients.note(session, address);
  });
  const noteStop = noteMissed(sessions, stage, sessionStage);
  const seen = new SeenChanges(log, () => false);
  const owners = new EphemeralOwnerLookup({ lastStat: () => undefined } as never);
  sessions.onDump((dumps) => owners.noteDumps(dumps));
  population.onEnd = ({ path }) => {
    if (path !== null && machine.isAwake)
      seen.add('delete', path, wallMs(), owners.deleted(path, 0, wallMs()));
  };
  const coverage = new CoverageRecorder(log);
  const step = (): void => {
    ends.step();
    coverage.update(ends.coverage);
  };
  const stops = [
    machine.every(1_000, step),
    machine.every(1_000, () => void facts.readDue(pace)),
    machine.every(WINDOW_MS, () => seen.flush()),
  ];
  const sources = {
    ...{ log, clients, aliases, wallMs, nameOf: status.viewModel.nameOf },
    unlogged: () => [...seen.open, ...coverage.open],
    ...{ actions: { between: async () => [], isCutSince: () => false }, newest: () => null },
    replica: () => null,
  };
  return {
    list: () => sessions.dumps(),
    /** Returns the Sessions tab of Activity, the list of ended sessions, and the fact from which Health reports expiries. */
    async read() {
      step();
      await facts.readDue('rest');
      const query = { from: '0', to: String(Number.MAX_SAFE_INTEGER), kind: 'sessions' } as const;
      const tab: ActivityPage = await readFeed(sources as never, query);
      const ended = endedSessions(
        { sessionEnds: ends, aliases: aliases as never, clientOf: () => null, wallMs },
        true,
      );
      return { tab, ended: ended?.sessions ?? [], signs: facts.latest(sessionEnds).value };
    },
    stop(how: 'stop' | 'crash'): void {
      for (const stop of stops) stop();
      facts.close();
      noteStop();
      population.onEnd = () => {};
      if (how === 'crash') return;
      ends.close();
      coverage.update(ends.coverage);
      coverage.close();
      seen.flush();
    },
  };
}
