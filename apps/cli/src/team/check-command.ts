import { checkTeam } from '@vivarium/server';
import { UsageError } from '../usage-error.ts';

/** Runs `vivarium check FILE`. */
export async function checkCommand(args: readonly string[]): Promise<number> {
  const [file, ...more] = args;
  if (file === undefined || more.length > 0) throw new UsageError('write "vivarium check vivarium.yaml"');
  const { team, missing } = await checkTeam(file);
  const names = team.ensembles.map(({ name }) => name).join(', ');
  const lines = [
    `${file} has no mistakes. Ensembles: ${names}. Access lines: ${team.access.length}.`,
    ...missing.map((reason) => `Missing on this machine: ${reason}`),
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  return 0;
}
