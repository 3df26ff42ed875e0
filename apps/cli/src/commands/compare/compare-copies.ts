import { count, plural } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import { ConfigError } from '@vivarium/config';
import { StartError } from '@vivarium/host';
import { parentOf, shellWord } from '@vivarium/jute';
import {
  bulkReader,
  type CommandConnection,
  type ComparisonOutcome,
  clientTree,
  connectedEnsemble,
  outcomeOf,
  outcomesBetween,
  outcomesOf,
  readCopy,
  type ZnodesByOutcome,
} from '@vivarium/server';

const CONNECT_MS = 30_000;
const UNREADABLE_MAX = 20;

interface CompareOptions {
  /** Backups, or the folders of members. */
  readonly sources: readonly string[];
  /** Of the options of `vivarium up`, those that describe the connection apply. */
  readonly connection: CommandConnection;
  /** Set if no client has written since the copies were made. */
  readonly isExact: boolean;
  readonly print: (line: string) => void;
  readonly signal: AbortSignal;
}

type FolderOptions = Pick<CompareOptions, 'sources' | 'print' | 'signal'> & { readonly isExact?: boolean };

/** Prints the writes of each source that the ensemble lacks. Resolves to the outcome for each. @throws StartError, ConfigError */
export async function compareCopies({
  sources,
  connection,
  isExact,
  print,
  signal,
}: CompareOptions): Promise<ComparisonOutcome[]> {
  const external = await connectedEnsemble({ ...connection, signal }, (warning) =>
    print(`Warning: ${warning}`),
  );
  if (external === null || external.clients.chroot !== '')
    throw new ConfigError('specify the ensemble with --connect or --connect-config, without a chroot');
  const outcomes: ComparisonOutcome[] = [];
  for (const source of sources) {
    const { znodes, isDamaged } = await readCopy(source, signal);
    const client = external.clients.open();
    try {
      await client.connect({ signal, deadlineMs: CONNECT_MS });
      await client.sync('/');
      const byOutcome = await outcomesOf(
        znodes,
        bulkReader(
          clientTree(() => client),
          { signal },
        ),
        isExact,
      );
      for (const line of formatComparison(source, 'the ensemble', byOutcome, isDamaged)) print(line);
      outcomes.push(outcomeOf(byOutcome));
    } catch (error) {
      throw error instanceof ZooKeeperError
        ? new StartError(`cannot read ${external.label}: ${error.message}`)
        : error;
    } finally {
      await client.close();
    }
  }
  return outcomes;
}

/** Prints the writes of each source that a restored data folder lacks. Resolves to the outcome for each. @throws StartError */
export async function compareWithFolder(
  folder: string,
  { sources, isExact, print, signal }: FolderOptions,
): Promise<ComparisonOutcome[]> {
  // A restored folder has no separate folder of logs.
  const restored = await readCopy(`${folder},${folder}`, signal);
  if (restored.isDamaged) throw new StartError(`${folder} has corrupt files. Copy or restore it again`);
  const outcomes: ComparisonOutcome[] = [];
  for (const source of sources) {
    const { znodes, isDamaged } = await readCopy(source, signal);
    const byOutcome = outcomesBetween(znodes, restored.znodes, isExact);
    for (const line of formatComparison(source, folder, byOutcome, isDamaged)) print(line);
    outcomes.push(outcomeOf(byOutcome));
  }
  return outcomes;
}

/** Returns the paths whose parent is not among them. */
function topmost(paths: readonly string[]): string[] {
  const all = new Set(paths);
  return paths.filter((path) => path === '/' || !all.has(parentOf(path)));
}

function listed(label: string, paths: readonly string[], most = paths.length): string[] {
  const more = paths.length > most ? [`and ${count(paths.length - most)} more`] : [];
  return [...paths.slice(0, most), ...more].map((path) => `  ${label.padEnd(10)} ${path}`);
}

function verdictOf(
  target: string,
  { changed, missing, different, acl, counter, undeleted, unreadable, unchecked }: ZnodesByOutcome,
): string {
  const lostCount = new Set([...missing, ...different, ...acl, ...counter]).size;
  if (lostCount > 0) return `${target} is missing writes to ${plural(lostCount, 'znode')}`;
  if (undeleted.length > 0) return `${target} may be missing ${plural(undeleted.length, 'delete')}`;
  if (unreadable.length > 0) return 'not all znodes could be compared';
  if (changed.length > 0)
    return `cannot tell whether writes to ${plural(changed.length, 'znode')} are missing`;
  return unchecked.length > 0
    ? `no difference was found, but ${plural(unchecked.length, 'znode')} could not be fully compared`
    : 'nothing is missing';
}

function formatComparison(
  source: string,
  target: string,
  outcomes: ZnodesByOutcome,
  isDamaged: boolean,
): string[] {
  const { same, changed, missing, different, acl, counter, undeleted, unreadable, unchecked } = outcomes;
  const restore = `vivarium restore ${shellWord(source)}${isDamaged ? ' --accept-loss' : ''} --subtree PATH --connect …`;
  return [
    `${source}: ${verdictOf(target, outcomes)}. Equal: ${count(same.length)}. Changed: ${count(changed.length)}.`,
    ...listed('changed', changed),
    ...listed('missing', topmost(missing)),
    ...listed('different', different),
    ...listed('acl', acl),
    ...listed('counter', counter),
    ...listed('undeleted', undeleted),
    ...listed('unreadable', unreadable, UNREADABLE_MAX),
    ...listed('unchecked', unchecked),
    acl.length > 0 && 'The znodes listed as acl have a different ACL in this copy.',
    counter.length > 0 &&
      'The znodes listed as counter have a higher sequence counter in this copy, so new children can get sequence numbers that were already issued.',
    unchecked.length > 0 &&
      'The ACL or sequence counter of the unchecked znodes could not be read in full. Digest hashes require ADMIN permission, and ClickHouse Keeper hides its counters.',
    changed.length > 0 &&
      'The changed znodes appear to have been written or deleted after this copy was made, but a lost write can look the same. Keep this copy unless you know that your clients made those changes.',
    undeleted.length > 0 &&
      'The undeleted znodes are not in this copy. Either their deletes were lost, or they were created on the other side of a split.',
    isDamaged && 'Some files are corrupt. Only their readable records were compared, so keep the files.',
    unreadable.length > 0 && 'Run this again with credentials that can read every znode.',
    missing.length + different.length > 0 &&
      `Do not merge two trees: a missing znode may be a task that the ensemble has finished. If the application needs a PATH, restore it with the following command. Restoring any other PATH also writes the copy's values, even over newer ones: ${restore}`,
  ].filter((line) => line !== false);
}
