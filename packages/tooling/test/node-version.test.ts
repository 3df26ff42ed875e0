import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { root, text } from './sources.ts';

interface Locked {
  readonly dev?: true;
  readonly optional?: true;
  readonly engines?: { readonly node?: string };
}

const require = createRequire(import.meta.url);
const { satisfies } = require('semver');
const { nodeRefusal } = require('../../../apps/cli/bin/node-version.js');

const upTo = (end: number): number[] => [...Array(end).keys()];
const VERSIONS = upTo(31).flatMap((major) => upTo(31).map((minor) => `${major}.${minor}.0`));
const locked = Object.values<Locked>(JSON.parse(text('package-lock.json')).packages).filter(
  ({ optional }) => !optional,
);

it.each<[string, Locked[]]>([
  ['running', [{ engines: { node: `^20.15 || ${JSON.parse(text('package.json')).engines.node}` } }]],
  ['building', locked.filter(({ dev }) => !dev)],
  ['testing or packaging', locked],
])('%s accepts exactly the versions of Node.js that its packages accept', (purpose, packages) => {
  const ranges = [...new Set(packages.flatMap(({ engines }) => engines?.node ?? []))];
  expect(VERSIONS.filter((version) => nodeRefusal(purpose, version) === null)).toEqual(
    VERSIONS.filter((version) => ranges.every((range) => satisfies(version, range))),
  );
});

it.each([
  ['apps/cli/bin/vivarium.js', '21.7.3', '22 (from 22.2)'],
  ['packages/tooling/scripts/start.mjs', '22.11.0', '22 (from 22.12)'],
  ['packages/tooling/scripts/prepare.mjs', '22.11.0', '22 (from 22.12)'],
  ['packages/tooling/scripts/package.mjs', '23.11.0', '22 (from 22.12), 24'],
])('%s refuses Node.js %s at once, and names the versions that work', (script, version, others) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  expect(
    spawnSync(process.execPath, ['--import', pretend, script, '--help'], { cwd: root, encoding: 'utf8' }),
  ).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining(`Node.js 20 (from 20.19), ${others} or later, and this is ${version}.`),
  });
});
