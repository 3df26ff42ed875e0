import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { backupOfMoment, type MomentView } from '@vivarium/contract';
import { type ReactNode, useEffect, useLayoutEffect, useMemo } from 'react';
import { momentQuery } from '../api/past.ts';
import { faultOf } from '../http/fault.ts';
import { sourceHas } from '../source.ts';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { useGoToMoment } from '../url/moment-search.ts';
import { PastContext } from '../url/past-moment.ts';
import { Band, MissingBand, NoTapBand, PastBand } from './bands.tsx';
import { usePastTexts } from './en.ts';
import { momentOf } from './moment-of.ts';

const AGAIN_MS: Partial<Record<MomentView['state'], number>> = { noTap: 5_000, loading: 100 };

export interface PastViewProps {
  /** The past point in time from the URL: a zxid or a timestamp. */
  readonly at: string;
  /** The page to show. It reads the past point in time from `PastContext`. */
  readonly children: ReactNode;
}

/**
 * Shows a page as it was at a past point in time, below a banner that names the time. Past states are recorded through
 * the observer tap (the feed of transactions). If the tap is not available, the page shows live data.
 */
export function PastView({ at, children }: PastViewProps) {
  const t = usePastTexts();
  const travel = useGoToMoment();
  const goLive = () => travel(undefined);
  const { data, error, isPlaceholderData } = useQuery({
    ...momentQuery(at),
    // Keep showing the banner while another point in time loads.
    placeholderData: keepPreviousData,
    // Poll while the observer tap (the feed of transactions) is unavailable, because it may still be starting.
    // The server itself waits some seconds before it answers that a backup is loading.
    refetchInterval: ({ state }) => AGAIN_MS[state.data?.state ?? 'kept'] ?? false,
  });
  const moment = useMemo(() => momentOf(data), [data]);
  const isLive = data?.state === 'noTap';
  usePastGround(!isLive);
  useEscape(goLive);
  if (error !== null) {
    const fault = faultOf(error);
    const isBackup = backupOfMoment(at) !== null;
    const isGone = isBackup && fault.code === 'NOT_FOUND';
    return (
      <>
        {isBackup ? <Band title={t(isGone ? 'backup.gone' : 'backup.failed')} onLive={goLive} /> : null}
        {isGone ? null : (
          <div className="note">
            <FaultNote fault={fault} />
          </div>
        )}
      </>
    );
  }
  if (data === undefined || data.state === 'loading') {
    const caption = data?.znodesRead ? t('backup.comparing', { n: data.znodesRead }) : undefined;
    return <Band title={t('reading')} caption={caption} onLive={goLive} />;
  }
  if (isLive)
    return (
      <>
        <NoTapBand onLive={goLive} />
        {children}
      </>
    );
  if (moment === null) return <MissingBand view={data} onLive={goLive} />;
  return (
    <PastContext value={moment}>
      <PastBand
        moment={moment}
        isFuzzy={data.isFuzzy === true}
        isLeaving={isPlaceholderData}
        onLive={goLive}
      />
      {children}
    </PastContext>
  );
}

/** Changes the page's background colour while it shows a past state, so that nobody mistakes it for live data. */
function usePastGround(isPast: boolean): void {
  useLayoutEffect(() => {
    // Opened files always have that colour.
    if (!sourceHas('changes')) return;
    document.documentElement.toggleAttribute('data-past', isPast);
    return () => document.documentElement.removeAttribute('data-past');
  }, [isPast]);
}

/** Returns to the live view on Esc, unless a dialog, a menu or a text field needs the key. */
function useEscape(onLive: () => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || event.defaultPrevented || event.isComposing) return;
      const { target } = event;
      const isUsed = target instanceof Element && target.closest('input, textarea, select, dialog') !== null;
      if (!isUsed && document.querySelector('dialog[open], [role=menu]') === null) onLive();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  });
}
