// Runs Vivarium's own code from the status poll to the stored files, on the simulator's clock and network.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EnsembleObserver } from '@vivarium/observe';
import type { TimelineEvent } from '@vivarium/timeline';
import { EnsembleRecorder } from '../../apps/server/src/history/activity/record/ensemble-recorder.ts';
import { EventLog } from '../../apps/server/src/history/activity/store/event-log.ts';
import { FailoverLog } from '../../apps/server/src/source/ensemble/past/failover-log.ts';
import { EnsembleViewModel } from '../../apps/server/src/source/ensemble/views/view-model.ts';
import type { Stage } from '../../packages/sim/test/observer/faults.ts';
import { startObserver } from '../../packages/sim/test/observer/start-observer.ts';
import { followHealth, type SentAlert } from './simulated-health.ts';
import { openOwnSessions } from './simulated-own-sessions.ts';
import { followSessions, type SessionStage } from './simulated-sessions.ts';

/** The event log writes its lines after this long unless it is flushed, so a crash loses the newer ones, ms. */
export const BUFFERED_MS = 500;

export type SimulatedDashboard = Awaited<ReturnType<typeof startDashboard>>;

/** Starts one run of the dashboard on the files that earlier runs have left in `directory`. */
export async function startDashboard(
  stage: Stage,
  sessionStage: SessionStage,
  directory: string,
  alerts: SentAlert[],
) {
  const { machine } = stage;
  const wallMs = () => machine.wallMs();
  const log = await EventLog.open(directory, wallMs);
  /** When each line since the last flush was added to the log, by the monotonic clock. */
  const addedAtMs: number[] = [];
  const add = log.add.bind(log);
  log.add = (facts, atMs) => {
    addedAtMs.push(machine.nowMs());
    add(facts, atMs);
  };
  const flush = log.flush.bind(log);
  log.flush = () => {
    addedAtMs.length = 0;
    flush();
  };
  const elections = await FailoverLog.open(directory, wallMs);
  const earlier = elections.restore(log.earlierRecords());
  const viewModel = new EnsembleViewModel(
    { label: '', embedded: false, pollIntervalMs: 6_000 },
    wallMs(),
    earlier,
  );
  const recorder = new EnsembleRecorder(log);
  const observer = startObserver(stage, (options) => new EnsembleObserver({ ...options, earlier }));
  const record = (): void => {
    viewModel.update(observer.view);
    elections.update(observer.view);
    recorder.update(observer.view);
  };
  record();
  const unsubscribe = observer.subscribe(record);
  const status = {
    viewModel,
    mntr: (id: number) => observer.mntr(id),
    checkClock: () => observer.checkClock(),
    ownSessions: () => [],
    subscribe: (listener: (event: TimelineEvent) => void) =>
      observer.subscribe(({ event }) => listener(event)),
  };
  const clients = await openOwnSessions(stage, sessionStage, directory);
  const sessions = followSessions(stage, sessionStage, log, status, clients.own);
  const health = await followHealth(stage, status, directory, alerts);
  return {
    log,
    sessions,
    health,
    observer,
    viewModel,
    async stop(how: 'stop' | 'crash'): Promise<void> {
      sessions.stop(how);
      await clients.stop(how);
      unsubscribe();
      observer.stop();
      if (how === 'stop') recorder.close();
      // A crash loses what only closing writes.
      await Promise.all([log.close(), health.stop(), how === 'stop' ? elections.close() : elections.flush()]);
      const lost =
        how === 'stop' ? 0 : addedAtMs.filter((atMs) => machine.nowMs() - atMs < BUFFERED_MS).length;
      if (lost > 0) dropLastLines(join(directory, 'events.jsonl'), lost);
    },
  };
}

function dropLastLines(file: string, count: number): void {
  const lines = readFileSync(file, 'utf8').split(/(?<=\n)/);
  writeFileSync(file, lines.slice(0, -count).join(''));
}
