import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './children.ts';

const CACHE = fileURLToPath(new URL('../../.cache', import.meta.url));

/** Returns the path of a program: that in `VIVARIUM_<PROGRAM>`, or conda-forge's build, which micromamba installs. */
export async function condaProgram(program: string, packageName: string): Promise<string> {
  const prefix = join(CACHE, packageName);
  const path = process.env[`VIVARIUM_${program.toUpperCase()}`] ?? join(prefix, 'bin', program);
  if (existsSync(path)) return path;
  const args = ['create', '-y', '-p', prefix, '-c', 'conda-forge', packageName];
  const { code, stderr } = await run('micromamba', args, { timeoutMs: 600_000 });
  if (code !== 0) throw new Error(`micromamba could not install ${packageName}: ${stderr}`);
  return path;
}
