import { Link, useLocation } from '@tanstack/react-router';
import { outageText } from '@vivarium/base';
import { useEffect, useState } from 'react';
import { basePath, currentEnsemble } from '../shared/http/address.ts';
import { useTranslate } from '../shared/i18n/language.ts';
import { verdictSentence } from '../shared/member/verdict.ts';
import { useClockValue } from '../shared/stores/clock.ts';
import { showsNoQuorum, urgentCountOf, useStream } from '../shared/stores/stream-store.ts';
import { StatusIcon } from '../shared/ui/notes/status.tsx';
import noQuorumIcon from './favicon-no-quorum.svg';
import problemIcon from './favicon-problem.svg';
import css from './gap-note.module.css';
import { useLeaderNotice } from './leader-notice.ts';
import { pageAt } from './pages.ts';

/** How long the note about the duration of an outage is shown, ms. */
const OUTAGE_NOTE_MS = 12_000;

/**
 * Shows urgent problems in the favicon, and announces new leaders. Returns the ensemble's health as
 * a sentence for screen readers.
 */
export function useStatusIndicators(): string {
  const t = useTranslate();
  const verdict = useStream((state) => state.ensemble?.standing.verdict);
  const isLost = showsNoQuorum(verdict);
  const isUrgent = useStream((state) => urgentCountOf(state) > 0);
  useStatusFavicon(isLost, isUrgent);
  useLeaderNotice(verdict);
  return verdict === undefined ? '' : verdictSentence(verdict, t);
}

/** Switches the browser tab's favicon while the quorum is lost, or a problem needs action now. */
export function useStatusFavicon(isLost: boolean, isUrgent: boolean): void {
  useEffect(() => {
    const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]');
    if (icon !== null) icon.href = isLost ? noQuorumIcon : isUrgent ? problemIcon : `${basePath}favicon.svg`;
  }, [isLost, isUrgent]);
}

/** After an outage, shows how long writes were unavailable and links to the failover recording. */
export function GapNote() {
  const t = useTranslate();
  const last = useStream((state) => state.ensemble?.failovers.at(-1));
  const endedMs = (last?.gapSinceMs ?? -Infinity) + (last?.gapMs ?? -Infinity);
  const isRecent = useClockValue((nowMs) => nowMs - endedMs <= OUTAGE_NOTE_MS);
  const [dismissed, setDismissed] = useState<number | null>(null);
  // These pages state the outage themselves.
  const isReported = useLocation({
    select: (at) => ['nav.overview', 'nav.failover'].includes(pageAt(at)?.name ?? ''),
  });
  if (isReported) return null;
  if (last === undefined || !isRecent || last.id === dismissed || last.cause.kind === 'started') return null;
  const took = outageText(last, t);
  if (took === null) return null;
  return (
    <div className={`row ${css.note}`} data-testid="gap-note">
      <StatusIcon level="ok" />
      <span>{t('gap.over', { took })}</span>
      <Link
        to="/c/$conn/failover/$id"
        params={{ conn: currentEnsemble, id: String(last.id) }}
        onClick={() => setDismissed(last.id)}
      >
        {t('failover.open')}
      </Link>
    </div>
  );
}
