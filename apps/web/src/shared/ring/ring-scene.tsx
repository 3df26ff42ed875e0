import { replaceEqualDeep } from '@tanstack/react-query';
import { type PointerEvent, useMemo, useRef, useState } from 'react';
import { useTranslate } from '../i18n/language.ts';
import { useSize } from '../ui/layout/use-size.ts';
import glyphCss from '../ui/notes/glyph.module.css';
import { type GlyphKind, GlyphMark } from '../ui/notes/glyph.tsx';
import {
  type Box,
  boxAround,
  boxesOverlap,
  interpolatePoint,
  type Point,
  type Segment,
  segmentsCross,
} from './geometry.ts';
import { ParticleLayer } from './particle-layer.tsx';
import css from './ring.module.css';
import { LINE_PX } from './ring-labels.ts';
import { type Body, epochBox, linkLine, type RingMember, ringLayout } from './ring-layout.ts';
import { useMeasure } from './use-measure.ts';

export interface DrawnMember extends RingMember {
  readonly glyph: GlyphKind;
  /** The candidate of a member that is electing, if its vote is known. */
  readonly votesFor: number | null;
}

export interface Pair {
  readonly a: number;
  readonly b: number;
}

/** What only the ring of the present has: messages, and links that can be cut and healed. */
interface LiveParts {
  readonly isMoving: boolean;
  readonly isCutting: boolean;
  /** Label of the button that restores a link. */
  readonly healLabel: (pair: Pair) => string;
  readonly onHeal: (pair: Pair) => void;
  /** Called with the links that the user's cutting line crosses, once it is released. */
  readonly onCutLine: (crossed: readonly Pair[]) => void;
}

export interface RingSceneProps {
  readonly label: string;
  readonly members: readonly DrawnMember[];
  readonly epoch: number | null;
  /** All links, including those that are cut. */
  readonly links: readonly Pair[];
  readonly isCut: (pair: Pair) => boolean;
  readonly isElecting: boolean;
  readonly live?: LiveParts;
}

/** Draws the ensemble as a ring. Members and links are SVG; messages are drawn on a canvas on top of them. */
export function RingScene(props: RingSceneProps) {
  const { links, isCut, live } = props;
  const t = useTranslate();
  const members = useUnlessEqual(props.members);
  const leader = members.find(({ leads }) => leads)?.id ?? null;
  const [frame, size] = useSize<HTMLDivElement>({ width: 220, height: 260 });
  const measure = useMeasure();
  const layout = useMemo(() => ringLayout(members, size, measure), [members, size, measure]);
  const bodies = useMemo(() => new Map(layout.bodies.map((body) => [body.id, body])), [layout]);
  const cut = useCutLine(props, bodies);
  const { centre, radius } = layout;
  const hub = epochBox(centre);
  const shown = links.filter(
    (pair) => live?.isCutting || props.isElecting || isCut(pair) || pair.a === leader || pair.b === leader,
  );
  return (
    <div ref={frame} className={css.frame} data-cutting={live?.isCutting} {...cut.handlers}>
      <svg
        className={css.drawing}
        width={size.width}
        height={size.height}
        role="img"
        aria-label={props.label}
      >
        <defs>
          <marker
            id="ring-vote"
            viewBox="0 0 6 6"
            refX="5"
            refY="3"
            markerWidth="5"
            markerHeight="5"
            orient="auto"
          >
            <path d="M0 0 6 3 0 6z" fill="var(--ink)" />
          </marker>
        </defs>
        <circle cx={centre.x} cy={centre.y} r={radius} className={css.ring} />
        {shown.map((pair) => (
          <LinkLine
            key={`${pair.a}-${pair.b}`}
            from={bodies.get(pair.a)}
            to={bodies.get(pair.b)}
            variant={isCut(pair) ? 'cut' : variantOf(pair, members, leader)}
          />
        ))}
        {members.map(({ id, votesFor }) =>
          votesFor === null || votesFor === id ? null : (
            <LinkLine key={id} from={bodies.get(id)} to={bodies.get(votesFor)} variant="vote" />
          ),
        )}
        <rect
          x={hub.left}
          y={hub.top}
          width={hub.right - hub.left}
          height={hub.bottom - hub.top}
          fill="var(--pane)"
        />
        <text x={centre.x} y={centre.y + 4} className="label">
          {`${t('ring.epoch')} ${props.epoch ?? '–'}`}
        </text>
        {members.map((member) => {
          const body = bodies.get(member.id);
          return body ? <BodyMark key={member.id} body={body} member={member} /> : null;
        })}
        {cut.line ? <line {...endsOf(cut.line)} className={css.knife} /> : null}
      </svg>
      {live === undefined ? null : (
        <>
          <ParticleLayer {...{ bodies, size, centre, radius, members }} isMoving={live.isMoving} />
          <svg className={css.above} width={size.width} height={size.height} role="presentation">
            {links.filter(isCut).map((pair) => (
              <HealMark key={`${pair.a}-${pair.b}`} pair={pair} bodies={bodies} hub={hub} scene={live} />
            ))}
          </svg>
        </>
      )}
    </div>
  );
}

