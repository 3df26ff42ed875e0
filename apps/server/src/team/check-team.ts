import { ZooKeeperError } from '@vivarium/client';
import { ConfigError, type DeclaredEnsemble, type DeclaredTeam, type TeamSource } from '@vivarium/config';
import { nullIf } from '@vivarium/platform';
import { withFlags } from '../backups/backup-settings.ts';
import { Certificate } from '../http/dispatcher/certificate.ts';
import { declaredEnsemble } from '../source/connection/connected-ensemble.ts';
import { resolveEnsemble } from '../source/connection/resolve-ensemble.ts';
import { declaredPaths, findUnmatched, unmatchedText } from '../writes/guard/unmatched-paths.ts';
import { alertLines } from './alert-lines.ts';
import { readFirstAccount } from './first-account.ts';
import { guardLines } from './guard-lines.ts';
import { readWithWarnings } from './team-file.ts';

const CONNECT_MS = 5_000;

export interface CheckedTeam {
  readonly team: DeclaredTeam;
  /**
   * Reasons why configured secrets or certificates cannot be used on this machine. If the list is not empty, the server
   * or one of its ensembles would not start here.
   */
  readonly missing: readonly string[];
  /** Probable mistakes with which the server still starts, each with its line, column and fix. */
  readonly warnings?: readonly string[];
  /** Lines that list the guards of each ensemble. */
  readonly guards?: readonly string[];
}

interface CheckTeamOptions {
  /** Whether to ask the ensembles if their masks and protected paths match a znode. Default: false. */
  readonly connects?: boolean;
  /** Receives each warning at once, because it may explain an error that follows. */
  readonly warn?: (warning: string) => void;
}

/** Reads a configuration file and what it refers to. @throws ConfigError for a mistake in the file */
export async function checkTeam(
  source: TeamSource,
  { connects = false, warn }: CheckTeamOptions = {},
): Promise<CheckedTeam> {
  const { team, warnings } = await readWithWarnings(source, warn);
  const { tls } = team.server;
  const attempts: (() => unknown)[] = team.ensembles.map(
    (each) => () => declaredEnsemble({ ...each, tunnel: null }),
  );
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
  const compared = await Promise.all(team.ensembles.map((each) => compareWithTree(each, connects)));
  const unmatched = compared.flatMap((paths) => paths ?? []);
  for (const warning of unmatched) warn?.(warning);
  const why = connects ? ' because it cannot be read from this machine' : '';
  const guards = team.ensembles.flatMap((each, index) => [
    ...guardLines(team, resolveEnsemble(each, team.ensembles)),
    ...(compared[index] === null ? [`  Its paths were not checked against the tree${why}.`] : []),
    ...alertLines(team, each),
  ]);
  return { team, missing, warnings: [...warnings, ...unmatched], guards };
}

/** Returns a warning for each mask and protected path that matches no znode; null if that is not known. */
async function compareWithTree(ensemble: DeclaredEnsemble, connects: boolean): Promise<string[] | null> {
  const { name, mask, writes, chroot = '' } = ensemble;
  const paths = [...declaredPaths('mask', mask, chroot), ...declaredPaths('protect', writes.protect, chroot)];
  if (paths.length === 0) return [];
  const external = connects ? await declaredEnsemble(ensemble).catch(nullIf(ConfigError)) : null;
  if (external === null) return null;
  const client = external.clients.open({ acceptReadOnly: true, requestDeadlineMs: CONNECT_MS });
  try {
    await client.connect({ deadlineMs: CONNECT_MS });
    return (await findUnmatched(client, paths)).map((each) => `${name}: ${unmatchedText(each)}`);
  } catch (error) {
    if (error instanceof ZooKeeperError) return null;
    throw error;
  } finally {
    await client.close({ deadlineMs: 500 });
  }
}
