// `npm run check`: checks types, lint, formatting, unused code, the repository rules (imports between packages and
// layers, purity, file size) and commit subjects.
import { checkSubjects } from './steps/commit-subjects.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { bin, must } from './steps/run.mjs';

await ensureInstalled();
await must('biome', process.execPath, [bin('@biomejs/biome/bin/biome'), 'check', '--error-on-warnings']);
await must('tsc', process.execPath, [bin('typescript/bin/tsc'), '-b']);
await must('knip', process.execPath, [bin('knip/bin/knip.js'), '--no-progress', '--cache']);
await must('rules of the repository', process.execPath, [
  bin('vitest/vitest.mjs'),
  'run',
  '--reporter=dot',
  '--project=rules',
]);
if (checkSubjects() > 0) process.exit(1);
