import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { SHIPPED_NODE } from '../scripts/steps/find-node.mjs';
import { text } from './sources.ts';

it('the workflow tests the oldest supported Node.js, the one that the image ships, and the newest', () => {
  const oldest = /\d+/.exec(JSON.parse(text('package.json')).engines.node)?.[0];
  const shipped = new Set(text('apps/server/Dockerfile').match(/(?<=^FROM node:)\d+/gm));
  const { strategy, container } = parse(text('.github/workflows/ci.yml')).jobs.all;
  expect(strategy.matrix.node.map(String)).toEqual([oldest, ...shipped, '26']);
  expect(container.image).toMatch(/^node:\$\{\{ matrix\.node \}\}-/);
});

it('the release check uses the Node.js of the image and of the archives', () => {
  const ofImage = text('apps/server/Dockerfile').match(/(?<=^FROM node:)\d+/gm);
  const ofArchives = text('.github/workflows/release.yml').match(/(?<=node-version: )\d+/g);
  for (const versions of [ofImage, ofArchives]) expect([...new Set(versions)]).toEqual([SHIPPED_NODE]);
});

it('a release waits for every part of the release check', () => {
  const { jobs } = parse(text('.github/workflows/release.yml'));
  expect(jobs.release.needs).toContain('gate');
  const { strategy, steps } = parse(text(jobs.gate.uses.replace('./', ''))).jobs.part;
  const parts: string[] = strategy.matrix.part;
  expect(parts).toEqual(parts.map((_, index) => `${index + 1}/${parts.length}`));
  expect(steps).toContainEqual({
    run: expect.stringMatching(/^npm run release-check -- --part \$\{\{ matrix\.part \}\}$/),
  });
});
