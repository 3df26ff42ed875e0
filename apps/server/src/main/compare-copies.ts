import { ZooKeeperError } from '@vivarium/client';
import { ConfigError } from '@vivarium/config';
import { StartError } from '@vivarium/host';
import { type Fates, fatesOf } from '../backups/compare/missing-writes.ts';
import { readCopy } from '../backups/compare/read-copy.ts';
import { shellWord } from '../base/shell-word.ts';
import { count, many } from '../base/texts.ts';
import { connectedEnsemble } from '../source/connection/connected-ensemble.ts';
import { clientTree } from '../tree/client-tree.ts';
import { inBulk } from '../tree/tree-reader.ts';
import type { DashboardOptions } from './dashboard-options.ts';

const CONNECT_MS = 30_000;
const LISTED_MAX = 20;

interface CompareOptions {
  /** Backups, or the folders of members. */
  readonly sources: readonly string[];
  /** Of the options of `vivarium up`, those that describe the connection apply. */
  readonly connection: DashboardOptions;
  readonly print: (line: string) => void;
  readonly signal: AbortSignal;
}

/** Prints the writes of each source that the ensemble lacks. Resolves to true if it lacks none. @throws StartError, ConfigError */
export async function compareCopies({
  sources,
  connection,
  print,
  signal,
}: CompareOptions): Promise<boolean> {
  const external = await connectedEnsemble(connection, (warning) => print(`Warning: ${warning}`));
  if (external === null || external.clients.chroot !== '')
    throw new ConfigError('name the ensemble with --connect or --connect-config, without a chroot');
  let hasAll = true;
  for (const source of sources) {
    const { znodes, isDamaged } = await readCopy(source, signal);
    const client = external.clients.open();
    try {
      await client.connect({ signal, deadlineMs: CONNECT_MS });
      await client.sync('/');
      const fates = await fatesOf(
        znodes,
        inBulk(
          clientTree(() => client),
          { signal },
        ),
      );
      for (const line of linesOf(source, fates, isDamaged)) print(line);
      hasAll &&= lacking(fates).length === 0;
    } catch (error) {
      throw error instanceof ZooKeeperError
        ? new StartError(`cannot read ${external.label}: ${error.message}`)
        : error;
    } finally {
      await client.close();
    }
  }
  return hasAll;
}

function lacking(fates: Fates): string[] {
  return (['missing', 'different', 'unreadable'] as const).flatMap((fate) =>
    fates[fate].map((path) => `  ${fate.padEnd(10)} ${path}`),
  );
}

function linesOf(source: string, fates: Fates, isDamaged: boolean): string[] {
  const { same, superseded, missing, different, unreadable } = fates;
  const listed = lacking(fates);
  const lost = missing.length + different.length;
  const verdict =
    lost > 0
      ? `the ensemble lacks ${many(lost, 'znode')}`
      : unreadable.length > 0
        ? 'not all znodes could be compared'
        : 'nothing is missing';
  return [
    `${source}: ${verdict}. Equal: ${count(same.length)}. Changed or deleted since: ${count(superseded.length)}.`,
    ...listed.slice(0, LISTED_MAX),
    listed.length > LISTED_MAX && `  and ${count(listed.length - LISTED_MAX)} more`,
    isDamaged && 'Some files are damaged. Only their readable records were compared, so keep them.',
    unreadable.length > 0 && 'Repeat this with a login that may read everything.',
    lost > 0 &&
      `To bring znodes back, with a preview: vivarium restore ${shellWord(source)}${isDamaged ? ' --accept-loss' : ''} --subtree PATH --connect …`,
  ].filter((line) => line !== false);
}
