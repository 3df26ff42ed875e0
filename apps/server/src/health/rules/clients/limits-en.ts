import { bytes, count, type FindingText, plural, span } from '@vivarium/base';
import { truncatedNames } from './listing.ts';
import type { RefusalCounterName } from './refusal-counters.ts';

export type LimitText = Pick<FindingText, 'text' | 'consequence' | 'fix'>;

const MEANINGS: Record<RefusalCounterName, LimitText> = {
  ensemble_auth_fail: {
    text: 'Clients that expect another ensemble are refused',
    consequence: 'Those clients cannot work.',
    fix: 'Compare their connect string and ensemble name with zookeeper.ensembleAuthName.',
  },
  unsuccessful_handshake: {
    text: 'TLS handshakes fail',
    consequence: 'Those clients cannot work, unless they are only checks of the port.',
    fix: 'Check the certificates and trust stores of both sides, and whether a client without TLS uses the TLS port.',
  },
  tls_handshake_exceeded: {
    text: 'Connections are refused during a flood of TLS handshakes',
    consequence: 'Clients need several attempts to connect.',
    fix: 'Look for clients that reconnect in a loop, and check zookeeper.netty.server.outstandingHandshake.limit.',
  },
  large_requests_rejected: {
    text: 'Large requests are refused',
    consequence: 'Their clients lose their connections.',
    fix: 'Find the clients that write large values, and check zookeeper.largeRequestThreshold and zookeeper.largeRequestMaxBytes.',
  },
  throttled_ops: {
    text: 'Requests are refused because they waited too long',
    consequence: 'Their clients get ThrottledOp.',
    fix: 'Find the busiest clients on the page Load, and check zookeeper.throttled_op_wait_time.',
  },
  stale_requests_dropped: {
    text: 'Requests are dropped because their clients have given up',
    consequence: 'Those requests were not carried out.',
    fix: 'Check whether the member is overloaded or its disk is slow.',
  },
  request_throttle_wait_count: {
    text: 'Requests wait at the request throttle',
    consequence: 'All clients of the member are delayed.',
    fix: 'Find the busiest clients on the page Load, and check zookeeper.request_throttle_max_requests.',
  },
  sessionless_connections_expired: {
    text: 'Connections stay open without asking for a session',
    consequence: 'They count toward maxClientCnxns until the member closes them.',
    fix: 'Look for a port scanner, or for a probe that does not close its connection.',
  },
  snapshot_rate_limited_count: {
    text: 'Requests for a snapshot are refused as too frequent',
    consequence: 'Those backups were not taken.',
    fix: 'Compare the schedules of your backups with zookeeper.admin.rateLimiterIntervalInMS.',
  },
  restore_rate_limited_count: {
    text: 'Requests for a restore are refused as too frequent',
    consequence: 'Those restores were not carried out.',
    fix: 'Find out who calls the command restore of the AdminServer.',
  },
  snapshot_error_count: {
    text: 'A snapshot through the AdminServer has failed',
    consequence: 'That backup is missing or incomplete.',
    fix: "Read the cause in the member's log, and check its free disk space.",
  },
  restore_error_count: {
    text: 'A restore through the AdminServer has failed',
    consequence: 'The member may not hold the tree that was meant.',
    fix: "Read the cause in the member's log.",
  },
  unrecoverable_error_count: {
    text: 'A critical thread has failed',
    consequence: 'The member stops serving, or has started again.',
    fix: 'Look for "Severe unrecoverable error" in the member\'s log.',
  },
  quit_leading_due_to_disloyal_voter: {
    text: 'A leader has resigned because its voters chose another',
    consequence: 'Writes stopped for another election.',
    fix: 'Check the network between the members.',
  },
};

const UNKNOWN: LimitText = {
  text: 'Refusals or errors are counted',
  consequence: 'Vivarium does not know this counter. Some requests or clients may fail.',
  fix: "Read the warnings of that time in the member's log.",
};

const QUOTA_FIX = 'Find the client that fills the subtree, and check whether the quota still fits its use.';

