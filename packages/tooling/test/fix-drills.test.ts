import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { files, importsOf, sources, text } from './sources.ts';

const HEALTH = 'apps/server/src/health';
const STEP_BUILDERS = `${HEALTH}/fixes/steps.ts`;
/** These rules print the applications' own commands, which the suite in e2e/applications proves. */
const APPLICATIONS = `${HEALTH}/rules/applications/`;
const ruleSources = sources.filter(
  (file) => file.startsWith(`${HEALTH}/rules/`) && !file.startsWith(APPLICATIONS),
);
const isWording = (file: string): boolean => /\/(en|zh)\.ts$/.test(file);
const matchesIn = (file: string, pattern: RegExp): string[] =>
  [...text(file).matchAll(pattern)].map(([, value]) => value as string);
const idsIn = (file: string): string[] => matchesIn(file, /^ +id: '([a-z-]+)',$/gm);

/** Whether a file can build steps that change something, by itself or through other files of rules and fixes. */
function canChange(file: string, seen = new Set<string>()): boolean {
  if (file === STEP_BUILDERS) return true;
  if (seen.has(file) || !/\/health\/(rules|fixes)\//.test(file)) return false;
  seen.add(file);
  const own = importsOf(file).filter((name) => name.startsWith('.'));
  return own.some((name) => canChange(posix.join(posix.dirname(file), name), seen));
}

/** Returns the code of a file without comments and quoted texts. */
function codeOf(file: string): string {
  return text(file).replace(/\/\*[\s\S]*?\*\/|\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g, '');
}

it('has a drill for exactly those rules whose fix can change something', () => {
  const changing = ruleSources.filter((file) => canChange(file)).flatMap(idsIn);
  const drilled = files
    .filter((file) => file.startsWith('e2e/drills/fixes/'))
    .flatMap((file) => matchesIn(file, /\brule: '([a-z-]+)'/g));
  expect(changing).toContain('two-leaders');
  expect([...new Set(drilled)].sort(), 'add a drill to e2e/drills/fixes').toEqual(changing.sort());
});

it('finds the id of each rule that is defined', () => {
  const hidden = ruleSources.filter(
    (file) => matchesIn(file, /\b(defineRule)\(/g).length !== idsIn(file).length,
  );
  expect(hidden).toEqual([]);
});

it('lets no rule set a text to copy or steps by itself', () => {
  const bare = ruleSources
    .filter((file) => !isWording(file) && !file.endsWith('/shell-line.ts'))
    .filter((file) => /[{,]\s*copy\s*[:,}]|[{,]\s*steps\s*[:}]/.test(codeOf(file)));
  expect(bare, 'use lookAt, shellLine or withSteps').toEqual([]);
});

it('lets no rule print a shell command that writes, outside of steps', () => {
  const commands = ruleSources.flatMap((file) => matchesIn(file, /\bshellLine\((?!command:)([^,]+),/g));
  const reading = /^'(get|getAcl|getAllChildrenNumber|listquota|ls|stat)'$/;
  expect(commands.filter((command) => !reading.test(command))).toEqual([]);
});

it('lets only the planner stop or start a member, or move its data', () => {
  const importersOf = (name: string): string[] =>
    sources.filter((file) =>
      importsOf(file).some((each) => posix.join(posix.dirname(file), each) === `${HEALTH}/fixes/${name}`),
    );
  expect(importersOf('operations.ts')).toEqual([`${HEALTH}/fixes/stages.ts`]);
  expect(importersOf('stages.ts')).toEqual([`${HEALTH}/fixes/planner.ts`]);
});

it('has the commands that stop a member or move its data in one file', () => {
  const printing = sources.filter(
    (file) =>
      file.startsWith('apps/server/src/') && /zkServer\.sh (stop|restart)|mv version-2/.test(text(file)),
  );
  expect(printing).toEqual([`${HEALTH}/fixes/operations.ts`]);
});
