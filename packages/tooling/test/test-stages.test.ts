import { expect, it } from 'vitest';
import { LISTED_TESTS } from '../test-stages.ts';
import { files, text } from './sources.ts';

const listed = Object.values(LISTED_TESTS).flat();

it('lists only test files that exist, each in one stage', () => {
  expect(listed.filter((file) => !file.includes('*') && !files.includes(file))).toEqual([]);
  expect(listed).toHaveLength(new Set(listed).size);
});

it('runs each stage in CI, and none twice', () => {
  const { isolated: _, ...slow } = LISTED_TESTS;
  const run = [...text('.ci/run').matchAll(/test:slow -- (.+)/g)].flatMap(([, stages]) => stages!.split(' '));
  expect(run.sort()).toEqual([...Object.keys(slow), 'browser'].sort());
});

it('has tests for the release check only in the slow stages, where it looks for them', () => {
  const tagged = files.filter(
    (file) => /\.test\.tsx?$/.test(file) && /@module-tag\srelease|tags: \['release'/.test(text(file)),
  );
  expect(tagged).not.toEqual([]);
  expect(listed).toEqual(expect.arrayContaining(tagged));
});

it('leaves `npm test` some tests of every package', () => {
  const packageOf = (file: string): string => file.split('/', 2).join('/');
  const tests = files.filter((file) => /^(apps|packages)\/.*\.test\.tsx?$/.test(file));
  expect(new Set(tests.filter((file) => !listed.includes(file)).map(packageOf))).toEqual(
    new Set(tests.map(packageOf)),
  );
});
