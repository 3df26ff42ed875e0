import type { FailoverView } from '@vivarium/contract';
import { MINUTE_MS } from '@vivarium/timeline';
import { causeSentence, isSuperseded } from '../../shared/failover/cause-sentence.ts';
import { namesOf } from '../../shared/failover/mark-sentence.ts';
import { outageText } from '../../shared/failover/outage-text.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { hasFaultSince } from '../../shared/member/appearance.ts';
import {
  useAbsenceSentence,
  useHeadingTellsOutage,
  useOutageSentence,
} from '../../shared/member/outage-sentence.ts';
import { useServingSentence } from '../../shared/member/use-serving-sentence.ts';
import { useOfNow } from '../../shared/stores/clock.ts';
import { useLive } from '../../shared/stores/live.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';

/** How long an election heads the live page after its end. */
const NEWS_MS = 10 * MINUTE_MS;

interface HeadingProps {
  readonly view: FailoverView | undefined;
  readonly isLive: boolean;
  /** Length of an outage that still lasts. */
  readonly soFar: string | null;
}

/** Sums up the election in one line. The live page tells a present outage, and without a recent election who serves. */
export function Heading({ view, isLive, soFar }: HeadingProps) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const serving = [useAbsenceSentence() ?? [], useServingSentence() ?? t('nav.failover')]
    .flat()
    .join(t('between.sentences'));
  const present = useOutageSentence();
  const outage = isLive ? present : null;
  useHeadingTellsOutage(outage !== null);
  const isOld = useOfNow((nowMs) => nowMs - (view?.summary.endedAtMs ?? nowMs) > NEWS_MS);
  const endedAtMs = view?.summary.endedAtMs ?? Number.POSITIVE_INFINITY;
  const hasLaterFault = useLive(({ ensemble }) => hasFaultSince(ensemble?.members ?? [], endedAtMs));
  const hasLaterElection = useLive(
    ({ ensemble }) => view !== undefined && isSuperseded(view.summary, ensemble?.standing.epoch ?? null),
  );
  const isOutdated = isOld || hasLaterFault || hasLaterElection;
  const told =
    outage !== null || (isLive && (isOutdated || view?.summary.cause.kind === 'started')) ? undefined : view;
  const what = told
    ? t('failover.heading', { what: causeSentence(told.summary, namesOf(told), t) })
    : (outage ?? serving);
  const took = told === undefined ? null : (outageText(told.summary, t) ?? soFar);
  return (
    <div className={`heading ${css.heading}`}>
      <h1>
        <strong>{what}</strong>
        {took === null ? null : ft('heading.outage', { took })}
      </h1>
    </div>
  );
}
