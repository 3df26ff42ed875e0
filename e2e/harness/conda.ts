import { join } from 'node:path';
import { installOnce } from './install-once.ts';

/** Returns the path of a program: that in `VIVARIUM_<PROGRAM>`, or conda-forge's build, which micromamba installs. */
export async function condaProgram(program: string, packageName: string): Promise<string> {
  const named = process.env[`VIVARIUM_${program.toUpperCase()}`];
  if (named !== undefined) return named;
  const create = ['micromamba', 'create', '-y', '-c', 'conda-forge', packageName];
  return join(await installOnce(packageName, (folder) => [...create, '-p', folder]), 'bin', program);
}
