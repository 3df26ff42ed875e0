import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { root } from './sources.ts';

type Files = Readonly<Record<string, string>>;

const SCRIPTS = 'packages/tooling/scripts';
const SETTINGS = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgSign=false'];

/** Creates a Git repository with a copy of the scripts. It is removed when the test ends. */
export function createScratchClone() {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-clone-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(root, SCRIPTS), join(folder, SCRIPTS), { recursive: true });
  const git = (...args: string[]): string =>
    execFileSync('git', [...SETTINGS.flatMap((setting) => ['-c', setting]), ...args], {
      cwd: folder,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  const write = (files: Files): void => {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
  };
  const commit = (subject: string, files: Files = {}): void => {
    write(files);
    git('add', '--all');
    git('commit', '--message', subject);
  };
  git('init');
  return { folder, git, write, commit };
}
