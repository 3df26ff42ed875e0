import {
  changesOf,
  type drawnState,
  type EnsembleView,
  isAnswering,
  isInSync,
  isSilent,
  isStale,
  isVoter,
  judgeStop,
  type MemberView,
  stateName,
} from '@vivarium/timeline';
import type { Report } from './invariants.ts';

/** Checks that the lanes, the verdict, the advice and the running record agree with each state. */
export function checkReaders(view: EnsembleView, report: Report): void {
  const { members, verdict, cuts } = view;
  const leader = verdict.kind === 'led' ? verdict.leader : null;
  const ensemble = { members, cuts, leader, isLeaderUnseen: verdict.kind === 'leaderUnseen' };
  const inSync = members.filter(
    (each) => isVoter(each) && isInSync(each) && (each.mode === 'follower' || each.id === leader),
  );
  if ('inStep' in verdict && verdict.inStep !== inSync.length)
    report('O21', `${inSync.length} voters are in sync, and the verdict counts ${verdict.inStep}`);
  for (const member of members) {
    const { id, condition } = member;
    const differs = (reader: string): void =>
      report('O21', `member ${id} is ${condition.state}/${condition.reason}, but not for ${reader}`);
    const advice = judgeStop(ensemble, id);
    if ('silent' in verdict && verdict.silent.some((each) => each.id === id) !== isSilent(member))
      differs('the verdict');
    if (
      advice === null ? isAnswering(member) : advice.inStep > inSync.filter((each) => !isStale(each)).length
    )
      differs('the advice');
    for (const reader of differingHistories(member, view)) differs(reader);
  }
}

function* differingHistories({ id, condition, mode }: MemberView, view: EnsembleView): Iterable<string> {
  // A member that is listed anew keeps its lane until it is asked.
  if (condition.reason === 'notAsked') return;
  const isAlike = (told: Parameters<typeof drawnState>[0]): boolean =>
    stateName(told) === stateName(condition) && (condition.state !== 'serving' || told.mode === mode);
  const change = changesOf(view, id).at(-1);
  if (change === undefined || !isAlike(change)) yield 'its live lane';
  const record = view.failovers.findLast(({ state }) => state === 'running');
  if (record === undefined) return;
  const lane = record.lanes.find(({ member }) => member === id);
  const bands = lane?.bands.map((band) => ({ state: 'unknown' as const, ...band })) ?? [];
  if (!bands.slice(-1).some(isAlike)) yield 'its lane in the record';
  const blamed = record.cause.absent?.find(({ member }) => member === id);
  if (blamed !== undefined && !bands.some((band) => stateName(band) === stateName(blamed))) yield 'the cause';
}
