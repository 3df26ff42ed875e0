// `npm run check`: checks types, lint, formatting, unused code, the repository rules (imports between packages and
// layers, purity, file size) and commit subjects.
import { checkSubjects } from './steps/commit-subjects.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { bin, must, npm } from './steps/run.mjs';

await ensureInstalled();
const tsc = bin('typescript/bin/tsc');
await must('tsc', process.execPath, [tsc, '-b', 'packages/tooling/tsconfig.all.json']);
await must('tsc (tests)', process.execPath, [tsc, '-p', 'packages/tooling/tsconfig.tests.json']);
await npm('tsc (page)', ['run', 'check', '--workspace=@vivarium/web', '--silent']);
await must('biome', process.execPath, [
  bin('@biomejs/biome/bin/biome'),
  'check',
  '--config-path=packages/tooling/lint.json',
  '--error-on-warnings',
  '.',
]);
await must('knip', process.execPath, [
  bin('knip/bin/knip.js'),
  '--config=packages/tooling/knip.jsonc',
  '--no-progress',
  '--cache',
]);
await must('rules of the repository', process.execPath, [
  bin('vitest/vitest.mjs'),
  'run',
  '--config=packages/tooling/vitest.config.ts',
  '--reporter=dot',
  'packages/tooling/test',
]);
if (checkSubjects() > 0) process.exit(1);
