import { ConfigError, isInvalidKeep, printableYamlOf } from '@vivarium/config';
import { checkTeam } from '@vivarium/server';
import { teamSource } from '../../flags/team-source.ts';
import { UsageError } from '../../flags/usage-error.ts';

/** Runs `vivarium check [FILE]`. */
export async function checkCommand(args: readonly string[]): Promise<number> {
  const [file, ...more] = args.filter((arg) => arg !== '--offline');
  const source = teamSource(file);
  if (source === undefined || more.length > 0) throw new UsageError('usage: "vivarium check vivarium.yaml"');
  const warnings: string[] = [];
  const warn = (warning: string): void => void warnings.push(`Warning: ${warning}`);
  const connects = !args.includes('--offline');
  const {
    team,
    missing,
    guards = [],
  } = await checkTeam(source, { connects, warn }).catch((error: unknown) => {
    // An empty or mistyped variable is often the cause of the mistake.
    for (const warning of warnings) process.stderr.write(`${warning}\n`);
    throw error;
  });
  // The server starts with an invalid retention, so that its backups continue.
  const [invalid] = team.ensembles.map(({ backups }) => backups?.keep).filter(isInvalidKeep);
  if (invalid !== undefined) throw new ConfigError(invalid.message);
  const names = team.ensembles.map(({ name }) => name).join(', ');
  const count = warnings.length === 1 ? '1 warning' : `${warnings.length} warnings`;
  const verdict = warnings.length === 0 ? 'is valid' : `is valid, with ${count}`;
  const lines = [
    ...(typeof source === 'string' ? [] : [await printableYamlOf(source.env)]),
    ...guards,
    ...warnings,
    `${file ?? 'This configuration'} ${verdict}. Ensembles: ${names}. Access rules: ${team.access.length}.`,
    ...missing.map((reason) => `Not usable on this machine: ${reason}`),
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  return 0;
}
