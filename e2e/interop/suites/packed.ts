import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freshDirectory, type RunOptions, run } from '../../harness/index.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));

/** Packs the build that the other suites test into an npm tarball. */
export async function packed(): Promise<string> {
  const folder = freshDirectory('tarball');
  const { stdout } = await command('npm', ['run', 'package', '--', '--pack-destination', folder], {
    cwd: root,
  });
  return join(folder, /^vivarium-.*\.tgz$/m.exec(stdout)![0]);
}

export function emptyProject(label: string): string {
  const folder = freshDirectory(label);
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
  return folder;
}

export async function command(
  file: string,
  args: readonly string[],
  options: RunOptions,
): Promise<{ stdout: string }> {
  const { code, stdout, stderr } = await run(file, args, options);
  if (code !== 0) throw new Error(`${file} ${args.join(' ')}: exit code ${code}\n${stdout}\n${stderr}`);
  return { stdout };
}
