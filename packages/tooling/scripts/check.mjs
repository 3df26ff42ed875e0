// `npm run check`: checks types, lint, formatting, unused code, the repository rules (imports between packages and
// layers, purity, file size) and commit subjects.
import { checkSubjects } from './steps/commit-subjects.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { bin, must, node } from './steps/run.mjs';

await ensureInstalled();
await must('biome', process.execPath, [bin('@biomejs/biome/bin/biome'), 'check', '--error-on-warnings']);
await must('tsc', process.execPath, [bin('typescript/bin/tsc'), '-b']);
// knip uses only one core, so the rules run beside it.
const unused = node([bin('knip/bin/knip.js'), '--no-progress', '--cache']);
const rules = node([bin('vitest/vitest.mjs'), 'run', '--reporter=dot', '--project=rules']);
for (const [what, code] of Object.entries({ knip: await unused, 'rules of the repository': await rules })) {
  if (code === 0) continue;
  console.error(`vivarium: ${what} failed (exit code ${code})`);
  process.exit(code);
}
if (checkSubjects() > 0) process.exit(1);
