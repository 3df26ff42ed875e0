import {
  type ElectionRow,
  electionRows,
  enEnsembleMessages,
  enHistoryMessages,
  otherOutages,
  translate,
} from '@vivarium/base';
import type { HistoryRow, ModeChange, StatusChanges } from '@vivarium/contract';
import { changesOf, drawnState, estimateOutage, liveLanes } from '@vivarium/timeline';
import { outageList } from '../../history/activity/format/events/outage-list.ts';
import type { EnsembleViewModel } from '../../source/ensemble/views/view-model.ts';
import { statusReportOf } from './status-report.ts';

/** `status --watch` polls twice a second, so it needs only the most recently changed rows. */
const ROWS_MAX = 20;

const t = translate(enEnsembleMessages);
const tFailover = translate(enHistoryMessages);

/** Returns the lanes and the History of the Failover page, from `sinceMs` on. */
export function statusChangesOf(viewModel: EnsembleViewModel, sinceMs: number): Omit<StatusChanges, 'nowMs'> {
  const ensemble = viewModel.view();
  const { current } = viewModel;
  // The event log stores these same records. Its other rows, elections between two runs, precede every watch.
  const outages = outageList({
    outages: new Map(current.outages?.map((each) => [each.id, each])),
    events: [],
  });
  const history = electionRows(otherOutages(outages, ensemble), { ensemble, t, tFailover })
    .filter((row) => endOf(row) >= sinceMs)
    .sort((a, b) => endOf(b) - endOf(a))
    .slice(0, ROWS_MAX)
    .map(historyRowOf)
    .sort((a, b) => a.atMs - b.atMs);
  const status = statusReportOf(current, ensemble.standing.spareAddresses);
  return { status, lanes: lanesOf(viewModel, sinceMs), history };
}

const endOf = ({ endMs }: ElectionRow): number => endMs ?? Number.MAX_SAFE_INTEGER;

function historyRowOf(row: ElectionRow): HistoryRow {
  const { record, key, sinceMs, latestMs, text, detail, downtime } = row;
  const failover = record !== undefined && 'cause' in record ? record : null;
  const estimate = failover === null || !downtime || failover.isUnobserved ? null : estimateOutage(failover);
  const otherType = row.isIncident ? 'outage' : 'unobserved';
  return {
    type: failover === null ? otherType : 'failover',
    id: String(key),
    atMs: Math.round(sinceMs),
    latestMs: latestMs === undefined ? null : Math.round(latestMs),
    isOngoing: row.endMs === null,
    text: detail === '' ? text : `${text} · ${detail}`,
    downtime: downtime || null,
    downtimeMs: estimate === null ? null : Math.round(estimate.ms),
  };
}

function lanesOf(viewModel: EnsembleViewModel, sinceMs: number): StatusChanges['lanes'] {
  const { members, failovers, standing } = viewModel.view();
  const drawn = liveLanes(members, failovers).members;
  const lanes = members.map(({ id, name, isShared }) => {
    const all = drawn.find((lane) => lane.id === id)?.changes ?? [];
    // An embedded member reports its changes with their exact times.
    const sightings = changesOf(viewModel.current, id).map((each) => ({
      state: drawnState(each),
      ms: each.seenMs ?? each.sinceMs,
    }));
    const changes = all
      .filter((_change, index) => (all[index + 1]?.tMs ?? Number.POSITIVE_INFINITY) > sinceMs)
      .map(({ tMs, state }): ModeChange => {
        const mode = isShared && state === 'follower' ? 'serving' : state;
        const seen = sightings.find((each) => each.state === state && each.ms >= tMs);
        return {
          atMs: Math.round(Math.max(tMs, sinceMs)),
          seenMs: seen === undefined ? null : Math.ceil(seen.ms),
          mode,
          text: t(`glyph.${mode}`),
        };
      });
    return { member: name, changes };
  });
  const removed = (standing.removedMembers ?? [])
    .filter(({ name, removedMs }) => removedMs > sinceMs && members.every((each) => each.name !== name))
    .map(({ name, removedMs }): StatusChanges['lanes'][number] => ({
      member: name,
      changes: [
        {
          atMs: Math.round(removedMs),
          seenMs: Math.ceil(removedMs),
          mode: 'removed',
          text: tFailover('removed'),
        },
      ],
    }));
  return [...lanes, ...removed];
}
