import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freshDirectory } from './work-directory.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** A copy of the checkout that a test may edit. It has the uncommitted changes and `node_modules`, but no build. */
export class CheckoutCopy {
  readonly folder = freshDirectory('checkout');

  constructor() {
    const list = ['-c', 'safe.directory=*', 'ls-files', '-z', '--cached', '--others', '--exclude-standard'];
    const files = execFileSync('git', list, { cwd: ROOT, encoding: 'utf8' }).split('\0');
    const installed = files
      .filter((file) => file.endsWith('package.json'))
      .map((file) => join(file, '..', 'node_modules'));
    // Keep the workspaces' links relative, so that they lead into the copy.
    for (const path of [...files, ...installed].filter((each) => each !== '' && existsSync(join(ROOT, each))))
      cpSync(join(ROOT, path), join(this.folder, path), { recursive: true, verbatimSymlinks: true });
  }

  /** Replaces the first occurrence of `before` in a file. */
  edit(file: string, before: string, after: string): void {
    const path = join(this.folder, file);
    const text = readFileSync(path, 'utf8');
    if (!text.includes(before)) throw new Error(`${file} does not contain ${before}`);
    writeFileSync(path, text.replace(before, after));
  }
}
