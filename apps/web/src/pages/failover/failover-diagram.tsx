import type { FailoverMark, FailoverView } from '@vivarium/contract';
import { type MouseEvent, type PointerEvent, useRef } from 'react';
import { markGlyph, markSentence, namesOf } from '../../shared/failover/mark-sentence.ts';
import { formatTook } from '../../shared/i18n/format.ts';
import { useExplain, useTranslate } from '../../shared/i18n/language.ts';
import { GlyphMark } from '../../shared/ui/glyph.tsx';
import { useSize } from '../../shared/ui/use-size.ts';
import { DiagramLegend } from './diagram-legend.tsx';
import { diagramShape, markAt, type ShapedSessions, type ShapedVote } from './diagram-shape.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { timeOf } from './mark-list.tsx';

/** Hit radius of an event marker, px: its drawn radius for a mouse, more for touch. */
const REACH_PX = { mouse: 9, touch: 22 };
/** A pointer movement longer than this counts as a drag, px. */
const DRAG_PX = 6;

export interface FailoverDiagramProps {
  readonly view: FailoverView;
  readonly current: number | null;
  /** The visible time range. */
  readonly extent: readonly [number, number];
  /** Playback position, ms after the start. Null draws all events as already played. */
  readonly tMs: number | null;
  /** Accessible name of the drawing. */
  readonly label: string;
  readonly onSeek?: ((tMs: number) => void) | undefined;
  readonly onChoose: (n: number) => void;
}

/** Draws one lane for each member, time from left to right, and an arrow for each vote. */
export function FailoverDiagram({
  view,
  current,
  extent,
  tMs,
  label,
  onSeek,
  onChoose,
}: FailoverDiagramProps) {
  const t = useTranslate();
  const explain = useExplain();
  const ft = useFailoverTexts();
  const [frame, { width }] = useSize<HTMLDivElement>({ width: 800, height: 0 });
  const shape = diagramShape(view, Math.max(320, width), extent);
  const name = namesOf(view);
  const isAhead = (mark: FailoverMark) => tMs !== null && mark.tMs > tMs;
  const seek = (event: PointerEvent<SVGSVGElement>) => {
    if (onSeek === undefined || event.buttons !== 1) return;
    const { x } = pointOf(event);
    if (x > shape.namePx) onSeek(shape.scale.invert(x));
  };
  const pressed = useRef({ x: 0, y: 0, reachPx: REACH_PX.mouse });
  const press = (event: PointerEvent<SVGSVGElement>) => {
    const reachPx = event.pointerType === 'touch' ? REACH_PX.touch : REACH_PX.mouse;
    pressed.current = { ...pointOf(event), reachPx };
    seek(event);
  };
  const chooseNearest = (event: MouseEvent<SVGSVGElement>) => {
    const { x, y, reachPx } = pressed.current;
    const point = pointOf(event);
    if (Math.hypot(point.x - x, point.y - y) > DRAG_PX) return;
    const mark = markAt(shape.marks, point, reachPx);
    if (mark !== null) onChoose(mark.n);
  };
  return (
    <div ref={frame} className={css.diagram}>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the list does the same by keyboard. */}
      <svg
        width={Math.max(320, width)}
        height={shape.height}
        role="img"
        aria-label={label}
        data-seeks={onSeek !== undefined}
        onPointerDown={press}
        onPointerMove={seek}
        onClick={chooseNearest}
      >
        <defs>
          <pattern
            id="no-writes"
            width="7"
            height="7"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(30)"
          >
            <path d="M1 0v7" className={css.hatch} />
          </pattern>
        </defs>
        {shape.ticks.map((tick) => (
          <g key={tick.tMs}>
            <line x1={tick.x} x2={tick.x} y1={18} y2={shape.height} className={css.tick} />
            <text x={tick.x} y={12} className={css.tickText}>
              {timeOf(tick.tMs)}
            </text>
          </g>
        ))}
        {shape.gap === null ? null : (
          <rect
            x={shape.gap.x}
            y={18}
            width={shape.gap.width}
            height={shape.height - 18}
            fill="url(#no-writes)"
            className={css.gapBand}
          />
        )}
        {shape.lanes.map((lane) => (
          <g key={lane.member}>
            <text x={2} y={lane.y + 4} className={css.laneName}>
              {lane.name}
            </text>
            {lane.bands.map((band) => (
              <rect
                key={`${band.phase}@${band.x}`}
                x={band.x}
                y={lane.y - 8}
                width={band.width}
                height={16}
                className={css.band}
                data-phase={band.phase}
              />
            ))}
          </g>
        ))}
        {shape.votes.map((vote) => (
          <VoteArrow
            key={vote.mark.n}
            vote={vote}
            isCurrent={vote.mark.n === current}
            isAhead={isAhead(vote.mark)}
            onChoose={onChoose}
          >
            {`${timeOf(vote.mark.tMs)} ${markSentence(vote.mark, name, t, explain)}`}
          </VoteArrow>
        ))}
        {shape.breaks.map((fold) => (
          <g key={fold.x} className={css.fold}>
            <title>{ft('folded', { took: formatTook(fold.toTMs - fold.fromTMs, t) })}</title>
            <path d={foldSign(fold.x, shape.height)} />
          </g>
        ))}
        <BandNames lanes={shape.lanes} />
        {shape.sessions === null ? null : <SessionLane sessions={shape.sessions} namePx={shape.namePx} />}
        {tMs === null ? null : (
          <line x1={shape.scale(tMs)} x2={shape.scale(tMs)} y1={16} y2={shape.height} className={css.now} />
        )}
        {shape.marks.map(({ mark, x, y }) => (
          <g
            key={mark.n}
            className={css.dot}
            data-ahead={isAhead(mark)}
            data-inferred={mark.means !== undefined}
          >
            <title>{`${timeOf(mark.tMs)} ${markSentence(mark, name, t, explain)}`}</title>
            <circle cx={x} cy={y} r={9} className={css.dotDisc} />
            <GlyphMark kind={markGlyph(mark, view)} x={x} y={y} size={12} />
          </g>
        ))}
      </svg>
      <DiagramLegend shape={shape} />
    </div>
  );
}

