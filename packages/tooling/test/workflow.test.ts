import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { SHIPPED_NODE } from '../scripts/steps/find-node.mjs';
import { text } from './sources.ts';

it('the workflow tests the oldest supported Node.js, the one that the image ships, and the newest', () => {
  const oldest = /\d+/.exec(JSON.parse(text('package.json')).engines.node)?.[0];
  const shipped = new Set(text('apps/server/Dockerfile').match(/(?<=^FROM node:)\d+/gm));
  const { strategy, container } = parse(text('.github/workflows/ci.yml')).jobs.all;
  expect(strategy.matrix.node.map(String)).toEqual([...new Set([oldest, ...shipped, '26'])]);
  expect(container.image).toMatch(/^node:\$\{\{ matrix\.node \}\}-/);
});

it('the release check uses the Node.js of the image and of the archives', () => {
  const ofImage = text('apps/server/Dockerfile').match(/(?<=^FROM node:)\d+/gm);
  const ofArchives = text('.github/workflows/release.yml').match(/(?<=node-version: )\d+/g);
  for (const versions of [ofImage, ofArchives]) expect([...new Set(versions)]).toEqual([SHIPPED_NODE]);
});

it('a release waits for the whole release check', () => {
  const { jobs } = parse(text('.github/workflows/release.yml'));
  expect(jobs.release.needs).toContain('gate');
  const { steps } = parse(text(jobs.gate.uses.replace('./', ''))).jobs.check;
  expect(steps).toContainEqual({ run: 'npm run release-check' });
});

it('a release waits for CI', () => {
  const { jobs } = parse(text('.github/workflows/release.yml'));
  expect(jobs.release.needs).toContain('ci');
  const { on, jobs: called } = parse(text(jobs.ci.uses.replace('./', '')));
  expect(on).toHaveProperty('workflow_call');
  expect(called.all.steps).toContainEqual({ run: '.ci/run' });
});

it.each([
  ['scheduled', '--scheduled'],
  ['long', '--long'],
])('the job "%s" runs every part of its stages on a schedule', (job, flag) => {
  const { on, jobs } = parse(text('.github/workflows/scheduled.yml'));
  const parts: string[] = jobs[job].strategy.matrix.part;
  expect(on.schedule).toHaveLength(1);
  expect(parts).toEqual(parts.map((_, index) => `${index + 1}/${parts.length}`));
  const command = new RegExp(`^npm run release-check -- ${flag} .*--part \\$\\{\\{ matrix\\.part \\}\\}`);
  expect(jobs[job].steps).toContainEqual(expect.objectContaining({ run: expect.stringMatching(command) }));
});
