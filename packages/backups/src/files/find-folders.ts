import type { Stats } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { StartError } from '@vivarium/host';
import { historyFilesAmong } from '@vivarium/observe';
import { hasCode, MISSING } from '@vivarium/platform';
import { isKeeperFile } from './file-kind.ts';
import type { MemberFolder } from './member-files.ts';

export const VERSION_FOLDER = 'version-2';
export const DENIED = ['EACCES', 'EPERM'] as const;
const DEPTH_MAX = 8;
const FOLDERS_MAX = 5_000;
const SKIPPED = new Set(['__MACOSX', 'lost+found', 'node_modules', '.git', '.snapshot']);

/** A folder that holds snapshots, logs or epoch files directly. */
export interface FoundFolder extends MemberFolder {
  readonly archive: string | null;
  readonly names: readonly string[];
  /** True if it has logs, and neither snapshots nor epoch files, as a `dataLogDir` does. */
  readonly hasOnlyLogs: boolean;
  readonly hasLogs: boolean;
  readonly isBesideMyid: boolean;
}

/** Searches a folder and those below it. @throws StartError if there is no file of ZooKeeper */
export async function findFolders(top: MemberFolder, archive: string | null): Promise<FoundFolder[]> {
  const found: FoundFolder[] = [];
  const seen = new Set<string>();
  const dataDirs = new Set<string>();
  const files: string[] = [];
  const queue = [{ ...top, depth: 0 }];
  for (const { path, shown, depth } of queue) {
    if (queue.length > FOLDERS_MAX)
      throw new StartError(
        `${top.shown} contains more than ${FOLDERS_MAX} directories. Specify the data directory itself`,
      );
    const entries = await readdir(path, { withFileTypes: true }).catch((error: unknown) => {
      // A folder of another user is a stray, unless it is the one that was asked for.
      const isAskedFor = depth === 0 || basename(path) === VERSION_FOLDER;
      if (isAskedFor || !hasCode(error, ...MISSING, ...DENIED)) throw unreadable(shown, error);
      return null;
    });
    const real = entries === null ? path : await realpath(path);
    if (entries === null || seen.has(real)) continue;
    seen.add(real);
    const names: string[] = [];
    for (const entry of entries.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))) {
      const { name } = entry;
      const target = entry.isSymbolicLink() ? await targetOf({ path, shown }, name) : entry;
      if (target?.isFile()) names.push(name);
      else if (target?.isDirectory() && depth < DEPTH_MAX && !SKIPPED.has(name))
        queue.push({ path: join(path, name), shown: join(shown, name), depth: depth + 1 });
    }
    for (const name of names) files.push(join(shown, name));
    const { snapshots, logs } = historyFilesAmong(path, names);
    const hasState =
      snapshots.length > 0 || names.includes('currentEpoch') || names.includes('acceptedEpoch');
    const hasLogs = logs.length > 0;
    const isBesideMyid = dataDirs.has(dirname(path));
    if (names.includes('myid')) dataDirs.add(path);
    // A file such as log.1 among other things is more likely a rotated text log.
    const isStray = depth > 0 && !hasState && logs.length < names.filter((name) => name[0] !== '.').length;
    if (basename(path) === VERSION_FOLDER || ((hasState || hasLogs) && !isStray))
      found.push({ path, shown, archive, names, hasLogs, isBesideMyid, hasOnlyLogs: hasLogs && !hasState });
  }
  if (found.length === 0) throw new StartError(nothingIn(top.shown, files));
  return found;
}

/** Follows a link. One that leads nowhere is a stray, unless it stands for ZooKeeper's data. @throws StartError */
function targetOf({ path, shown }: MemberFolder, name: string): Promise<Stats | null> {
  return stat(join(path, name)).catch((error: unknown) => {
    const { snapshots, logs } = historyFilesAmong(path, [name]);
    const isData =
      name === VERSION_FOLDER || (basename(path) === VERSION_FOLDER && snapshots.length + logs.length > 0);
    if (isData || !hasCode(error, ...MISSING, ...DENIED, 'ELOOP')) throw unreadable(join(shown, name), error);
    return null;
  });
}

function nothingIn(shown: string, files: readonly string[]): string {
  const keeper = files.find((file) => isKeeperFile(basename(file)));
  if (keeper !== undefined) return ofKeeper(keeper);
  const archives = files.filter((file) => /\.(tar|tar\.gz|tgz|zip)$/i.test(file));
  if (archives.length > 0)
    return `${shown} contains archives but no data directory. Specify the archives directly: ${archives.slice(0, 5).join(' ')}`;
  const hasMyid = files.some((file) => basename(file) === 'myid');
  const what =
    files.length === 0 ? 'is empty' : 'does not contain any ZooKeeper snapshots or transaction logs';
  return hasMyid
    ? `${shown} has myid but no ${VERSION_FOLDER}: this member never ran, or its data was erased. Open another member's data directory`
    : `${shown} ${what}. Specify the dataDir from zoo.cfg, which contains ${VERSION_FOLDER}`;
}

export function ofKeeper(shown: string): string {
  return (
    `${shown} is a ClickHouse Keeper file, which uses a different format than ZooKeeper. ` +
    'Read it with clickhouse-keeper-utils, or connect to a running Keeper: vivarium up --connect HOST:9181'
  );
}

export function unreadable(shown: string, error: unknown): StartError {
  const { code } = error as NodeJS.ErrnoException;
  const why =
    code === 'ENOENT' || code === 'ENOTDIR'
      ? 'does not exist'
      : code === 'EACCES' || code === 'EPERM'
        ? "is not readable by this user. Run the command as the files' owner, or copy them"
        : `cannot be read (${code})`;
  return new StartError(`${shown} ${why}`, { cause: error });
}
