import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Unpacks the data that a released commit wrote, with one sample of each kind. `facts` lists the ids of the samples,
 * and the README.md in `folder` describes them. The caller deletes the parent of `folder`.
 */
export function unpack<Facts>(commit: string): { readonly folder: string; readonly facts: Facts } {
  const parent = mkdtempSync(join(tmpdir(), 'released-data-'));
  const archive = fileURLToPath(new URL(`data-${commit}.tar.gz`, import.meta.url));
  execFileSync('tar', ['-xzf', archive, '-C', parent]);
  const folder = join(parent, `data-${commit}`);
  return { folder, facts: JSON.parse(readFileSync(join(folder, 'facts.json'), 'utf8')) };
}

/** Returns the notices about stored files in each `vivarium.log` below a folder. A notice begins with its file's path. */
export function fileNotices(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('vivarium.log'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n'))
    .filter((line) => line.startsWith(folder));
}
