import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering, servesClients, startBoundsOf } from '@vivarium/timeline';
import { isVivariums } from '../../../shared/control/member-controls.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { formatCount } from '../../../shared/i18n/format.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { isLeadingMember } from '../../../shared/member/appearance.ts';
import { Fact, Facts } from '../../../shared/ui/layout/facts.tsx';
import { useEnsembleTexts } from '../en.ts';
import { recentTime } from './member-events.tsx';

interface MemberFactsProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
}

/** Lists a member's place in the configuration, and its figures while it serves. */
export function MemberFacts({ ensemble, member }: MemberFactsProps) {
  const t = useEnsembleTexts();
  const { server = null, role, group, weight = 1, uptimeMs, nodeCount, outstanding } = member;
  const isCurrent = isAnswering(member) && servesClients(member);
  const figure = (name: string, value: number | null | undefined) =>
    value == null || !isCurrent ? null : (
      <Fact name={name}>
        <span className="mono">{formatCount(value)}</span>
      </Fact>
    );
  return (
    <Facts>
      {isLeadingMember(member, ensemble.standing) ? <Leadership ensemble={ensemble} member={member} /> : null}
      {server === null ? null : (
        <Fact name={t('fact.server')}>
          <span className="mono">{server}</span>
          {role === 'observer' ? ` · ${t('role.observer')}` : null}
          {group === undefined ? null : ` · ${t('vote', { group, weight })}`}
        </Fact>
      )}
      {uptimeMs === null || !isCurrent ? null : (
        // Apache counts the uptime from the last election, and Vivarium's server from its start.
        <Fact name={t(isVivariums(member) ? 'fact.running' : 'fact.serving')}>{spanText(uptimeMs, t)}</Fact>
      )}
      {figure(t('fact.znodes'), nodeCount)}
      {figure(t('fact.watches'), member.figures?.watches)}
      {figure(t('fact.outstanding'), outstanding)}
    </Facts>
  );
}

/** Says since when the leader leads, if its election was seen. Otherwise only the epoch is known. */
function Leadership({ ensemble: { failovers, standing }, member }: MemberFactsProps) {
  const t = useEnsembleTexts();
  const { epoch } = standing;
  if (epoch === null) return null;
  const election = failovers.findLast(({ toEpoch, toLeader }) => toEpoch === epoch && toLeader === member.id);
  if (election === undefined || election.isUnobserved || startBoundsOf(election) !== null)
    return (
      <Fact name={t('fact.epoch')}>
        <span className="mono">{epoch}</span>
      </Fact>
    );
  const { id, gapSinceMs, gapMs, startedAtMs } = election;
  const sinceMs = gapSinceMs !== null && gapMs !== null ? gapSinceMs + gapMs : startedAtMs;
  return (
    <Fact name={t('fact.leaderSince')}>
      <Link to="/c/$conn/failover/$id" params={{ conn: currentEnsemble, id: String(id) }}>
        {recentTime(sinceMs)}
      </Link>
      {t('fact.inEpoch', { epoch })}
    </Fact>
  );
}
