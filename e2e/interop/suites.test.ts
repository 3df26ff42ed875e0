import { afterAll, beforeAll } from 'vitest';
import { removeWorkDirectories, workDirectory } from '../harness/index.ts';
import { useQuickJava } from '../harness/quick-java.ts';
import { register } from './adapter.ts';
import { CI_SUITES, RELEASE_SUITES } from './catalog.ts';
import { requirePackages, USUAL_PACKAGES } from './debian-packages.ts';
import { isRelease } from './form.ts';

const INSTALL_MS = 900_000;

beforeAll(async () => {
  await requirePackages(USUAL_PACKAGES);
  if (!isRelease) useQuickJava();
}, INSTALL_MS);

// biome-ignore lint/correctness/noEmptyPattern: vitest reads the names of the fixtures used here.
afterAll(({}, { tasks }) => {
  if (tasks.every(({ result }) => (result?.errors ?? []).length === 0)) removeWorkDirectories();
  else process.stdout.write(`Logs and data are kept in ${workDirectory()}\n`);
});

for (const suite of CI_SUITES) register(suite, ['ci']);
for (const suite of RELEASE_SUITES) register(suite);
