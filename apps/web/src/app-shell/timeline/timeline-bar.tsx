import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { isVague } from '@vivarium/timeline';
import { useMemo } from 'react';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatAge, formatSpan } from '../../shared/i18n/format.ts';
import { type Translate, useTranslate } from '../../shared/i18n/language.ts';
import { pollCommands } from '../../shared/i18n/poll-commands.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useIsKeeper } from '../../shared/stores/keeper.ts';
import { streamStore, treeAsOfMs, useStream } from '../../shared/stores/stream-store.ts';
import { useSize } from '../../shared/ui/layout/use-size.ts';
import css from './timeline-bar.module.css';
import { TimelineField } from './timeline-field.tsx';
import {
  BAR_PX,
  type OutagePeriod,
  TIMELINE_PX,
  type TimelineShape,
  timelineShape,
} from './timeline-shape.ts';
import { TimelineStrip } from './timeline-strip.tsx';

/** Padding on each side of the clickable area of an outage, px. Outages are often too narrow to tap without it. */
const FAULT_MORE_PX = 9;

/** Returns all recorded periods in which writes were unavailable, including an ongoing one. */
function faultsOf(failovers: EnsembleView['failovers'], gapSinceMs: number | null): OutagePeriod[] {
  const faults: OutagePeriod[] = [];
  for (const { id, gapSinceMs, gapMs, gapBoundsMs: bounds } of failovers) {
    const knownMs = bounds !== undefined && isVague(bounds) ? bounds.min : gapMs;
    if (gapSinceMs !== null && knownMs !== null)
      faults.push({ id, fromMs: gapSinceMs, toMs: gapSinceMs + knownMs });
  }
  if (gapSinceMs !== null) faults.push({ fromMs: gapSinceMs, toMs: null });
  return faults;
}

/** Rounds to whole minutes or, in the first minute, to 10 s, so that the label seldom changes. */
function periodText(ms: number, t: Translate): string {
  if (ms === 0) return t('timeline.writes');
  return ms < 55_000
    ? t('timeline.seconds', { n: Math.max(1, Math.round(ms / 10_000)) * 10 })
    : t('timeline.minutes', { n: Math.round(ms / 60_000) });
}

const NO_FAILOVERS: EnsembleView['failovers'] = [];

/** Size assumed until the timeline has been measured. The width is infinite, so that all bars count as visible. */
const UNMEASURED = { width: Number.POSITIVE_INFINITY, height: 0 };

/**
 * Draws the transaction timeline, with one bar for each poll of the members. Epochs are labelled and outages are
 * hatched. The right edge is the current time.
 */
