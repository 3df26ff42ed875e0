import { causeSentence, outageText } from '@vivarium/base';
import type { EnsembleView, FailoverView } from '@vivarium/contract';
import { hasQuorum, isInSync, MINUTE_MS, startBoundsOf } from '@vivarium/timeline';
import type { ReactNode } from 'react';
import { namesOf } from '../../shared/failover/mark-sentence.ts';
import { boundTimes } from '../../shared/failover/start-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { isUnobserved } from '../../shared/member/appearance.ts';
import {
  useAbsenceSentence,
  useHeadingShowsQuorum,
  useOutageSentence,
} from '../../shared/member/outage-sentence.ts';
import { useServingSentence } from '../../shared/member/use-serving-sentence.ts';
import { verdictSentence } from '../../shared/member/verdict.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { type FailoverTranslate, useFailoverTexts } from './en.ts';

/** How long an election heads the live page after its end. */
const NEWS_MS = 10 * MINUTE_MS;

interface HeadingProps {
  readonly view: FailoverView | undefined;
  readonly isLive: boolean;
  /** Whether there has been another outage or election since this one. */
  readonly isOutdated: boolean;
  /** Length of an outage that still lasts. */
  readonly soFar: string | null;
  /** The mark of an election inside a maintenance window; otherwise empty. */
  readonly planned: string;
  /** The page's tools. */
  readonly children: ReactNode;
}

/** Sums up a chosen election. The live page tells the present, and a recent election only while all members serve. */
export function FailoverHeading({ view, isLive, isOutdated, soFar, planned, children }: HeadingProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const unanswered = useStream(({ ensemble, link }) =>
    link.state === 'live' && ensemble?.standing.verdict.kind === 'unreachable'
      ? verdictSentence(ensemble.standing.verdict, t)
      : t('nav.failover'),
  );
  const serving = [useAbsenceSentence() ?? [], useServingSentence() ?? unanswered]
    .flat()
    .join(t('between.sentences'));
  const present = useOutageSentence();
  const outage = isLive ? present : null;
  useHeadingShowsQuorum(outage !== null);
  const isOld = useClockValue((nowMs) => nowMs - (view?.summary.endedAtMs ?? nowMs) > NEWS_MS);
  const isWell = useStream(
    ({ ensemble, link }) => link.state === 'live' && ensemble !== null && doAllServe(ensemble),
  );
  const isNews = !isOld && isWell && !isOutdated && view?.summary.cause.kind !== 'started';
  const reported = outage !== null || (isLive && !isNews) ? undefined : view;
  const what = reported
    ? t('failover.heading', { what: causeSentence(reported.summary, namesOf(reported), t) })
    : (outage ?? serving);
  const took = reported === undefined ? null : (outageText(reported.summary, t) ?? soFar);
  return (
    <Heading tools={children}>
      {reported && isLive ? whenText(reported, tFailover) : null}
      {what}
      {took === null ? null : tFailover('heading.outage', { took })}
      {reported ? planned : null}
    </Heading>
  );
}

function whenText({ summary }: FailoverView, t: FailoverTranslate): string {
  const bounds = startBoundsOf(summary);
  return bounds === null
    ? t('heading.at', { time: formatTime(summary.startedAtMs) })
    : t('heading.between', boundTimes(bounds));
}

/** Members that are not polled cannot be seen to serve, and so do not count. */
function doAllServe({ members, standing }: EnsembleView): boolean {
  return (
    hasQuorum(standing.verdict) === true &&
    members.every((each) => isUnobserved(each) || (isInSync(each) && !each.isolated))
  );
}
