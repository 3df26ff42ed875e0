import type { EnsembleView, FailoverSummary } from '@vivarium/contract';
import { isElection } from '@vivarium/timeline';
import { formatTime, formatTook } from '../i18n/format.ts';
import { type Translate, useTranslate } from '../i18n/language.ts';
import { shortNameIn } from '../short-names.ts';
import { useLive } from '../stores/live.ts';
import { useTickMs } from '../stores/tick.ts';
import { Fact, Figures } from '../ui/facts.tsx';
import type { NameOf } from './mark-sentence.ts';
import { outageText } from './outage-text.ts';

/** Names the members as they were recorded, because ids change when Vivarium finds further members. */
export function recordedNames(summary: FailoverSummary, ensemble: Pick<EnsembleView, 'members'>): NameOf {
  return (id) => shortNameIn(summary.members ?? ensemble.members, id);
}

/** Joins the names of members: "zk1, zk2 and zk3". */
export function listNames(ids: readonly number[], nameOf: NameOf, t: Translate): string {
  const names = ids.map((id) => nameOf(id));
  const last = names.pop() ?? '';
  return names.length === 0 ? last : t('member.and', { others: names.join(t('between.items')), last });
}

/** Describes what started the election. */
export function faultText({ cause, suspendedMs = 0 }: FailoverSummary, nameOf: NameOf, t: Translate): string {
  const { kind, member, members = member === null ? [] : [member] } = cause;
  if (member === null && (kind === 'leaderLost' || kind === 'leaderDeposed')) return t('cause.unseen');
  return t(`cause.${kind}`, { name: listNames(members, nameOf, t), took: formatTook(suspendedMs, t) });
}

/** Describes what started the election and who won it. */
export function causeSentence(summary: FailoverSummary, nameOf: NameOf, t: Translate): string {
  if (summary.isUnobserved)
    return t('cause.unobserved', { leader: summary.toLeader === null ? '' : nameOf(summary.toLeader) });
  const took = formatTook(summary.suspendedMs ?? 0, t);
  const cause = faultText(summary, nameOf, t);
  const wasInterrupted = summary.suspendedMs !== undefined && summary.cause.kind !== 'suspended';
  const began = wasInterrupted ? t('cause.meanwhile', { began: cause, took }) : cause;
  if (summary.toLeader === null) return began;
  if (summary.cause.kind === 'quorumLost')
    return t('cause.regained', { began, leader: nameOf(summary.toLeader) });
  if (summary.state === 'ended' && !isElection(summary)) return t('cause.stalled', { began });
  if (summary.toLeader === summary.cause.member && summary.cause.kind !== 'started')
    return t('cause.again', { began });
  return t('cause.then', { began, leader: nameOf(summary.toLeader) });
}

/** Shows how long the election took and how long writes were unavailable. */
export function FailoverNumbers({ summary }: { readonly summary: FailoverSummary }) {
  const t = useTranslate();
  const bounds = summary.gapBoundsMs;
  // The first election after the ensemble starts does not interrupt any writes.
  const showsGap = summary.cause.kind !== 'started' || summary.gapMs !== null || summary.gapSinceMs !== null;
  return (
    <Figures data-testid="failover-numbers" data-id={summary.id} data-state={summary.state}>
      {summary.isUnobserved && summary.endedAtMs !== null ? (
        <Fact name={t('failover.between')}>
          {formatTime(summary.startedAtMs)} – {formatTime(summary.endedAtMs)}
        </Fact>
      ) : null}
      {summary.electionMs === null && summary.state === 'ended' ? null : (
        <div>
          <dt>{t('failover.election')}</dt>
          <dd className="mono" data-testid="election-ms" data-ms={summary.electionMs ?? ''}>
            {summary.electionMs === null ? '—' : formatTook(summary.electionMs, t)}
          </dd>
        </div>
      )}
      {showsGap ? (
        <div>
          <dt>{t('failover.gap')}</dt>
          <dd className="mono" data-testid="gap-ms" data-ms={summary.gapMs ?? ''}>
            <Gap summary={summary} />
          </dd>
          {summary.gapBy === null ? null : (
            <dd className="label">
              {t(`failover.by.${summary.gapBy}`)}
              {bounds &&
                t('failover.gapRange', { min: formatTook(bounds.min, t), max: formatTook(bounds.max, t) })}
            </dd>
          )}
        </div>
      ) : null}
    </Figures>
  );
}

function Gap({ summary }: { readonly summary: FailoverSummary }) {
  const t = useTranslate();
  const skewMs = useLive((now) => now.skewMs);
  const isBlocked = useLive((now) => (now.ensemble?.standing.gapSinceMs ?? null) !== null);
  const took = outageText(summary, t);
  const isOpen = took === null && summary.state === 'running' && isBlocked;
  const nowMs = useTickMs(isOpen);
  if (took !== null) return took;
  if (!isOpen || summary.gapSinceMs === null) return t('failover.noGap');
  return t('failover.gapRuns', { took: formatTook(Math.max(0, nowMs + skewMs - summary.gapSinceMs), t) });
}
