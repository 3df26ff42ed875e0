import type { GrowthView, SeriesPage } from '@vivarium/contract';
import { systemClock } from '@vivarium/observe';
import { servesClients } from '@vivarium/timeline';
import { givenName, storedName } from '../../source/ensemble/members/pod-names.ts';
import type { SessionEnds } from '../../source/sessions/session-ends.ts';
import type { EventLog } from '../activity/store/event-log.ts';
import { type IncidentFigures, IncidentTotals } from './incident-totals.ts';
import type { MemberSample, SampleValues } from './member-sample.ts';
import { stateSpansOf, withStates } from './member-states.ts';
import { dropUnused, type QueryRange, Recorder } from './recorder.ts';
import { type SampleClock, Sampler } from './sampler.ts';
import { SubtreeGrowth } from './subtree-growth.ts';
import { SupplementalMetrics, type SupplementalMetricsDeps } from './supplemental-metrics.ts';

/** The metrics of all members over time. */
export interface Series {
  /** Calls `listener` with each new sample, every ten seconds per member. Returns a function that unsubscribes. */
  onSample(listener: (sample: MemberSample) => void): () => void;
  /** Returns the recorded metrics of the current members for a time range. */
  read(wanted: QueryRange): Promise<SeriesPage>;
  /** Like `read`, with the members' states and short stalls. It costs more, because it unpacks the event log. */
  readWithStates(wanted: QueryRange): Promise<SeriesPage>;
  /** Returns the subtrees that are growing. Requires the observer tap, which receives the leader's transactions. */
  growth(): Promise<GrowthView>;
  /** Returns a member's latest metrics that come from other data sources than its own status. */
  supplemental(member: number, leads: boolean): SampleValues;
  incidents(): IncidentFigures;
  close(): Promise<void>;
}

export interface SeriesDeps extends SupplementalMetricsDeps {
  /** Folder for the metrics. */
  readonly dir: string;
  readonly eventLog: Pick<EventLog, 'events' | 'missedElections'>;
  readonly sessionEnds: Pick<SessionEnds, 'records' | 'seesExpiries'>;
  readonly wallMs: () => number;
  readonly log: (text: string) => void;
}

export async function openSeries(
  { dir, eventLog, sessionEnds, wallMs, log, ...deps }: SeriesDeps,
  clock: SampleClock = systemClock,
): Promise<Series> {
  const listeners = new Set<(sample: MemberSample) => void>();
  const beside = new SupplementalMetrics(deps, () => clock.nowMs());
  const {
    status: { viewModel },
    transactions,
  } = deps;
  await dropUnused(dir, wallMs()).catch((error) => log(`Old metrics could not be deleted: ${error}`));
  const recorder = new Recorder({ dir, wallMs: () => clock.wallMs(), log });
  const growth = await SubtreeGrowth.open({
    dir,
    clock,
    counts: () => (transactions.replica() === null ? null : transactions.counts),
    log,
  });
  const notify = (sample: MemberSample): void => {
    for (const listener of [...listeners]) {
      try {
        listener(sample);
      } catch (error) {
        log(`Could not process a metrics sample from ${viewModel.nameOf(sample.member)}: ${error}`);
      }
    }
  };
  const storedAs = (id: number): string => {
    const { members } = viewModel.current;
    const member = members.find((each) => each.id === id);
    return member === undefined ? String(id) : givenName(member);
  };
  const totals = new IncidentTotals({
    view: () => viewModel.current,
    sessions: () => sessionEnds.records,
    seesExpiries: () => sessionEnds.seesExpiries,
    missedElections: () => eventLog.missedElections,
    wallMs,
  });
  const sampler = new Sampler({
    clock,
    view: () => viewModel.current,
    beside: (member, leads) => beside.of(member, leads),
    onSamples(samples) {
      totals.update();
      for (const sample of samples) {
        void recorder.write(storedAs(sample.member), sample.atMs, sample.values);
        notify(sample);
      }
    },
  });
  const read = (wanted: QueryRange): Promise<SeriesPage> =>
    recorder.page(
      viewModel.current.members.map(({ id, name }) => ({ id, name, storedAs: storedAs(id) })),
      wanted,
    );
  return {
    onSample(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    growth: () => growth.view(),
    supplemental: (member, leads) => beside.of(member, leads),
    incidents: () => totals.update(),
    read,
    async readWithStates(wanted) {
      const page = await read(wanted);
      const { events } = eventLog;
      const current = viewModel.current.members;
      const members = page.members.map((series) => {
        const member = current.find(({ id }) => id === series.id);
        const names = member === undefined ? [] : [member.name, storedName(member, current)];
        const complete = withStates(series, stateSpansOf(events, names, wallMs()), page);
        if (member !== undefined && servesClients(member))
          complete.hasCurrentLatency = member.figures?.requests !== undefined;
        return complete;
      });
      return { ...page, members, polledEveryMs: Math.round(sampler.spanMs) };
    },
    async close() {
      listeners.clear();
      sampler.close();
      await Promise.all([recorder.close(), growth.close()]);
    },
  };
}