export function TimelineBar() {
  const t = useTranslate();
  // Redraw only once a second, even if new timeline bars arrive faster, because a redraw repaints the whole width.
  const buckets = useClockValue(() => streamStore.get().txnBuckets);
  // Redraw with the first bar of each second, in the frame that shows the rest of its message.
  useStream(({ txnBuckets }) => Math.floor((txnBuckets.at(-1)?.atMs ?? 0) / 1_000));
  const failovers = useStream((state) => state.ensemble?.failovers ?? NO_FAILOVERS);
  const gapSinceMs = useStream((state) => state.ensemble?.standing.gapSinceMs ?? null);
  const isKeeper = useIsKeeper();
  const poll = useStream((state) => state.ensemble?.poll);
  const link = useStream((state) => state.link.state);
  const faults = useMemo(() => faultsOf(failovers, gapSinceMs), [failovers, gapSinceMs]);
  const [field, { width: seenPx }] = useSize<HTMLDivElement>(UNMEASURED);
  const shape = useMemo(() => timelineShape(buckets, faults, seenPx), [buckets, faults, seenPx]);
  const zxid = buckets.findLast((bucket) => bucket.zxid !== null)?.zxid ?? null;
  const isCounted = typeof buckets.at(-1)?.txns === 'number';
  const span = poll ? formatSpan(poll.txnBucketMs ?? poll.intervalMs) : '';
  const seenMs = buckets.slice(-Math.floor(seenPx / BAR_PX)).reduce((sum, { spanMs }) => sum + spanMs, 0);
  const title = poll
    ? `${t('timeline.peak', { n: shape.peak, ms: span })} · ${poll.txnBucketMs === undefined ? t('timeline.resolution', { command: pollCommands(poll, t), ms: span }) : t('timeline.reads', { ms: span })}`
    : undefined;
  return (
    <TimelineStrip label={t('timeline.label')}>
      <div className={css.side}>
        <span className="label">
          {t('timeline.zxid')}{' '}
          <span className="mono" data-testid="timeline-zxid">
            {zxid ?? '—'}
          </span>
        </span>
        <span className={`label ${css.detail}`} title={title}>
          {t('timeline.rate', { n: link === 'live' && isCounted ? shape.perSecond : '—' })}
          {poll ? ` · ${t('timeline.each', { ms: span })}` : null}
        </span>
      </div>
      <span className={`label ${css.period}`}>{periodText(seenMs, t)}</span>
      <TimelineField
        box={field}
        buckets={buckets}
        faults={shape.faultLines.map(({ id, fromPx, toPx }) => (
          <Link
            key={id}
            to="/c/$conn/failover/$id"
            params={{ conn: currentEnsemble, id: String(id) }}
            className={css.fault}
            style={{ right: shape.widthPx - toPx - FAULT_MORE_PX, width: toPx - fromPx + 2 * FAULT_MORE_PX }}
            aria-label={t('timeline.fault', { id })}
            title={t('timeline.fault', { id })}
          />
        ))}
      >
        <svg
          className={css.drawing}
          width={shape.widthPx}
          height={TIMELINE_PX}
          viewBox={`0 0 ${shape.widthPx} ${TIMELINE_PX}`}
          preserveAspectRatio="none"
          aria-hidden="true"
        >
          {shape.epochs.map((epoch) => (
            <rect
              key={`${epoch.epoch}@${epoch.fromPx}`}
              x={epoch.fromPx}
              y={TIMELINE_PX - 2}
              width={epoch.toPx - epoch.fromPx}
              height={2}
              className={epoch.epoch % 2 === 1 ? css.odd : css.even}
            />
          ))}
          <Hatching id="unobserved" spans={shape.gaps} />
          <Hatching id="fault" spans={shape.outages} />
          {(isKeeper ? [] : shape.labels).map((label) => (
            <text key={label.x} x={label.x} y={11} className={css.epoch}>
              {t('timeline.epoch', { epoch: label.epoch })}
            </text>
          ))}
          <path d={shape.odd} className={css.odd} />
          <path d={shape.even} className={css.even} />
        </svg>
        {isCounted && shape.peak === 0 ? (
          <span className={`label ${css.quiet}`}>{t('timeline.quiet')}</span>
        ) : null}
      </TimelineField>
      <div className={css.now}>
        <Liveness />
      </div>
      {link === 'stale' ? <DelayNote /> : null}
    </TimelineStrip>
  );
}

/** Hatches spans of the timeline: grey where nothing was observed, and red on top of that for a known outage. */
function Hatching({
  id,
  spans,
}: {
  readonly id: 'unobserved' | 'fault';
  readonly spans: TimelineShape['gaps'];
}) {
  return (
    <>
      <pattern id={id} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(30)">
        <path d="M1 0v6" className={css.hatch} data-kind={id} />
      </pattern>
      {spans.map(({ fromPx, toPx }) => (
        <rect
          key={fromPx}
          x={fromPx}
          y={16}
          width={toPx - fromPx}
          height={TIMELINE_PX - 16}
          fill={`url(#${id})`}
        />
      ))}
    </>
  );
}

/** Returns how old the page is; null while it is live, and before its first update. */
function usePageAge(): string | null {
  const t = useTranslate();
  const asOfMs = useStream(treeAsOfMs);
  return useClockValue((nowMs) => (asOfMs === null ? null : formatAge(nowMs - asOfMs, t)));
}

/** Lies over the timeline. On a slow link it comes and goes, so a banner would keep moving the page. */
function DelayNote() {
  const t = useTranslate();
  const age = usePageAge();
  return (
    <p role="alert" className={css.delay}>
      <strong>{t('link.stale')}</strong> {age === null ? null : t('link.age', { age })}
    </p>
  );
}

/** Says "live", or how old the page is. */
function Liveness() {
  const t = useTranslate();
  const link = useStream((state) => state.link.state);
  const age = usePageAge();
  return (
    <span className={`label ${css.live}`} data-link={age && link === 'live' ? 'behind' : link}>
      {age ?? (link === 'live' ? t('link.live') : link === 'connecting' ? t('link.connecting') : '—')}
    </span>
  );
}
