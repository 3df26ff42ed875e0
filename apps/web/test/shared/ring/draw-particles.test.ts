import { expect, it } from 'vitest';
import { drawParticles, type Palette } from '../../../src/shared/ring/draw-particles.ts';
import type { Particle } from '../../../src/shared/ring/particle-field.ts';
import { epochBox, ringLayout } from '../../../src/shared/ring/ring-layout.ts';

it('erases a message where it crosses the epoch', () => {
  const members = [1, 2].map((id) => ({ id, isVoter: true, leads: id === 1, name: `zk-${id}`, role: '' }));
  const { bodies, centre } = ringLayout(members, { width: 300, height: 300 }, () => 30);
  const calls: unknown[][] = [];
  const record =
    (name: string | symbol) =>
    (...values: unknown[]) =>
      calls.push([name, ...values]);
  const pen = new Proxy({} as CanvasRenderingContext2D, { get: (_, name) => record(name) });
  const particle = { sign: 'proposal', from: 1, to: 2, startMs: 0, landMs: 100 } as Particle;
  const area = { box: { left: 0, top: 0, right: 300, bottom: 300 }, texts: [epochBox(centre)] };
  drawParticles(
    pen,
    [particle],
    new Map(bodies.map((body) => [body.id, body])),
    {} as Palette,
    50,
    null,
    area,
  );
  expect(calls.slice(-2)).toEqual([['fill'], ['clearRect', centre.x - 30, centre.y - 9, 60, 18]]);
});
