/**
 * A time as a member prints it. It cannot be converted directly, because its zone is an ambiguous
 * abbreviation ("CST").
 */
export interface PrintedTime {
  /** Date and time, parsed as if `zone` were UTC, ms since 1970. */
  readonly ms: number;
  readonly zone: string;
}

/** A time in a member's answer that is known to lie in the future, such as a session's expiry. */
export interface ComingTime {
  readonly time: PrintedTime;
  /** Upper bound on how far in the future the time is, ms; null if there is no bound. */
  readonly withinMs: number | null;
}

/** All current offsets from UTC are multiples of this. */
const ZONE_STEP_MS = 15 * 60_000;
const ZONE_MAX_MS = 15 * 3_600_000;
/** Tolerance for the clock offset, ms. Printed times are in whole seconds, and the answer takes time to arrive. */
const SLACK_MS = 2_000;
/**
 * Maximum uncertainty of a member's clock offset, ms. Session timeouts are only seconds long, so a rougher estimate
 * would be useless.
 */
const BLUR_MAX_MS = 10_000;

/**
 * Converts times from a member's clock to ours without knowing the member's time zone. Each listed session expires
 * between now and one session timeout from now, which gives a range for the offset between the two clocks. If that
 * range contains a time zone offset, that offset is used. Otherwise the clocks really differ, as on ZooKeeper 3.4,
 * which prints the time since its machine started. The middle of the range is then used, if the range is narrow.
 *
 * @param nowMs our clock when the answer arrived
 * @returns a function that converts a printed time to ms on our clock, or to null if the offset is unknown
 */
export function serverClock(
  coming: readonly ComingTime[],
  nowMs: number,
): (time: PrintedTime) => number | null {
  // When daylight saving time starts or ends, one answer may contain times of two zones.
  const ranges = new Map<string, { least: number; most: number }>();
  for (const { time, withinMs } of coming) {
    const range = ranges.get(time.zone) ?? {
      least: Number.NEGATIVE_INFINITY,
      most: Number.POSITIVE_INFINITY,
    };
    ranges.set(time.zone, range);
    range.most = Math.min(range.most, time.ms - nowMs);
    if (withinMs !== null) range.least = Math.max(range.least, time.ms - nowMs - withinMs);
  }
  const aheadMs = new Map([...ranges].map(([zone, { least, most }]) => [zone, differenceIn(least, most)]));
  return ({ ms, zone }) => {
    const ahead = aheadMs.get(zone) ?? null;
    return ahead === null ? null : ms - ahead;
  };
}

function differenceIn(least: number, most: number): number | null {
  const width = most - least;
  if (width < -2 * SLACK_MS || width >= ZONE_STEP_MS) return null;
  const middle = (least + most) / 2;
  const offset = Math.round(middle / ZONE_STEP_MS) * ZONE_STEP_MS;
  const isPossible = offset >= least - SLACK_MS && offset <= most + SLACK_MS;
  if (isPossible && Math.abs(offset) <= ZONE_MAX_MS) return offset;
  return width <= BLUR_MAX_MS ? Math.round(middle) : null;
}
