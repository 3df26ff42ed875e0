import { type Box, distance, interpolatePoint, type Point } from './geometry.ts';
import type { Particle, ParticleKind } from './particle-field.ts';
import { type Body, linkLine } from './ring-layout.ts';

/** Colours of the current theme, resolved by the browser. */
export type Palette = Readonly<Record<ParticleKind | 'pane' | 'ink', string>>;

/**
 * Sideways offset of each kind of message from the line between two members, px. Messages are drawn as particles that
 * move along that line, one direction on each side. Commits are further out, so that they do not cover proposals.
 */
const ASIDE_PX: Record<ParticleKind, number> = { proposal: 4, ack: 4, commit: 12, inform: 4, vote: 9 };

export interface CanvasArea {
  /** The part of the diagram that the canvas covers. */
  readonly box: Box;
  /** The diagram's texts, behind which the particles pass. */
  readonly texts: readonly Box[];
}

function clear(pen: CanvasRenderingContext2D, { left, top, right, bottom }: Box): void {
  pen.clearRect(left, top, right - left, bottom - top);
}

/** Replaces the canvas's content with the particles. Coordinates are in CSS px. */
export function drawParticles(
  pen: CanvasRenderingContext2D,
  particles: readonly Particle[],
  bodies: ReadonlyMap<number, Body>,
  palette: Palette,
  nowMs: number,
  pointer: Point | null,
  { box, texts }: CanvasArea,
): void {
  clear(pen, box);
  let labeled: { particle: Particle; at: Point; away: number } | null = null;
  for (const particle of particles) {
    const from = bodies.get(particle.from);
    const to = bodies.get(particle.to);
    if (from === undefined || to === undefined || particle.startMs > nowMs) continue;
    const line = linkLine(from, to, ASIDE_PX[particle.sign]);
    const share = Math.min(1, (nowMs - particle.startMs) / (particle.landMs - particle.startMs));
    const at = interpolatePoint(line.from, line.to, share);
    const angle = Math.atan2(line.to.y - line.from.y, line.to.x - line.from.x);
    if (particle.sign === 'vote') {
      const fading = (particle.goneMs - nowMs) / (particle.goneMs - particle.landMs);
      pen.globalAlpha = Math.max(0, Math.min(1, fading * 1.6));
      drawArrow(pen, line.from, at, angle, palette.vote);
      pen.globalAlpha = 1;
      const away = pointer === null ? Number.POSITIVE_INFINITY : distanceToLine(pointer, line.from, at);
      if (away < 14 && (labeled === null || away <= labeled.away))
        labeled = { particle, at: pointer as Point, away };
    } else SHAPES[particle.sign](pen, at, angle, palette);
  }
  for (const text of texts) clear(pen, text);
  if (labeled !== null && labeled.particle.label !== null)
    drawLabel(pen, labeled.particle.label, labeled.at, palette, box);
}

const SHAPES: Record<
  Exclude<ParticleKind, 'vote'>,
  (pen: CanvasRenderingContext2D, at: Point, angle: number, palette: Palette) => void
> = {
  proposal(pen, at, _angle, palette) {
    pen.fillStyle = palette.proposal;
    pen.beginPath();
    pen.moveTo(at.x, at.y - 4.4);
    pen.lineTo(at.x + 4.4, at.y);
    pen.lineTo(at.x, at.y + 4.4);
    pen.lineTo(at.x - 4.4, at.y);
    pen.fill();
  },
  ack(pen, at, _angle, palette) {
    pen.fillStyle = palette.pane;
    pen.strokeStyle = palette.ack;
    pen.lineWidth = 1.5;
    pen.beginPath();
    pen.arc(at.x, at.y, 2.7, 0, 2 * Math.PI);
    pen.fill();
    pen.stroke();
  },
  commit(pen, at, angle, palette) {
    pen.strokeStyle = palette.commit;
    pen.lineWidth = 2.4;
    pen.beginPath();
    pen.moveTo(at.x - 4.5 * Math.sin(angle), at.y + 4.5 * Math.cos(angle));
    pen.lineTo(at.x + 4.5 * Math.sin(angle), at.y - 4.5 * Math.cos(angle));
    pen.stroke();
  },
  inform(pen, at, angle, palette) {
    pen.fillStyle = palette.inform;
    triangle(pen, at, angle, 5);
  },
};

function triangle(pen: CanvasRenderingContext2D, at: Point, angle: number, size: number): void {
  pen.beginPath();
  for (const [index, turn] of [0, 2.45, -2.45].entries()) {
    const x = at.x + size * Math.cos(angle + turn);
    const y = at.y + size * Math.sin(angle + turn);
    if (index === 0) pen.moveTo(x, y);
    else pen.lineTo(x, y);
  }
  pen.fill();
}

function drawArrow(
  pen: CanvasRenderingContext2D,
  from: Point,
  to: Point,
  angle: number,
  colour: string,
): void {
  pen.strokeStyle = colour;
  pen.fillStyle = colour;
  pen.lineWidth = 1.3;
  pen.beginPath();
  pen.moveTo(from.x, from.y);
  pen.lineTo(to.x, to.y);
  pen.stroke();
  triangle(pen, to, angle, 6.5);
}

function drawLabel(pen: CanvasRenderingContext2D, text: string, at: Point, palette: Palette, box: Box): void {
  pen.font = '12px "Spline Sans Mono Variable", monospace';
  const width = pen.measureText(text).width + 12;
  const left = Math.max(box.left + 2, Math.min(at.x + 12, box.right - width - 2));
  const top = Math.max(box.top + 2, at.y - 26);
  pen.fillStyle = palette.pane;
  pen.strokeStyle = palette.ink;
  pen.lineWidth = 1;
  pen.beginPath();
  pen.rect(left, top, width, 20);
  pen.fill();
  pen.stroke();
  pen.fillStyle = palette.ink;
  pen.fillText(text, left + 6, top + 14);
}

function distanceToLine(point: Point, from: Point, to: Point): number {
  const length = distance(from, to);
  if (length === 0) return distance(point, from);
  const along = ((point.x - from.x) * (to.x - from.x) + (point.y - from.y) * (to.y - from.y)) / length ** 2;
  return distance(point, interpolatePoint(from, to, Math.max(0, Math.min(1, along))));
}
