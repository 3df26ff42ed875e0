import type { DataSourceView, MemberView } from '@vivarium/contract';

export type RecordedPart = 'epoch' | 'leader' | 'outage' | 'figures' | 'votes' | 'sync' | 'sessions';

/** The versions whose `mntr` has the durations of an election. */
const WITH_FIGURES = /^3\.([6-9]|\d\d)\./;

/** Returns what the record of the next election will contain, with the data sources that work now. */
export function recordedParts(
  members: readonly MemberView[],
  sources: readonly Pick<DataSourceView, 'name' | 'state'>[],
): RecordedPart[] {
  const working = sources.flatMap(({ name, state }) => (state === 'on' ? name : []));
  if (working.includes('member-feed')) return ['leader', 'outage', 'votes', 'sync', 'sessions'];
  const voters = members.filter(({ role, server }) => role !== 'observer' && server !== null);
  const seesAll = voters.every(({ state, isShared }) => state !== 'unknown' && !isShared);
  const parts: RecordedPart[] = seesAll ? ['leader', 'outage'] : ['epoch'];
  if (members.some(({ figures, version }) => figures !== undefined && WITH_FIGURES.test(version ?? '')))
    parts.push('figures');
  if (working.includes('election-probe')) parts.push('votes');
  return parts;
}
