import { useQuery } from '@tanstack/react-query';
import { momentQuery } from '../shared/api/past.ts';
import { useAbsenceLevel } from '../shared/health/findings.ts';
import { useTranslate } from '../shared/i18n/language.ts';
import { areVotersDisputed } from '../shared/member/appearance.ts';
import { useIsQuorumInHeading, useOutageSentence } from '../shared/member/outage-sentence.ts';
import { verdictSentence, verdictSummary } from '../shared/member/verdict.ts';
import { useShortenNames } from '../shared/stores/member-names.ts';
import { hasConnectionProblem, isWhole, showsNoQuorum, useStream } from '../shared/stores/stream-store.ts';
import { StatusIcon, type StatusLevel } from '../shared/ui/notes/status.tsx';
import css from './shell.module.css';

/** Says in the top bar who leads, or who is missing from the quorum. Shows nothing above a past state. */
export function QuorumState({ at }: { readonly at: string | null }) {
  const t = useTranslate();
  const shorten = useShortenNames();
  const standing = useStream((state) => state.ensemble?.standing);
  const isLive = useStream((state) => state.link.state === 'live');
  const hasProblem = useStream(hasConnectionProblem);
  const level = useAbsenceLevel();
  const outage = useOutageSentence();
  const isInHeading = useIsQuorumInHeading();
  // `PastView` fetches the moment. Without the observer tap, it shows the live page.
  const moment = useQuery({ ...momentQuery(at), enabled: false }).data;
  if (at !== null && moment?.state !== 'noTap') return null;
  const verdict = standing?.verdict ?? { kind: 'unknown' };
  const isDisputed = standing !== undefined && areVotersDisputed(standing);
  const sentence = outage ?? verdictSentence(verdict, t, isDisputed);
  const text = outage ?? (isDisputed ? null : verdictSummary(verdict, t)) ?? sentence;
  const isKnown = verdict.kind !== 'unknown';
  const levelOfQuorum = (): StatusLevel => {
    if (!isLive || !isKnown) return 'unknown';
    // The members respond, but Vivarium cannot use them, for example because of a wrong password.
    if (hasProblem && isWhole(verdict)) return 'soon';
    if (!isDisputed && isWhole(verdict)) return 'unobserved' in verdict ? 'unknown' : 'ok';
    return level === 'now' || showsNoQuorum(verdict) || verdict.kind === 'split' ? 'now' : 'soon';
  };
  return (
    <p className={isInHeading && outage !== null ? 'unseen' : css.quorum} title={sentence}>
      <StatusIcon level={levelOfQuorum()} />
      <span data-testid="verdict" data-kind={verdict.kind}>
        {shorten(isKnown && !isLive ? t('verdict.stale', { sentence: text }) : text)}
      </span>
    </p>
  );
}
