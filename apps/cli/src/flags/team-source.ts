import { hasTeamVariables, type TeamSource } from '@vivarium/config';

/** Returns the named file, or else the variables if they configure a team's server. */
export function teamSource(file: string | undefined): TeamSource | undefined {
  const { env } = process;
  return file ?? (hasTeamVariables(env) ? { env } : undefined);
}
