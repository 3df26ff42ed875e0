// @module-tag ci
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { createScratchClone } from './scratch-clone.ts';

const STEPS = 'packages/tooling/scripts/steps';
const SPEC = 'e2e/browser/tree.spec.ts';
const SERVER = 'apps/server/src/main.ts';

/** Two instant stages. The browser stage fails while its spec contains "broken". */
const STAND_INS = {
  '.gitignore': '.cache\n',
  [`${STEPS}/install.mjs`]: 'export const ensureInstalled = () => {};',
  [`${STEPS}/build.mjs`]: 'export const ensureBuilt = () => {};',
  [`${STEPS}/browser.mjs`]: 'export const testBrowser = () => {};',
  [`${STEPS}/release-stages.mjs`]: `
    const stage = (name, half, ...args) => ({ name, half, isGate: true, units: 1, arguments: () => args });
    export const GATE_STAGES = [
      stage('browser', 'dashboard', 'test-slow.mjs', 'release-browser'),
      stage('kills', 'server', 'kills.mjs'),
    ];
    export const stagesNamed = (text) => GATE_STAGES.filter(({ name }) => name.includes(text));`,
  'test-slow.mjs': `import { readFileSync } from 'node:fs';
    process.exit(Number(readFileSync('${SPEC}', 'utf8') === 'broken'));`,
  'kills.mjs': '',
  [SPEC]: 'working',
  [SERVER]: '1',
};

function setUp() {
  const clone = createScratchClone();
  clone.commit('Add stages', STAND_INS);
  const check = (...args: string[]) => {
    const { status, stdout } = spawnSync(
      process.execPath,
      ['packages/tooling/scripts/release-check.mjs', ...args],
      { cwd: clone.folder, env: { ...process.env, VIVARIUM_NODE_24: process.execPath }, encoding: 'utf8' },
    );
    const ran = stdout.match(/(?<=^== )\w+(?=: started)/gm) ?? [];
    return { status, ran, verdict: stdout.trim().split('\n').at(-1), stdout };
  };
  const passed = (title = 'gate') => ({
    status: 0,
    verdict: `The ${title} has passed at ${clone.git('rev-parse', 'HEAD').slice(0, 8)}.`,
  });
  return { ...clone, check, passed };
}

it('the release check passes after a fix, and repeats only the stages that the fix can affect', () => {
  const { commit, check, passed } = setUp();
  commit('Break a test', { [SPEC]: 'broken' });
  expect(check()).toMatchObject({ status: 1, ran: ['browser', 'kills'] });
  commit('Fix the test', { [SPEC]: 'fixed' });
  const afterFix = check();
  expect(afterFix).toMatchObject({ ...passed(), ran: ['browser'] });
  expect(afterFix.stdout).toMatch(/failed at \w+, passed at \w+/);
  commit('Change the server', { [SERVER]: '2' });
  expect(check('--list').stdout).toContain('- kills: must run again');
  expect(check()).toMatchObject({ ...passed(), ran: ['browser', 'kills'] });
});

it('the release check exits with 3 until all chosen stages have passed', () => {
  const { check, passed } = setUp();
  const verdict = 'The gate has not passed: 2 of its 2 stages must still run.';
  expect(check('--for', '0m')).toMatchObject({ status: 3, ran: [], verdict });
  expect(check('--list')).toMatchObject({ status: 0, ran: [], verdict });
  expect(check('--part', '3/3').status).toBe(2);
  expect(check('--half', 'dashboard')).toMatchObject({ ...passed("dashboard's half"), ran: ['browser'] });
  expect(check()).toMatchObject({ ...passed(), ran: ['kills'] });
});

it('--since postpones the repeats, but cannot make the gate pass', () => {
  const { commit, check } = setUp();
  check('--only', 'kills');
  commit('Change the server', { [SERVER]: '2' });
  expect(check('--since', 'HEAD~')).toMatchObject({ status: 3, ran: ['browser'] });
});

it('a result with uncommitted changes counts only for exactly those files', () => {
  const { write, commit, git, check, passed } = setUp();
  write({ 'untracked.ts': '1' });
  expect(check()).toMatchObject({ status: 3, ran: ['browser', 'kills'] });
  write({ 'untracked.ts': '2' });
  expect(check()).toMatchObject({ status: 3, ran: ['browser', 'kills'] });
  expect(git('status', '--porcelain')).toBe('?? untracked.ts');
  commit('Add a file');
  expect(check()).toMatchObject({ ...passed(), ran: [] });
});

it('a moved file affects the stages of both of its paths', () => {
  const { commit, git, check } = setUp();
  check();
  git('mv', SERVER, 'e2e/browser/main.spec.ts');
  commit('Move a file');
  expect(check().ran).toEqual(['browser', 'kills']);
});