/** Position of the pointer inside the drawing, px. */
function pointOf(event: MouseEvent<SVGSVGElement>): { x: number; y: number } {
  const { left, top } = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - left, y: event.clientY - top };
}

/** Labels of the members' phases, drawn on top to stay readable. Labels that do not fit are omitted. */
function BandNames({ lanes }: { readonly lanes: ReturnType<typeof diagramShape>['lanes'] }) {
  const t = useTranslate();
  return lanes.flatMap(({ member, y, bands }) =>
    bands.map(({ phase, x, width }) => {
      const text = t(`phase.${phase}`);
      return width < textPx(text) + 6 ? null : (
        <text key={`${member} ${phase}@${x}`} x={x + 4} y={y + 22} className={css.bandName}>
          {text}
        </text>
      );
    }),
  );
}

/** Approximate width of a label. Chinese characters are as wide as the font size. */
function textPx(text: string): number {
  return [...text].reduce((sum, sign) => sum + (sign >= '\u2e80' ? 11 : 6.2), 0);
}

/** Row of the diagram for client sessions. A step chart rises as they reconnect, and crosses mark expired sessions. */
function SessionLane({ sessions, namePx }: { readonly sessions: ShapedSessions; readonly namePx: number }) {
  const ft = useFailoverTexts();
  const t = useTranslate();
  const { y, path, back, lastTMs, expired } = sessions;
  const sentence =
    lastTMs === null ? '' : ft('sessionsBack', { n: back, took: formatTook(Math.max(0, lastTMs), t) });
  return (
    <g>
      <text x={2} y={y + 4} className={css.laneName}>
        {ft('sessions')}
      </text>
      <path d={path} className={css.back}>
        <title>{sentence}</title>
      </path>
      {expired.map(({ mark, x }) => (
        <path key={mark.n} d={`M${x - 4} ${y - 4}l8 8m0-8l-8 8`} className={css.expired} />
      ))}
      <text x={namePx + 8} y={y + 24} className={css.bandName}>
        {[sentence, expired.length === 0 ? '' : ft('sessionsExpired', { n: expired.length })]
          .filter((part) => part !== '')
          .join(' · ')}
      </text>
    </g>
  );
}

/** Returns the SVG path of two vertical wavy lines. They mark a period that is compressed on the time axis. */
function foldSign(x: number, height: number): string {
  const wave = (at: number) => {
    const turns = Array.from({ length: Math.floor((height - 22) / 8) }, (_, n) => `q${n % 2 ? -3 : 3} 4 0 8`);
    return `M${at} 20${turns.join('')}`;
  };
  return wave(x - 3) + wave(x + 3);
}

function VoteArrow(props: {
  vote: ShapedVote;
  isCurrent: boolean;
  isAhead: boolean;
  onChoose: (n: number) => void;
  children: string;
}) {
  const { vote, isCurrent } = props;
  const { x1, y1, x2, y2, mark } = vote;
  const down = y2 > y1 ? -1 : 1;
  const path = `M${x1} ${y1}L${x2} ${y2}M${x2 - 3} ${y2 + 6 * down}L${x2} ${y2}L${x2 + 3} ${y2 + 6 * down}`;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the list does the same by keyboard.
    <g
      className={css.voteArrow}
      data-won={mark.won}
      data-current={isCurrent}
      data-ahead={props.isAhead}
      onClick={() => props.onChoose(mark.n)}
    >
      <title>{props.children}</title>
      <path d={path} className={css.wide} />
      <path d={path} className={css.line} />
    </g>
  );
}
