import type { AlertRule } from '@vivarium/contract';
import type { MemberSample } from '../../history/series/member-sample.ts';
import type { Facts, MemberFacts } from './facts.ts';

/**
 * Result of evaluating an alert rule. If data is missing, a rule returns no `Finding` and the alert keeps its state.
 */
export interface Finding {
  /** Name of the member or server; null for the whole ensemble. */
  readonly about: string | null;
  readonly holds: boolean;
  readonly value: number | null;
}

export interface Rule {
  /** Time for which the problem must last before it is reported. */
  readonly forMs: number;
  /** Time for which the problem must be gone before its end is reported, to prevent flapping. */
  readonly calmMs: number;
  /** Threshold for the value that the rule measures; null if the rule has none. */
  readonly limit: number | null;
  check(facts: Facts, limit: number): readonly Finding[];
}

const S = 1_000;
const MIN = 60 * S;
const HOUR = 60 * MIN;
const DAY = 24 * HOUR;

/** Time window in which leader changes are counted, ms. */
const CHANGES_MS = 10 * MIN;
/**
 * Default limit of the `lag` rule, in transactions. Members are polled at different times, so a small lag is normal.
 */
const LAG_MIN = 500;
/**
 * The growth rule treats yesterday's tree as having at least this many znodes. Otherwise any new data in a small tree
 * would count as large growth.
 */
const ZNODES_MIN = 50_000;
/** Samples older than this are ignored as stale. */
const SAMPLE_AGE_MS = 30 * S;

/** All rules with their default limits. */
export const RULES: Readonly<Record<AlertRule, Rule>> = {
  'no-leader': {
    forMs: 10 * S,
    calmMs: 5 * S,
    limit: null,
    check: ({ isLed }) => (isLed === null ? [] : [{ about: null, holds: !isLed, value: null }]),
  },
  // Wait longer than syncLimit (10 s by default), after which a leader that is cut off from its followers steps down.
  'two-leaders': {
    forMs: 15 * S,
    calmMs: 15 * S,
    limit: null,
    check({ members }) {
      const leaders = members.filter(({ leads }) => leads).length;
      return [{ about: null, holds: leaders > 1, value: leaders }];
    },
  },
  'member-silent': {
    forMs: MIN,
    calmMs: 10 * S,
    limit: null,
    check: ({ members }) =>
      members.flatMap(({ name, isSilent }) =>
        isSilent === null ? [] : [{ about: name, holds: isSilent, value: null }],
      ),
  },
  'leader-changes': {
    forMs: 0,
    calmMs: MIN,
    limit: 2,
    check({ elections, nowMs }, limit) {
      const recent = elections.filter((atMs) => nowMs - atMs < CHANGES_MS).length;
      return [{ about: null, holds: recent > limit, value: recent }];
    },
  },
  outstanding: { forMs: MIN, calmMs: MIN, limit: 10, check: exceeds(({ outstanding }) => outstanding) },
  fsync: { forMs: 5 * MIN, calmMs: 5 * MIN, limit: 90, check: exceeds(({ fsyncMs }) => fsyncMs) },
  'open-files': {
    forMs: MIN,
    calmMs: 5 * MIN,
    limit: 85,
    check: exceeds(({ openFiles, openFilesMax }) =>
      openFiles === undefined || !openFilesMax ? undefined : (100 * openFiles) / openFilesMax,
    ),
  },
  lag: {
    forMs: MIN,
    calmMs: MIN,
    limit: LAG_MIN,
    check: ({ members, nowMs }, limit) =>
      members.flatMap(({ name, samples: [newest, before] }) => {
        const lag = newest?.values.lag;
        const earlier = before?.values.lag;
        if (newest === undefined || nowMs - newest.atMs > SAMPLE_AGE_MS || lag === undefined) return [];
        return [{ about: name, holds: lag > limit && lag > (earlier ?? lag), value: lag }];
      }),
  },
  znodes: {
    forMs: 0,
    calmMs: HOUR,
    limit: 20,
    check({ znodes, znodesDayAgo }, limit) {
      if (znodes === null || znodesDayAgo === null) return [];
      const base = Math.max(znodesDayAgo, ZNODES_MIN);
      const percent = (100 * (znodes - znodesDayAgo)) / Math.max(1, znodesDayAgo);
      return [{ about: null, holds: znodes > base * (1 + limit / 100), value: Math.round(percent) }];
    },
  },
  certificate: {
    forMs: 0,
    calmMs: 0,
    limit: 14,
    // This limit is a minimum: the alert fires when a certificate has fewer days left.
    check: ({ certificates, nowMs }, days) =>
      certificates.map(({ name, endsMs }) => {
        const left = (endsMs - nowMs) / DAY;
        return { about: name, holds: left < days, value: Math.floor(left) };
      }),
  },
  audit: {
    forMs: 0,
    calmMs: MIN,
    limit: null,
    check: ({ canAudit }) => [{ about: null, holds: !canAudit, value: null }],
  },
  // This rule has no periodic check. `Alerts.report` sends the alert when an admin skips approval by a second person.
  'no-approval': { forMs: 0, calmMs: 0, limit: null, check: () => [] },
};

/** Creates a check that fires for each member whose latest metric, selected by `read`, exceeds the limit. */
function exceeds(read: (values: MemberSample['values']) => number | undefined): Rule['check'] {
  const findingOf = ({ name, samples }: MemberFacts, nowMs: number, limit: number): Finding[] => {
    const newest = samples[0];
    const value = newest === undefined ? undefined : read(newest.values);
    if (newest === undefined || value === undefined || nowMs - newest.atMs > SAMPLE_AGE_MS) return [];
    return [{ about: name, holds: value > limit, value: Math.round(value) }];
  };
  return ({ members, nowMs }, limit) => members.flatMap((member) => findingOf(member, nowMs, limit));
}
