import type { DeclaredTeam, TeamSource } from '@vivarium/config';
import { Certificate } from '../../http/front/certificate.ts';
import { declaredEnsemble } from '../../source/connection/connected-ensemble.ts';
import { withFlags } from '../backup-services.ts';
import { readFirstAccount } from './first-account.ts';
import { readTeamFile } from './team-file.ts';

export interface CheckedTeam {
  readonly team: DeclaredTeam;
  /**
   * Reasons why configured secrets or certificates cannot be used on this machine. If the list is not empty, the server
   * would not start here.
   */
  readonly missing: readonly string[];
  /** Probable mistakes with which the server still starts, each with its line, column and fix. */
  readonly warnings?: readonly string[];
}

/** Reads a configuration file and what it refers to. @throws ConfigError for a mistake in the file */
export async function checkTeam(source: TeamSource): Promise<CheckedTeam> {
  const warnings: string[] = [];
  const team = await readTeamFile(source, (warning) => warnings.push(warning));
  const { tls } = team.server;
  const attempts: (() => unknown)[] = team.ensembles.map((each) => () => declaredEnsemble(each));
  for (const { backups } of team.ensembles) attempts.push(() => withFlags(backups));
  if (tls !== null) attempts.push(() => new Certificate(tls));
  attempts.push(() => readFirstAccount(source));
  const missing: string[] = [];
  for (const attempt of attempts) {
    try {
      await attempt();
    } catch (error) {
      missing.push((error as Error).message);
    }
  }
  return { team, missing, warnings };
}
