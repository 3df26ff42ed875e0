import { bytes, count, type FindingText, plural, span } from '@vivarium/base';
import type { RefusalCounterName } from './refusal-counters.ts';
import { truncatedNames } from './truncated-names.ts';

export type LimitText = Pick<FindingText, 'text' | 'consequence' | 'fix'>;

const MEANINGS: Record<RefusalCounterName, LimitText> = {
  ensemble_auth_fail: {
    text: 'Clients that expect a different ensemble are being rejected',
    consequence: 'Those clients cannot use ZooKeeper.',
    fix: 'Compare their connect string and ensemble name with zookeeper.ensembleAuthName.',
  },
  unsuccessful_handshake: {
    text: 'TLS handshakes are failing',
    consequence: 'Those clients cannot connect. This is harmless if the connections are only port checks.',
    fix: 'Check the certificates and trust stores on both sides, and whether a non-TLS client is using the TLS port.',
  },
  tls_handshake_exceeded: {
    text: 'A flood of TLS handshakes is causing rejected connections',
    consequence: 'Clients need several attempts to connect.',
    fix: 'Look for clients that reconnect in a loop, and check zookeeper.netty.server.outstandingHandshake.limit.',
  },
  large_requests_rejected: {
    text: 'Large requests are being rejected',
    consequence: 'Clients that send these requests are disconnected.',
    fix: 'Find the clients that write large values, and check zookeeper.largeRequestThreshold and zookeeper.largeRequestMaxBytes.',
  },
  throttled_ops: {
    text: 'Requests are being rejected after waiting too long',
    consequence: 'Clients that sent these requests get ThrottledOp.',
    fix: 'Find the busiest clients on the Load page, and check zookeeper.throttled_op_wait_time.',
  },
  stale_requests_dropped: {
    text: 'Requests abandoned by their clients are being dropped',
    consequence: 'Those requests were not executed.',
    fix: 'Check whether the member is overloaded or its disk is slow.',
  },
  request_throttle_wait_count: {
    text: 'Requests are being throttled',
    consequence: 'All of the member’s clients are delayed.',
    fix: 'Find the busiest clients on the Load page, and check zookeeper.request_throttle_max_requests.',
  },
  sessionless_connections_expired: {
    text: 'Connections are staying open without requesting a session',
    consequence: 'These connections count toward maxClientCnxns until the member closes them.',
    fix: 'Look for a port scanner or a health check that does not close its connection.',
  },
  snapshot_rate_limited_count: {
    text: 'AdminServer snapshot requests are being rate limited',
    consequence: 'Those backups were not taken.',
    fix: 'Compare your backup schedules with zookeeper.admin.rateLimiterIntervalInMS.',
  },
  restore_rate_limited_count: {
    text: 'AdminServer restore requests are being rate limited',
    consequence: 'Those restores were not performed.',
    fix: 'Find out what is calling the AdminServer restore command.',
  },
  snapshot_error_count: {
    text: 'An AdminServer snapshot failed',
    consequence: 'That backup is missing or incomplete.',
    fix: 'Check the member’s log for the cause, and check its free disk space.',
  },
  restore_error_count: {
    text: 'An AdminServer restore failed',
    consequence: 'The member may not have the intended data.',
    fix: 'Check the member’s log for the cause.',
  },
  unrecoverable_error_count: {
    text: 'A critical thread failed',
    consequence: 'The member has stopped serving requests or has restarted.',
    fix: 'Search the member’s log for "Severe unrecoverable error".',
  },
  quit_leading_due_to_disloyal_voter: {
    text: 'A leader stepped down after its voters chose another leader',
    consequence: 'Writes were interrupted by a new election.',
    fix: 'Check the network between the members.',
  },
};

const UNKNOWN: LimitText = {
  text: 'A rejection or error counter is increasing',
  consequence: 'Vivarium does not recognize this counter. Some requests or clients may be failing.',
  fix: 'Check the member’s log for warnings from that time.',
};

const QUOTA_FIX =
  'Find the client that is filling the subtree, and check whether the quota is still appropriate.';

/** The texts of the rules about limits and refusals of the members. */
export const limitsEn = {
  serverRefusals: {
    title: 'Rejection and error counters',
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
        text: `${meaning.text} on ${v.members}`,
        evidence: `${v.name} increased by ${count(v.by)} in ${span(v.spanMs, 'en')}.`,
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
      text: `${MEANINGS[v.known].text} on ${v.name}${v.hosts.length === 0 ? '' : ` for ${truncatedNames(v.hosts, 'en')}`}`,
      evidence: `The log repeatedly shows: ${v.line}`,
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
            ? `Writes under ${v.path} are being rejected by a quota`
            : `The quota under ${v.path} is ${usage !== null && usage.used >= usage.limit ? '' : 'nearly '}exhausted`,
        evidence: [
          v.refused > 0 ? `The leader recently rejected ${plural(v.refused, 'write')}.` : [],
          usage === null
            ? []
            : `The quotas on this subtree allow ${amount(usage.limit)} in total; current usage is ${amount(usage.used)}.`,
        ]
          .flat()
          .join(' '),
        source: 'mntr: quotas by top-level znode',
        consequence:
          v.refused > 0
            ? 'Those writes fail with QuotaExceeded.'
            : 'With enforceQuota=true, writes that exceed a hard quota fail, and writes that exceed a soft quota are logged.',
        fix: `${QUOTA_FIX} Paths with quotas are listed under /zookeeper/quota.`,
      };
    },
  },
  timeoutCapped: {
    title: 'Clients get the session timeout they request',
    granted(v: { setting: string; limitMs: number; names: string }): Omit<FindingText, 'fix'> {
      const isMax = v.setting === 'maxSessionTimeout';
      return {
        text: `${v.setting} does not allow session timeouts ${isMax ? 'above' : 'below'} ${span(v.limitMs, 'en')}`,
        evidence: `Vivarium asked ${v.names} for a ${isMax ? 'longer' : 'shorter'} timeout and was granted this value. The timeouts that other clients request are unknown.`,
        source: 'negotiated session timeout',
        consequence: isMax
          ? 'A client that requests a longer timeout will lose its session after a shorter pause than it expects.'
          : 'A client that requests a shorter timeout will keep its locks and roles longer than it expects after a crash.',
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
        text: `${v.setting} is probably ${isMax ? 'reducing' : 'raising'} client session timeouts to ${span(v.limitMs, 'en')}`,
        evidence: [
          v.hosts.length === 0
            ? []
            : `${plural(v.hosts.length, 'session has', 'sessions have')} exactly this timeout (on ${truncatedNames(v.hosts, 'en')}).`,
          v.expired === 0 ? [] : `${plural(v.expired, 'session')} with this timeout expired while connected.`,
          `Members never grant ${isMax ? 'more' : 'less'} and do not report what a client requested.`,
        ]
          .flat()
          .join(' '),
        source: 'cons and conf',
        consequence: isMax
          ? 'Sessions expire after shorter pauses than the client settings suggest.'
          : 'A crashed client keeps its locks and roles longer than its settings suggest.',
        fix: `In a client’s log, compare the requested timeout with the negotiated one. If they differ, changing the client will not help: the limit is set by ${v.setting} on each member (default: ${isMax ? 20 : 2} times tickTime).${v.expired === 0 ? '' : ' Also check the clients whose sessions expired for long garbage collection pauses or CPU starvation.'}`,
      };
    },
  },
};
