import { type Outage, outageTime } from '../src/index.ts';

/** Returns the record of a member that was down from `fromMs` until `toMs`. */
export function outageOf(
  member: string,
  fromMs: number,
  toMs: number | null,
  more: Partial<Outage> = {},
): Outage {
  return {
    id: `${member} ${fromMs}`,
    revision: 1,
    kind: 'member',
    member,
    condition: { state: 'down', reason: 'refused' },
    start: outageTime(fromMs),
    end: toMs === null ? null : outageTime(toMs),
    ending: toMs === null ? undefined : 'recovered',
    lengthMs: toMs === null ? null : toMs - fromMs,
    electionId: null,
    ...more,
  };
}
