import { type FindingLevel, keeperReleaseOf } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { localizeCommon } from '../../engine/localize.ts';
import { measured } from '../../engine/measured.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { status } from '../../facts/status.ts';
import { zxids } from '../../facts/zxid-counter.ts';
import { localize } from './localize.ts';

const END = 2 ** 32;
/** A rate needs this much history, ms. */
const RATE_MS = 5_000;
/** While less than half is used, only this much history justifies a forecast: the writes may be a burst. */
const FORECAST_MS = 6 * HOUR_MS;
/** So few transactions can be used up at any moment. */
const LAST = 1_000_000;

export const zxidRollover = defineRule({
  id: 'zxid-rollover',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.zxidRollover.title),
  when: 'the percentage of the 32-bit zxid counter in use exceeds the limit, or the counter will run out within 30 days',
  limit: 90,
  command: 'vivarium status --connect HOST:PORT',
  procedure: 'restart',
  needs: { status, zxids },
  check({ status: { members, standing }, zxids }, { limit }) {
    // A standalone server counts on into the epoch, and Keeper's counter has 64 bits.
    if (standing.verdict.kind === 'standalone' || keeperReleaseOf(members) !== null)
      return { isUnused: true };
    const last = zxids.at(-1);
    if (last === undefined)
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    const first = zxids.find(({ value }) => value >> 32n === last.value >> 32n) ?? last;
    const left = END - Number(BigInt.asUintN(32, last.value));
    const percent = 100 * (1 - left / END);
    const spanMs = last.atMs - first.atMs;
    const perSecond = spanMs < RATE_MS ? 0 : Math.max(0, (1_000 * Number(last.value - first.value)) / spanMs);
    const isForecast = perSecond > 0 && (percent >= Math.min(50, limit) || spanMs >= FORECAST_MS);
    const leftMs = isForecast ? (1_000 * left) / perSecond : Number.POSITIVE_INFINITY;
    let level: FindingLevel;
    if (left <= LAST || leftMs <= 48 * HOUR_MS) level = 'now';
    else if (percent >= limit || leftMs <= 30 * 24 * HOUR_MS) level = 'soon';
    else return measured(Math.floor(percent), limit, '%');
    const zxid = `0x${last.value.toString(16)}`;
    const texts = localize((t) => t.zxidRollover.found({ zxid, left, perSecond, spanMs, leftMs }));
    return {
      findings: [
        {
          ...aboutEnsemble(members),
          level,
          value: Math.floor(percent),
          ...(leftMs < 3_650 * 24 * HOUR_MS ? { dueMs: Math.round(last.atMs + leftMs) } : {}),
          texts,
        },
      ],
    };
  },
});
