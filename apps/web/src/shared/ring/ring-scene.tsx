import { replaceEqualDeep } from '@tanstack/react-query';
import { type PointerEvent, useMemo, useRef, useState } from 'react';
import { useTranslate } from '../i18n/language.ts';
import { type GlyphKind, GlyphMark } from '../ui/glyph.tsx';
import { useSize } from '../ui/use-size.ts';
import { interpolatePoint, type Point, type Segment, segmentsCross } from './geometry.ts';
import { ParticleLayer } from './particle-layer.tsx';
import css from './ring.module.css';
import { type Body, HUB_RADIUS, linkLine, type RingMember, ringLayout } from './ring-layout.ts';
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
  /** Called with the links that the user's cutting line crosses. `isDone` is false during the drag, true on release. */
  readonly onCutLine: (crossed: readonly Pair[], isDone: boolean) => void;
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
  const lamp = leader === null ? undefined : bodies.get(leader);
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
        data-electing={props.isElecting}
      >
        <defs>
          <radialGradient id="lamp">
            <stop offset="0" className={css.lampCore} />
            <stop offset="1" className={css.lampRim} />
          </radialGradient>
          <marker
            id="ring-vote"
            viewBox="0 0 6 6"
            refX="5"
            refY="3"
            markerWidth="5"
            markerHeight="5"
            orient="auto"
          >
            <path d="M0 0 6 3 0 6z" className={css.voteTip} />
          </marker>
        </defs>
        {lamp ? (
          <circle
            key={lamp.id}
            cx={lamp.x}
            cy={lamp.y}
            r={2 * lamp.radius}
            fill="url(#lamp)"
            className={css.lamp}
          />
        ) : null}
        <circle cx={centre.x} cy={centre.y} r={radius} className={css.ring} />
        {layout.arc === null ? null : (
          <path d={layout.arc} transform={`translate(${centre.x} ${centre.y})`} className={css.arc} />
        )}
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
        <circle cx={centre.x} cy={centre.y} r={HUB_RADIUS} className={css.hub} />
        <text x={centre.x} y={centre.y - 8} className={css.epochWord}>
          {t('ring.epoch')}
        </text>
        <text x={centre.x} y={centre.y + 12} className={css.epoch}>
          {props.epoch ?? '–'}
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
              <HealMark key={`${pair.a}-${pair.b}`} pair={pair} bodies={bodies} scene={live} />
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

function BodyMark({ body, member }: { body: Body; member: DrawnMember }) {
  return (
    <g data-kind={member.glyph} data-member={member.id}>
      <circle cx={body.x} cy={body.y} r={body.radius} className={css.disc} />
      <GlyphMark kind={member.glyph} x={body.x} y={body.y} size={1.4 * body.radius} />
      <title>{`${member.name} · ${member.role}`}</title>
      <text x={body.label.x} y={body.label.y} className={css.name}>
        {body.label.text}
      </text>
    </g>
  );
}

function HealMark(props: { pair: Pair; bodies: ReadonlyMap<number, Body>; scene: LiveParts }) {
  const { pair, bodies, scene } = props;
  const from = bodies.get(pair.a);
  const to = bodies.get(pair.b);
  if (from === undefined || to === undefined) return null;
  const { x, y } = interpolatePoint(from, to, 0.5);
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
      <circle cx={x} cy={y} r={12} className={css.healDisc} />
      <path d={`M${x - 5} ${y}h10M${x} ${y - 5}v10`} className={css.healSign} />
    </g>
  );
}

/**
 * Handles the line that the user drags with the partition tool. Shows which links it crosses, and cuts them on release.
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
        if (line === null) return;
        const next = { from: line.from, to: at(event) };
        setLine(next);
        live.onCutLine(crossed(next), false);
      },
      onPointerUp() {
        if (line === null) return;
        live.onCutLine(crossed(line), true);
        setLine(null);
      },
      onPointerCancel() {
        setLine(null);
        live.onCutLine([], false);
      },
    },
  };
}
