import type { LinkCounts } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { changeEmitter } from '../stores/changes.ts';
import type { Size } from '../ui/layout/use-size.ts';
import {
  type Box,
  boxAround,
  boxesOverlap,
  circleCrossesBox,
  distance,
  interpolatePoint,
  type Point,
} from './geometry.ts';
import css from './ring.module.css';
import { type Body, linkLine } from './ring-layout.ts';

/** Candidate positions of a rate label, as fractions of the link's length from the sender, best first. */
const COUNTER_SHARES = [0.36, 0.2, 0.64, 0.8, 0.5];
/** Possible distances of a rate label from its link, px. */
const ASIDE_PX = [12, 22, 32, 42];
const EPOCH_PX = 52;
/** Half the width and height of a rate label, px. */
const COUNTER_PX = { x: 17, y: 8 };

/** Geometry of the ring diagram, used to keep rate labels from covering the members and the epoch. */
export interface RingGround {
  readonly bodies: ReadonlyMap<number, Body>;
  /** Centre of the ring, where the epoch is written. */
  readonly centre: Point;
  readonly radius: number;
}

export interface LinkRatesProps extends RingGround {
  readonly size: Size;
}

/** Labels each link in the ring diagram with the number of messages per second in each direction. */
export function LinkRates({ bodies, size, centre, radius }: LinkRatesProps) {
  const rates = useLinkRates();
  return (
    <svg className={css.above} width={size.width} height={size.height} aria-hidden="true">
      {placeCounters(rates, { bodies, centre, radius }).map(({ key, at, text }) => (
        <text key={key} x={at.x} y={at.y + 4} className="label">
          {text}
        </text>
      ))}
    </svg>
  );
}

export interface PlacedCounter {
  readonly key: string;
  readonly at: Point;
  readonly text: string;
}

/**
 * Places each rate label next to its link, avoiding the ring's outline if possible. Omits a label that would cover
 * other text.
 */
export function placeCounters(
  rates: readonly LinkRate[],
  { bodies, centre, radius }: RingGround,
): PlacedCounter[] {
  const taken = [...bodies.values()].flatMap((body) => [body.label.box, boxAround(body, body.radius)]);
  const placed: PlacedCounter[] = [];
  for (const { from, to, perSecond } of rates) {
    const [sender, receiver] = [bodies.get(from), bodies.get(to)];
    if (sender === undefined || receiver === undefined) continue;
    const places = ASIDE_PX.flatMap((asidePx) => {
      const line = linkLine(sender, receiver, asidePx);
      return COUNTER_SHARES.map((share) => interpolatePoint(line.from, line.to, share));
    }).filter(
      (place) =>
        distance(place, centre) > EPOCH_PX && !taken.some((box) => boxesOverlap(box, counterBox(place))),
    );
    const at = places.find((place) => !circleCrossesBox(centre, radius, counterBox(place))) ?? places[0];
    if (at === undefined) continue;
    taken.push(counterBox(at));
    placed.push({ key: `${from}-${to}`, at, text: `${perSecond}/s` });
  }
  return placed;
}

export function counterBox({ x, y }: Point): Box {
  return {
    left: x - COUNTER_PX.x,
    top: y - COUNTER_PX.y,
    right: x + COUNTER_PX.x,
    bottom: y + COUNTER_PX.y,
  };
}

export interface LinkRate {
  readonly from: number;
  readonly to: number;
  readonly perSecond: number;
}

/** Returns the rate of each link that had messages other than pings. */
export function ratesOf({ pairs, spanMs }: LinkCounts): LinkRate[] {
  return pairs.flatMap(({ from, to, proposals, acks, commits, informs, votes }) => {
    const sum = proposals + acks + commits + informs + votes;
    return sum === 0 ? [] : [{ from, to, perSecond: Math.max(1, Math.round((sum * 1_000) / spanMs)) }];
  });
}

function useLinkRates(): readonly LinkRate[] {
  const [rates, setRates] = useState<readonly LinkRate[]>([]);
  useEffect(() => {
    let silence: ReturnType<typeof setTimeout> | undefined;
    const stop = changeEmitter.on('links', ({ links }) => {
      clearTimeout(silence);
      setRates(ratesOf(links));
      // The server reports nothing while the links are idle, so clear the rates after a timeout.
      silence = setTimeout(() => setRates([]), 2 * links.spanMs + 1_000);
    });
    return () => {
      clearTimeout(silence);
      stop();
    };
  }, []);
  return rates;
}
