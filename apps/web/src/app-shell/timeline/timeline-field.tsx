import { Link, useNavigate, useSearch } from '@tanstack/react-router';
import type { TxnBucket } from '@vivarium/contract';
import { type KeyboardEvent, type PointerEvent, type ReactNode, type Ref, useRef, useState } from 'react';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { type Translate, useTranslate } from '../../shared/i18n/language.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { searchOfTime } from '../../shared/url/activity-search.ts';
import css from './timeline-field.module.css';
import { type Bars, barAt, barOf, barOfMoment, barsWithin, type Pick, pickOf } from './timeline-pick.ts';
import { BAR_PX } from './timeline-shape.ts';

/** Maximum width of a bar's description and link, px. Used to keep them inside the timeline. */
const WORDS_PX = 580;
/** Number of timeline bars by which Page Up and Page Down move the selection. */
const PAGE_BARS = 20;
const ACTIVITY = { to: '/c/$conn/activity', params: { conn: currentEnsemble } } as const;

interface Range {
  readonly anchorMs: number;
  readonly headMs: number;
}

export interface TimelineFieldProps {
  /** Ref of the element whose width is measured. */
  readonly box: Ref<HTMLDivElement>;
  readonly buckets: readonly TxnBucket[];
  /** The chart of the timeline. */
  readonly children: ReactNode;
  /** Links to the recorded outages. */
  readonly faults: ReactNode;
}

/**
 * Adds mouse and keyboard input to the timeline. Hovering shows a bar's details. A click, a drag or the arrow keys
 * select bars and show a link to the Activity page; Esc clears the selection. On a phone, a tap opens the Activity page
 * directly.
 */
export function TimelineField({ box, buckets, children, faults }: TimelineFieldProps) {
  const t = useTranslate();
  const [range, setRange] = useState<Range | null>(null);
  const [hoverMs, setHoverMs] = useState<number | null>(null);
  const field = useRef<HTMLDivElement>(null);
  const isPhone = useIsPhone();
  const navigate = useNavigate();
  const shown = range ?? (hoverMs === null ? null : { anchorMs: hoverMs, headMs: hoverMs });
  const bars = shown === null ? null : barsOf(buckets, shown);
  const pick = bars === null ? null : pickOf(buckets, bars.first, bars.last);
  const under = ({ clientX }: PointerEvent): number | null => {
    const box = field.current?.getBoundingClientRect();
    if (box === undefined || buckets.length === 0) return null;
    return buckets[barAt(box.right - clientX, buckets.length)]?.atMs ?? null;
  };
  const onPointerDown = (event: PointerEvent) => {
    const atMs = under(event);
    if (event.button !== 0 || atMs === null) return;
    field.current?.setPointerCapture(event.pointerId);
    setRange({ anchorMs: atMs, headMs: atMs });
  };
  const onPointerMove = (event: PointerEvent) => {
    const atMs = under(event);
    setHoverMs(atMs);
    const isDragging = field.current?.hasPointerCapture(event.pointerId) === true;
    if (isDragging && atMs !== null) setRange((current) => current && { ...current, headMs: atMs });
  };
  const onPointerUp = () => {
    if (!isPhone || range === null || pick === null) return;
    setRange(null);
    void navigate({ ...ACTIVITY, search: searchOfTime(pick.fromMs, pick.toMs) });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && range !== null) {
      event.stopPropagation();
      setRange(null);
      return;
    }
    const next = steppedBar(event.key, bars?.head ?? buckets.length - 1, buckets.length);
    const atMs = next === null ? undefined : buckets[next]?.atMs;
    if (atMs === undefined) return;
    event.preventDefault();
    setRange((current) => ({
      anchorMs: event.shiftKey && current !== null ? current.anchorMs : atMs,
      headMs: atMs,
    }));
  };
  const onPage = useBarsOfPage(buckets);
  const words = pick === null ? '' : pickLabel(pick, t);
  return (
    <div ref={box} className={css.field}>
      {onPage === null ? null : (
        <span
          className={css.mark}
          data-kept="true"
          data-testid="timeline-page"
          style={boundsOf(onPage, buckets.length)}
        />
      )}
      {bars === null ? null : (
        <span className={css.mark} data-kept={range !== null} style={boundsOf(bars, buckets.length)} />
      )}
      {children}
      <div
        ref={field}
        role="slider"
        tabIndex={0}
        aria-label={t('timeline.look')}
        aria-valuemin={0}
        aria-valuemax={Math.max(0, buckets.length - 1)}
        aria-valuenow={bars?.head ?? Math.max(0, buckets.length - 1)}
        aria-valuetext={words === '' ? t('timeline.now') : words}
        className={css.reach}
        onPointerDown={onPointerDown}
        onPointerMove={onPointerMove}
        onPointerUp={onPointerUp}
        onPointerLeave={() => setHoverMs(null)}
        onKeyDown={onKeyDown}
      />
      {faults}
      {bars === null || words === '' ? null : (
        <span
          className={`mono ${css.words}`}
          style={{ right: rightOf(field.current?.clientWidth ?? 0, (buckets.length - bars.last) * BAR_PX) }}
        >
          <span data-testid="timeline-words">{words}</span>
          {range === null || pick === null ? null : (
            <Link {...ACTIVITY} search={searchOfTime(pick.fromMs, pick.toMs)} className={css.open}>
              {t('timeline.openActivity')}
            </Link>
          )}
        </span>
      )}
    </div>
  );
}

