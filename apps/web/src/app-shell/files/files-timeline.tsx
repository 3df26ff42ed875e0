import { useQuery } from '@tanstack/react-query';
import { useLocation, useNavigate } from '@tanstack/react-router';
import { formatElapsed } from '@vivarium/base';
import type { OpenedCopyView } from '@vivarium/contract';
import { useState } from 'react';
import { openedCopyQuery } from '../../shared/api/opened-copy.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import { formatDate } from '../../shared/past/past-day.ts';
import { useMomentParam } from '../../shared/url/moment-search.ts';
import { epochOfHex } from '../../shared/zxid.ts';
import barCss from '../timeline/timeline-bar.module.css';
import { TimelineStrip } from '../timeline/timeline-strip.tsx';
import { useFilesFrameTexts } from './en.ts';
import css from './files-frame.module.css';

type Bars = OpenedCopyView['timeline']['bars'];

const HEIGHT = 100;
/** Keeps a bar with a single transaction visible beside a burst. */
const HEIGHT_MIN = 6;

/** Draws all transactions of the logs over time. Choosing a bar shows the tree at its end. */
export function FilesTimeline() {
  const t = useFilesFrameTexts();
  const tCommon = useTranslate();
  const language = useLanguage();
  const { data } = useQuery(openedCopyQuery('timeline'));
  const logs = data?.logs ?? null;
  const bars = data?.timeline.bars ?? [];
  return (
    <TimelineStrip label={tCommon('timeline.label')}>
      <div className={barCss.side}>
        <span className={`label ${barCss.detail} cut ${css.name}`}>
          {t('timeline.zxid', { name: currentEnsemble })}
        </span>
        <span className="mono" data-testid="timeline-zxid">
          {logs?.lastZxid ?? '—'}
        </span>
        {logs === null || bars.length === 0 ? null : (
          <span className={`label ${barCss.detail}`}>
            {t('timeline.each', {
              span: formatElapsed(Math.ceil((logs.toMs - logs.fromMs + 1) / bars.length), tCommon),
            })}
          </span>
        )}
      </div>
      <span className={`label ${barCss.period}`}>{tCommon('timeline.writes')}</span>
      <div className={css.field}>
        {data?.logs === null ? <span className={`label ${barCss.quiet}`}>{t('timeline.none')}</span> : null}
        {bars.length === 0 ? null : <Field bars={bars} />}
      </div>
      <div className={barCss.now}>
        <span className={`label ${barCss.detail}`}>{t('timeline.last')}</span>
        <span className="mono">{logs === null ? '—' : formatTime(logs.toMs)}</span>
        <span className={`label ${barCss.detail}`}>
          {logs === null ? '' : formatDate(logs.toMs, language)}
        </span>
      </div>
    </TimelineStrip>
  );
}

function Field({ bars }: { readonly bars: Bars }) {
  const t = useFilesFrameTexts();
  const at = useMomentParam();
  const navigate = useNavigate();
  const keepsPage = useLocation({
    select: ({ pathname }) => /^\/c\/[^/]+\/(tree|applications|recipes|kafka)/.test(pathname),
  });
  const [dragged, setDragged] = useState<number | null>(null);
  const end = bars.length - 1;
  const isReached = ({ last }: Bars[number]): boolean =>
    last !== null && at !== null && (at.startsWith('0x') ? Number(last.zxid) : last.atMs) >= Number(at);
  const shown = dragged ?? (bars.some(isReached) ? bars.findIndex(isReached) : end);
  const txn = bars.slice(0, shown + 1).findLast(({ last }) => last !== null)?.last ?? null;
  const text = txn === null ? '' : `${formatTimestamp(txn.atMs)} · ${txn.zxid}`;
  const go = async (): Promise<void> => {
    if (dragged === null) return;
    const next = dragged === end ? undefined : txn?.zxid;
    // The cast is needed because the route is not known statically.
    await (keepsPage
      ? navigate({ to: '.', search: (current) => ({ ...current, at: next as undefined }) })
      : navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { at: next } }));
    setDragged(null);
  };
  const peak = Math.max(...bars.map(({ txns }) => txns));
  const pathOf = (parity: number): string =>
    bars
      .map(({ txns, last }, x) => {
        if (last === null || Number(epochOfHex(last.zxid)) % 2 !== parity) return '';
        const height = Math.max(HEIGHT_MIN, (HEIGHT * txns) / peak);
        return `M${x} ${HEIGHT}v${-height}h0.7v${height}z`;
      })
      .join('');
  return (
    <>
      <svg viewBox={`0 0 ${bars.length} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        <path d={pathOf(1)} className={barCss.odd} />
        <path d={pathOf(0)} className={barCss.even} />
      </svg>
      {shown === end ? null : <span className={`mono label ${barCss.quiet}`}>{text}</span>}
      <input
        type="range"
        min={0}
        max={end}
        value={shown}
        aria-label={t('timeline.pick')}
        aria-valuetext={text}
        title={t('timeline.pick')}
        onChange={(event) => setDragged(Number(event.target.value))}
        onPointerUp={() => void go()}
        onKeyUp={() => void go()}
      />
    </>
  );
}
