import { TEAM_SCHEMA } from '@vivarium/config';
import { UsageError } from '../../flags/usage-error.ts';

/** Runs `vivarium schema`. */
export async function schemaCommand(args: readonly string[]): Promise<number> {
  if (args.length > 0) throw new UsageError('"vivarium schema" takes no arguments');
  process.stdout.write(`${JSON.stringify(TEAM_SCHEMA, null, 2)}\n`);
  return 0;
}