/**
 * Returns the timeline bars for the time (`at`) or range (`from`, `to`) in the URL; null if the page shows live data.
 */
function useBarsOfPage(buckets: readonly TxnBucket[]): Bars | null {
  const { from, to, at } = useSearch({
    strict: false,
    select: ({ from, to, at }) => ({ from, to, at }),
    structuralSharing: true,
  });
  if (at !== undefined) return barOfMoment(buckets, at);
  return from === undefined || to === undefined ? null : barsWithin(buckets, Number(from), Number(to));
}

function boundsOf({ first, last }: Bars, bars: number) {
  return { right: (bars - 1 - last) * BAR_PX, width: (last - first + 1) * BAR_PX };
}

function barsOf(buckets: readonly TxnBucket[], { anchorMs, headMs }: Range) {
  const [anchor, head] = [barOf(buckets, anchorMs), barOf(buckets, headMs)];
  if (anchor < 0 || head < 0) return null;
  return { first: Math.min(anchor, head), last: Math.max(anchor, head), head };
}

/** Returns the CSS `right` of a bar's description in px, clamped so that the text stays inside the timeline. */
function rightOf(widthPx: number, wantedPx: number): number {
  return Math.max(4, Math.min(wantedPx, widthPx - WORDS_PX));
}

function steppedBar(key: string, from: number, bars: number): number | null {
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    PageUp: PAGE_BARS,
    PageDown: -PAGE_BARS,
    Home: -bars,
    End: bars,
  };
  const step = steps[key];
  return step === undefined || bars === 0 ? null : Math.min(bars - 1, Math.max(0, from + step));
}

/** Formats the description of the selected bars: `14:02:07 – 14:02:09 · 12 txns · 0x700001a3f – 0x700001a4a`. */
export function pickLabel({ fromMs, toMs, txns, zxids }: Pick, t: Translate): string {
  const [from, to] = [formatTime(fromMs), formatTime(toMs)];
  const time = from === to ? to : `${from} – ${to}`;
  if (txns === null) return `${time} · ${t('timeline.noAnswer')}`;
  if (zxids === null) return `${time} · ${t('timeline.noTxn')}`;
  const [first, last] = zxids;
  const count = t('timeline.txns', { n: txns });
  return `${time} · ${count} · ${first === last ? last : `${first} – ${last}`}`;
}