/** Returns the previous object as long as `value` is deeply equal to it. Most updates change no label of the ring. */
function useUnlessEqual<T>(value: T): T {
  const last = useRef(value);
  last.current = replaceEqualDeep(last.current, value);
  return last.current;
}

function variantOf(pair: Pair, members: readonly DrawnMember[], leader: number | null): string {
  if (pair.a !== leader && pair.b !== leader) return 'mesh';
  const other = members.find(({ id }) => id === (pair.a === leader ? pair.b : pair.a));
  if (other === undefined || other.glyph === 'observer') return 'observer';
  if (other.glyph === 'unknown' || other.glyph === 'unreachable') return 'mesh';
  return other.glyph === 'follower' ? 'plain' : 'silent';
}

function LinkLine({ from, to, variant }: { from: Body | undefined; to: Body | undefined; variant: string }) {
  if (from === undefined || to === undefined) return null;
  return (
    <line
      {...endsOf(linkLine(from, to))}
      className={css.link}
      data-look={variant}
      markerEnd={variant === 'vote' ? 'url(#ring-vote)' : undefined}
    />
  );
}

const endsOf = ({ from, to }: Segment) => ({ x1: from.x, y1: from.y, x2: to.x, y2: to.y });

function BodyMark({ body: { x, y, radius, label }, member }: { body: Body; member: DrawnMember }) {
  // The leader's glyph has its own circle, which coincides with the disc at this size.
  const size = (member.glyph === 'leader' ? 16 / 7 : 1.3) * radius;
  return (
    <g data-kind={member.glyph} data-member={member.id}>
      <circle cx={x} cy={y} r={radius} className={`${glyphCss[member.glyph]} ${css.disc}`} />
      <GlyphMark kind={member.glyph} {...{ x, y, size }} />
      <title>{`${member.name} · ${member.role}`}</title>
      <text x={label.x} y={label.y} className={css.name}>
        {label.text}
      </text>
      <text x={label.x} y={label.y + LINE_PX} className="label">
        {label.mode}
      </text>
    </g>
  );
}

/** Positions of a link's button, as fractions of the link's length, best first. */
const HEAL_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78];
const HEAL_PX = 12;

function HealMark(props: { pair: Pair; bodies: ReadonlyMap<number, Body>; hub: Box; scene: LiveParts }) {
  const { pair, bodies, hub, scene } = props;
  const from = bodies.get(pair.a);
  const to = bodies.get(pair.b);
  if (from === undefined || to === undefined) return null;
  const texts = [hub, ...[...bodies.values()].map(({ label }) => label.box)];
  const places = HEAL_SHARES.map((share) => interpolatePoint(from, to, share));
  const isFree = (place: Point): boolean =>
    !texts.some((box) => boxesOverlap(box, boxAround(place, HEAL_PX)));
  const { x, y } = places.find(isFree) ?? interpolatePoint(from, to, 0.5);
  const heal = () => scene.onHeal(pair);
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG has no button element.
    <g
      role="button"
      tabIndex={0}
      aria-label={scene.healLabel(pair)}
      className={css.heal}
      onClick={heal}
      onKeyDown={(event) => {
        if (event.key === 'Enter' || event.key === ' ') heal();
      }}
    >
      <title>{scene.healLabel(pair)}</title>
      <circle cx={x} cy={y} r={HEAL_PX} />
      <path d={`M${x - 5} ${y}h10M${x} ${y - 5}v10`} />
    </g>
  );
}

/**
 * Handles the line that the user drags with the partition tool. Cuts the links that it crosses on release.
 */
function useCutLine({ links, live }: RingSceneProps, bodies: ReadonlyMap<number, Body>) {
  const [line, setLine] = useState<Segment | null>(null);
  const crossed = (drawn: Segment) =>
    links.filter((pair) => {
      const from = bodies.get(pair.a);
      const to = bodies.get(pair.b);
      return from !== undefined && to !== undefined && segmentsCross(drawn, { from, to });
    });
  const at = (event: PointerEvent<HTMLDivElement>): Point => {
    const frame = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - frame.left, y: event.clientY - frame.top };
  };
  if (!live?.isCutting) return { line: null, handlers: {} };
  return {
    line,
    handlers: {
      onPointerDown(event: PointerEvent<HTMLDivElement>) {
        event.currentTarget.setPointerCapture(event.pointerId);
        setLine({ from: at(event), to: at(event) });
      },
      onPointerMove(event: PointerEvent<HTMLDivElement>) {
        if (line !== null) setLine({ from: line.from, to: at(event) });
      },
      onPointerUp() {
        if (line === null) return;
        live.onCutLine(crossed(line));
        setLine(null);
      },
      onPointerCancel() {
        setLine(null);
      },
    },
  };
}
