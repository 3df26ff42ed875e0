import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { onFileProblem } from '../../../src/storage/files/data-file.ts';

/** Creates a folder for one test. Returns it, the path of a file in it, and the problems reported for its files. */
export async function storedFolder(): Promise<{ dir: string; path: string; problems: string[] }> {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-stored-'));
  const problems: string[] = [];
  onTestFinished(onFileProblem(dir, ({ problem }) => problems.push(problem)));
  onTestFinished(() => rm(dir, { recursive: true }));
  return { dir, path: join(dir, 'file'), problems };
}
