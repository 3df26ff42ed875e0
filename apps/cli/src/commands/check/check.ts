import { ConfigError, isInvalidKeep, printableYamlOf } from '@vivarium/config';
import { checkTeam } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { teamSource } from '../../flags/team-source.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

export async function run(
  { flags, operands: [file, ...more] }: Input<typeof FLAGS>,
  terminal: Terminal,
): Promise<number> {
  const source = teamSource(file);
  if (source === undefined || more.length > 0) throw new UsageError('usage: "vivarium check vivarium.yaml"');
  const warnings: string[] = [];
  const warn = (warning: string): void => void warnings.push(`Warning: ${warning}`);
  const connects = !flags.offline;
  const {
    team,
    missing,
    guards = [],
  } = await checkTeam(source, { connects, warn }).catch((error: unknown) => {
    // An empty or mistyped variable is often the cause of the mistake.
    for (const warning of warnings) terminal.streams.stderr.write(`${warning}\n`);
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
  terminal.write(`${lines.join('\n')}\n`);
  return 0;
}
