import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { text } from './sources.ts';

it('the workflow tests the oldest supported Node.js and the one that the image ships', () => {
  const oldest = /\d+/.exec(JSON.parse(text('package.json')).engines.node)?.[0];
  const shipped = new Set(text('apps/server/Dockerfile').match(/(?<=^FROM node:)\d+/gm));
  const { strategy, container } = parse(text('.github/workflows/ci.yml')).jobs.all;
  expect(strategy.matrix.node.map(String)).toEqual([oldest, ...shipped]);
  expect(container.image).toMatch(/^node:\$\{\{ matrix\.node \}\}-/);
});