/** The texts of the rules about limits and refusals of the members. */
export const limitsEn = {
  serverRefusals: {
    title: 'Counters of refusals and errors',
    found(v: {
      name: string;
      known: RefusalCounterName | null;
      members: string;
      by: number;
      spanMs: number;
    }): FindingText {
      const meaning = v.known === null ? UNKNOWN : MEANINGS[v.known];
      return {
        ...meaning,
        text: `${meaning.text} at ${v.members}`,
        evidence: `${v.name} rose by ${count(v.by)} in ${span(v.spanMs, 'en')}.`,
        source: `mntr: ${v.name}`,
      };
    },
    logged: (v: {
      known: RefusalCounterName;
      name: string;
      path: string;
      line: string;
      hosts: readonly string[];
    }): FindingText => ({
      ...MEANINGS[v.known],
      text: `${MEANINGS[v.known].text} at ${v.name}${v.hosts.length === 0 ? '' : `, for ${truncatedNames(v.hosts, 'en')}`}`,
      evidence: `The log keeps saying: ${v.line}`,
      source: v.path,
    }),
  },
  quota: {
    title: 'Quotas',
    found(v: {
      path: string;
      refused: number;
      usage: { unit: 'count' | 'bytes'; used: number; limit: number } | null;
    }): FindingText {
      const { usage } = v;
      const amount = (n: number): string => (usage?.unit === 'bytes' ? bytes(n) : plural(n, 'znode'));
      return {
        text:
          v.refused > 0
            ? `A quota refuses writes below ${v.path}`
            : `The quota below ${v.path} is ${usage !== null && usage.used >= usage.limit ? '' : 'nearly '}used up`,
        evidence: [
          v.refused > 0 ? `The leader has just refused ${plural(v.refused, 'write')}.` : [],
          usage === null
            ? []
            : `The quotas there allow ${amount(usage.limit)} in all, and the usage is ${amount(usage.used)}.`,
        ]
          .flat()
          .join(' '),
        source: 'mntr: quotas by top-level znode',
        consequence:
          v.refused > 0
            ? 'Those writes fail with QuotaExceeded.'
            : 'With enforceQuota=true, writes over a hard quota fail, and those over a soft quota are logged.',
        fix: `${QUOTA_FIX} /zookeeper/quota lists the paths that have one.`,
      };
    },
  },
  timeoutCapped: {
    title: 'Clients get the session timeout that they ask for',
    granted(v: { setting: string; limitMs: number; names: string }): Omit<FindingText, 'fix'> {
      const isMax = v.setting === 'maxSessionTimeout';
      return {
        text: `${v.setting} allows no session timeout ${isMax ? 'above' : 'below'} ${span(v.limitMs, 'en')}`,
        evidence: `Vivarium asked ${v.names} for ${isMax ? 'more' : 'less'}, and was granted this. What other clients ask for is not known.`,
        source: 'the granted session timeout',
        consequence: isMax
          ? 'A client that asks for more loses its session after a shorter pause than it expects.'
          : 'A client that asks for less keeps its locks and roles for longer after a crash.',
      };
    },
    found(v: {
      setting: 'maxSessionTimeout' | 'minSessionTimeout';
      limitMs: number;
      hosts: readonly string[];
      expired: number;
    }): FindingText {
      const isMax = v.setting === 'maxSessionTimeout';
      return {
        text: `${v.setting} probably ${isMax ? 'shortens' : 'lengthens'} the timeouts of clients to ${span(v.limitMs, 'en')}`,
        evidence: [
          v.hosts.length === 0
            ? []
            : `${plural(v.hosts.length, 'session has', 'sessions have')} exactly this timeout, at ${truncatedNames(v.hosts, 'en')}.`,
          v.expired === 0 ? [] : `${plural(v.expired, 'session')} with this timeout expired while connected.`,
          `Members grant no ${isMax ? 'more' : 'less'}, and do not report what a client asked for.`,
        ]
          .flat()
          .join(' '),
        source: 'cons and conf',
        consequence: isMax
          ? 'Sessions expire after shorter pauses than the settings of their clients suggest.'
          : 'Locks and roles of a crashed client stay taken for longer than its settings suggest.',
        fix: `In the log of a client, compare the timeout that it asks for with the negotiated one. If they differ, no setting of the client helps: the limit is ${v.setting} on every member, by default ${isMax ? 20 : 2} times tickTime.${v.expired === 0 ? '' : ' Also check the expired clients for long garbage collections or a starved CPU.'}`,
      };
    },
  },
};
