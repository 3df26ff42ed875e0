import type { EnsembleView, MemberView } from '@vivarium/contract';
import { hasQuorum, isAnswering, isInDoubt, isSilent } from '@vivarium/timeline';
import { versionLabel } from '../../health/facts/releases.ts';
import { givenName } from '../../source/ensemble/members/pod-names.ts';
import type { Family } from './prometheus.ts';

export const memberLabels = (
  member: Parameters<typeof givenName>[0] & Pick<MemberView, 'id'>,
): Record<string, string> => ({
  member: String(member.id),
  name: givenName(member),
});

/**
 * Wraps a metric getter so that it returns null for a member that does not answer. That member's values are stale, and
 * a Prometheus sample, unlike the dashboard page, cannot show how old a value is.
 */
const fresh =
  <T>(of: (member: MemberView) => T | null) =>
  (member: MemberView): T | null =>
    isAnswering(member) && member.reason === null ? of(member) : null;

const single = (name: string, text: string, value: number | null): Family => ({
  name: `vivarium_${name}`,
  type: 'gauge',
  text,
  samples: [{ value }],
});

/** Returns Prometheus metrics for the ensemble state that the page shows. Unknown values are omitted. */
export function ensembleFamilies({ members, standing, client }: EnsembleView, elections: number): Family[] {
  const gauge = (name: string, text: string, of: (member: MemberView) => number | null): Family => ({
    name: `vivarium_member_${name}`,
    type: 'gauge',
    text,
    samples: members.map((member) => ({ labels: memberLabels(member), value: of(member) })),
  });
  // A leader with leaderServes=no answers like a member that is electing.
  const isLeaderUnseen = standing.verdict.kind === 'leaderUnseen';
  const isServing = hasQuorum(standing.verdict);
  return [
    gauge('up', 'Whether the member is responding.', (member) =>
      isAnswering(member) ? 1 : isSilent(member) ? 0 : null,
    ),
    gauge(
      'observed',
      'Whether the member is known to be up or down; 0 if it is not reachable from Vivarium.',
      (member) => Number(!isInDoubt(member)),
    ),
    gauge('leader', 'Whether the member is the leader.', ({ condition, mode, isShared }) =>
      mode === null || !isAnswering({ condition }) || isShared || (mode === 'looking' && isLeaderUnseen)
        ? null
        : Number(mode === 'leader'),
    ),
    gauge('epoch', 'Current epoch of the member.', (member) => (isAnswering(member) ? member.epoch : null)),
    gauge(
      'lag_txns',
      'Number of committed transactions that the member lags behind the leader.',
      fresh(({ lagTxns }) => lagTxns),
    ),
    gauge(
      'connections',
      'Client connections.',
      fresh(({ connections }) => connections),
    ),
    gauge(
      'outstanding_requests',
      'Outstanding requests on the member.',
      fresh(({ outstanding }) => outstanding),
    ),
    gauge(
      'znodes',
      'Number of znodes on the member.',
      fresh(({ nodeCount }) => nodeCount),
    ),
    gauge(
      'latency_avg_ms',
      'Average latency reported by the member.',
      fresh(({ latencyMs }) => latencyMs?.avg ?? null),
    ),
    gauge(
      'latency_max_ms',
      'Maximum latency reported by the member.',
      fresh(({ latencyMs }) => latencyMs?.max ?? null),
    ),
    versionFamily(members),
    single(
      'quorum',
      'Whether the ensemble has a leader that is serving requests.',
      isServing === null ? null : Number(isServing),
    ),
    single(
      'ensemble_observed',
      'Whether the serving status of the ensemble is known.',
      Number(isServing !== null),
    ),
    single('ensemble_epoch', 'Highest established epoch.', standing.epoch),
    single(
      'writes_blocked',
      'Whether the ensemble is currently unable to acknowledge writes.',
      isServing === null ? null : Number(!isServing || standing.gapSinceMs !== null),
    ),
    single(
      'canary_latency_ms',
      'Latency of the last acknowledged canary write.',
      standing.canary?.latencyMs ?? null,
    ),
    single('client_connected', 'Whether the dashboard has a session.', Number(client.state === 'connected')),
    {
      name: 'vivarium_elections_total',
      type: 'counter',
      text: 'Elections recorded since the dashboard started.',
      samples: [{ value: elections }],
    },
  ];
}

function versionFamily(members: readonly MemberView[]): Family {
  const versionOf = fresh(({ version }) => version);
  return {
    name: 'vivarium_member_version_info',
    type: 'gauge',
    text: 'Version reported by the member, in the version label.',
    samples: members.flatMap((member) => {
      const version = versionOf(member);
      return version === null
        ? []
        : { labels: { ...memberLabels(member), version: versionLabel(version) }, value: 1 };
    }),
  };
}
