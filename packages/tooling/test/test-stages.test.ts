import { expect, it } from 'vitest';
import { SLOW_TESTS } from '../test-stages.ts';
import { files, text } from './sources.ts';

const listed = Object.values(SLOW_TESTS).flat();

it('lists as slow only test files that exist, each in one stage', () => {
  expect(listed.filter((file) => !file.includes('*') && !files.includes(file))).toEqual([]);
  expect(listed).toHaveLength(new Set(listed).size);
});

it('runs every stage of slow tests in CI and in `npm run test:slow`', () => {
  const stages = [...Object.keys(SLOW_TESTS), 'browser'];
  expect(text('.ci/run')).toContain(`for name in ${stages.join(' ')}; do`);
  expect(text('packages/tooling/scripts/test-slow.mjs')).toContain(`STAGES = ['${stages.join("', '")}']`);
});

it('leaves `npm test` some tests of every package', () => {
  const packageOf = (file: string): string => file.split('/', 2).join('/');
  const tests = files.filter((file) => /^(apps|packages)\/.*\.test\.tsx?$/.test(file));
  expect(new Set(tests.filter((file) => !listed.includes(file)).map(packageOf))).toEqual(
    new Set(tests.map(packageOf)),
  );
});
