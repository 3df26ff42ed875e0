import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslate } from '../i18n/language.ts';
import { changeEmitter } from '../stores/changes.ts';
import { useNowMs } from '../stores/clock.ts';
import type { Size } from '../ui/layout/use-size.ts';
import { drawParticles, type Palette } from './draw-particles.ts';
import type { Box, Point } from './geometry.ts';
import { LinkRates, type LinkRatesProps } from './link-rates.tsx';
import { ParticleField } from './particle-field.ts';
import { drawWhileFlying } from './particle-frames.ts';
import css from './ring.module.css';
import { type Body, epochBox, type RingMember } from './ring-layout.ts';

/** The color tokens that `paletteOf` reads, in its order. */
const SWATCHES = ['leader', 'follower', 'edge', 'observer', 'ink', 'pane'];

export interface ParticleLayerProps extends LinkRatesProps {
  readonly isMoving: boolean;
  readonly members: readonly RingMember[];
}

/** Animates the messages between members. With animations off, shows the message rate on each link instead. */
export function ParticleLayer({ bodies, size, centre, radius, isMoving, members }: ParticleLayerProps) {
  const t = useTranslate();
  const [field] = useState(() => new ParticleField());
  const canvas = useRef<HTMLCanvasElement>(null);
  const swatches = useRef<SVGSVGElement>(null);
  const pointer = useRef<Point | null>(null);
  const box = useMemo(() => boxOf(bodies, size), [bodies, size]);
  const texts = [epochBox(centre), ...[...bodies.values()].map(({ label }) => label.box)];
  const drawn = useRef({ bodies, box, texts });
  drawn.current = { bodies, box, texts };
  useMessages(field, members);
  useEffect(() => {
    const element = canvas.current;
    const pen = element?.getContext('2d');
    if (!isMoving || !element || !pen) return;
    let palette = paletteOf(swatches.current);
    let paletteAtMs = 0;
    const stop = drawWhileFlying(field, () => {
      const nowMs = performance.now();
      if (nowMs - paletteAtMs > 1_000) {
        palette = paletteOf(swatches.current);
        paletteAtMs = nowMs;
      }
      const current = drawn.current;
      fit(element, pen, current.box);
      drawParticles(pen, field.advance(nowMs), current.bodies, palette, nowMs, pointer.current, current);
    });
    return () => {
      stop();
      pen.resetTransform();
      pen.clearRect(0, 0, element.width, element.height);
    };
  }, [field, isMoving]);
  useEffect(() => {
    const frame = canvas.current?.parentElement;
    const move = (event: globalThis.PointerEvent) => {
      const box = frame?.getBoundingClientRect();
      pointer.current = box ? { x: event.clientX - box.left, y: event.clientY - box.top } : null;
    };
    frame?.addEventListener('pointermove', move);
    return () => frame?.removeEventListener('pointermove', move);
  }, []);
  useNowMs();
  const oneIn = field.thinning(performance.now());
  return (
    <>
      <canvas
        ref={canvas}
        className={css.above}
        style={{
          left: box.left,
          top: box.top,
          width: box.right - box.left,
          height: box.bottom - box.top,
        }}
      />
      <svg ref={swatches} display="none" aria-hidden="true">
        {SWATCHES.map((token) => (
          <g key={token} fill={`var(--${token})`} />
        ))}
      </svg>
      {isMoving ? null : <LinkRates bodies={bodies} size={size} centre={centre} radius={radius} />}
      {oneIn > 1 && isMoving ? (
        <p className={`label ${css.thinned}`} data-testid="thinned">
          {t('ring.thinned', { n: oneIn })}
        </p>
      ) : null}
    </>
  );
}

/**
 * Listens to the WebSocket's reports of messages between members, and adds them to `field` as animated particles.
 * Discards the reports while the browser tab is hidden.
 */
function useMessages(field: ParticleField, members: readonly RingMember[]): void {
  const names = useRef(new Map<number, string>());
  names.current = new Map(members.map((member) => [member.id, member.name]));
  useEffect(() => {
    const hidden = () => {
      if (document.visibilityState === 'hidden') field.drop();
    };
    document.addEventListener('visibilitychange', hidden);
    const stopCounts = changeEmitter.on('links', ({ links }) => {
      if (document.visibilityState === 'hidden') return;
      const nowMs = performance.now();
      for (const pair of links.pairs) {
        const { from, to } = pair;
        const labeled = [
          ['proposal', pair.proposals],
          ['ack', pair.acks],
          ['commit', pair.commits],
          ['inform', pair.informs],
        ] as const;
        for (const [sign, count] of labeled) {
          if (count > 0) field.add({ sign, from, to, count, label: null }, nowMs, links.spanMs);
        }
      }
    });
    const stopVotes = changeEmitter.on('failoverMarks', ({ marks }) => {
      if (document.visibilityState === 'hidden') return;
      const nowMs = performance.now();
      for (const mark of marks) {
        if (mark.kind !== 'voteSent' || mark.to === mark.member) continue;
        const { vote } = mark;
        const leader = vote === null ? '–' : (names.current.get(vote.leader) ?? String(vote.leader));
        const label = vote === null ? '(–)' : `(${leader}, ${vote.zxid}, e${vote.epoch}) #${mark.round}`;
        const flow = { sign: 'vote', from: mark.member, to: mark.to, count: 1, label } as const;
        field.add(flow, nowMs, 0);
      }
    });
    return () => {
      stopCounts();
      stopVotes();
      document.removeEventListener('visibilitychange', hidden);
      field.drop();
    };
  }, [field]);
}

/**
 * Reads the current theme's colours from the swatch elements. Reading the CSS custom properties directly would give
 * `light-dark(…)` with the colours of both themes.
 */
function paletteOf(swatches: SVGSVGElement | null): Palette {
  const colour = (index: number) => {
    const swatch = swatches?.children[index];
    return swatch ? getComputedStyle(swatch).fill : 'currentcolor';
  };
  return {
    proposal: colour(0),
    ack: colour(1),
    commit: colour(2),
    inform: colour(3),
    vote: colour(4),
    pane: colour(5),
    ink: colour(4),
  };
}

/** Space around the members for particles and arrows, px. */
const AIR_PX = 16;

/**
 * Returns the bounding box of all particle paths. The canvas covers only this box, because a larger canvas takes longer
 * to draw.
 */
function boxOf(bodies: ReadonlyMap<number, Body>, { width, height }: Size): Box {
  let box: Box = { left: width, top: height, right: 0, bottom: 0 };
  for (const { x, y, radius } of bodies.values()) {
    const reach = radius + AIR_PX;
    box = {
      left: Math.max(0, Math.floor(Math.min(box.left, x - reach))),
      top: Math.max(0, Math.floor(Math.min(box.top, y - reach))),
      right: Math.min(width, Math.ceil(Math.max(box.right, x + reach))),
      bottom: Math.min(height, Math.ceil(Math.max(box.bottom, y + reach))),
    };
  }
  return box;
}

function fit(canvas: HTMLCanvasElement, pen: CanvasRenderingContext2D, box: Box): void {
  const scale = devicePixelRatio || 1;
  const wide = Math.round((box.right - box.left) * scale);
  const high = Math.round((box.bottom - box.top) * scale);
  if (canvas.width !== wide || canvas.height !== high) {
    canvas.width = wide;
    canvas.height = high;
  }
  pen.setTransform(scale, 0, 0, scale, -box.left * scale, -box.top * scale);
}
