import type { ActivityKind } from '@vivarium/contract';
import { matching, oneOf, pathBelowRoot, rangeEnd, searchValidator, text } from './search-validator.ts';

export const ACTIVITY_KINDS = [
  'writes',
  'sessions',
  'members',
  'elections',
  'applications',
  'alerts',
] as const satisfies readonly ActivityKind[];

export const AUDIT_KINDS = ['job', 'write', 'control', 'guard'] as const;
export const LIVE_RANGES = ['15m', '1h', '24h', '7d', 'all'] as const;
export type LiveRange = (typeof LIVE_RANGES)[number];

const shortText = matching(/^.{1,100}$/s);

/**
 * State of the Activity page: the time range, the filters and the selected entry. If no range is set, the page is live.
 */
export const validateActivitySearch = searchValidator({
  /** Start and end of the time range, ms since 1970. */
  from: rangeEnd(0),
  to: rangeEnd(0),
  /** Without `from` and `to`: the length of the range that follows the present. Default: one hour. */
  last: oneOf(...LIVE_RANGES),
  /** Any text that a row must contain. */
  q: shortText,
  path: pathBelowRoot,
  /** Alias of the session to filter by. The URL never holds the session id, because that is a credential. */
  session: matching(/^s-[0-9a-f]{8}$/),
  /** Filter by client address: `host:port`, a host, or a network prefix such as `10.0.2.`. */
  client: shortText,
  who: shortText,
  /** Id of the application whose changes are shown. */
  application: text,
  /** `audit` and the kinds of its records show only the audit log, which `op` filters by operation. */
  kind: oneOf(...ACTIVITY_KINDS, 'audit', ...AUDIT_KINDS),
  op: text,
  /** The selected audit record, job or entry. */
  seq: text,
  job: text,
  sel: matching(/^[a-z0-9-]{1,64}$/),
});
export type ActivitySearch = ReturnType<typeof validateActivitySearch>;

/** Minimum length of the time range in a link to the Activity page, ms. */
const LEAST_MS = 120_000;

/** Returns the query parameters for a time range, widened to at least `LEAST_MS`. */
export function searchOfTime(fromMs: number, toMs: number): { from: string; to: string } {
  const moreMs = Math.max(0, LEAST_MS - (toMs - fromMs)) / 2;
  return { from: String(Math.floor(fromMs - moreMs)), to: String(Math.ceil(toMs + moreMs)) };
}
