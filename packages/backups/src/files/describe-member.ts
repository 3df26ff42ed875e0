import { constants } from 'node:fs';
import { access, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { StartError } from '@vivarium/host';
import { historyFilesAmong, type StoredFile } from '@vivarium/observe';
import { hasCode, MISSING, nullIf } from '@vivarium/platform';
import { type FileKind, isKeeperFile } from './file-kind.ts';
import { DENIED, type FoundFolder, ofKeeper, unreadable, VERSION_FOLDER } from './find-folders.ts';
import {
  LOST_FILE,
  type MemberDataFile,
  type MemberFile,
  type MemberFiles,
  type MemberFolder,
} from './member-files.ts';
import type { FolderPair } from './pair-folders.ts';

const MYID_BYTES_MAX = 256;

export type UnnamedMember = Omit<MemberFiles, 'name'>;

async function fileIn(folder: MemberFolder, name: string): Promise<MemberFile> {
  const path = join(folder.path, name);
  const shown = join(folder.shown, name);
  try {
    return { name, path, shown, bytes: (await stat(path)).size };
  } catch (error) {
    throw unreadable(shown, error);
  }
}

function optionalIn(folder: MemberFolder, name: string): Promise<MemberFile | null> {
  return fileIn(folder, name).catch((error: StartError) => {
    if (hasCode(error.cause, ...MISSING)) return null;
    throw error;
  });
}

async function readableIn(folder: MemberFolder, name: string): Promise<MemberFile> {
  const file = await fileIn(folder, name);
  await access(file.path, constants.R_OK).catch((error: unknown) => {
    throw unreadable(file.shown, error);
  });
  return file;
}

/** Lists the files of a member whose folders are known. */
export async function describeFolders({ data, logs }: FolderPair): Promise<UnnamedMember> {
  const listed = async (folder: FoundFolder, kind: 'snapshots' | 'logs'): Promise<MemberDataFile[]> => {
    const files: MemberDataFile[] = [];
    for (const file of historyFilesAmong(folder.path, folder.names)[kind])
      files.push({ ...file, ...(await readableIn(folder, file.name)) });
    return files;
  };
  const epoch = (name: string) => (data.names.includes(name) ? readableIn(data, name) : null);
  const isVersion = basename(data.path) === VERSION_FOLDER;
  const dataDir = isVersion ? { path: dirname(data.path), shown: join(data.shown, '..') } : data;
  const beside = (name: string) => optionalIn(dataDir, name);
  const known = {
    snapshots: await listed(data, 'snapshots'),
    logs: await listed(logs, 'logs'),
    currentEpoch: await epoch('currentEpoch'),
    acceptedEpoch: await epoch('acceptedEpoch'),
  };
  const used = new Set(Object.values(known).flatMap((files) => [files ?? []].flat().map(({ path }) => path)));
  const others = [await beside('initialize'), await beside(LOST_FILE)];
  for (const folder of new Set([data, logs]))
    for (const name of folder.names)
      if (!used.has(join(folder.path, name)) && !name.startsWith('.'))
        others.push(await optionalIn(folder, name));
  const manifest = await beside('manifest.json');
  return {
    ...known,
    kind: manifest === null ? 'folder' : 'backup',
    archive: data.archive,
    snapshotFolder: { path: data.path, shown: data.shown },
    logFolder: { path: logs.path, shown: logs.shown },
    myid: await readMyid(await beside('myid')),
    manifest,
    others: others.filter((file) => file !== null),
  };
}

async function readMyid(file: MemberFile | null): Promise<number | null> {
  if (file === null || file.bytes === 0 || file.bytes > MYID_BYTES_MAX) return null;
  const text = await readFile(file.path, 'latin1').catch(nullIf(...DENIED));
  if (text === null) return null;
  const digits = /^\W*(\d+)\s*$/.exec(text.replaceAll('\0', ''))?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Describes a single snapshot or log, whatever its name. @throws StartError for any other file */
export async function describeFile({ path, shown }: MemberFolder, found: FileKind): Promise<UnnamedMember> {
  const folder = { path: dirname(path), shown: dirname(shown) };
  const file = await readableIn(folder, basename(path));
  const asNamed = historyFilesAmong(folder.path, [file.name]);
  const isKnown = found.startsWith('snapshot') || found === 'log';
  // A damaged file is recognised by its name.
  const kind = isKnown
    ? found
    : asNamed.logs.length > 0
      ? 'log'
      : asNamed.snapshots.length > 0
        ? null
        : undefined;
  if (kind === undefined) throw new StartError(notOurs(shown, found));
  const [prefix, ...packing] = (kind ?? file.name.replace(/\.[0-9a-f]+/i, '')).split('.');
  const hex = /(?:snapshot|log)\.([0-9a-f]{1,13})(?![0-9a-z])/i.exec(file.name)?.[1];
  const name = [prefix, hex ?? '0', ...packing].join('.');
  const { snapshots, logs } = historyFilesAmong(folder.path, [name]);
  const whole = (stored: StoredFile): MemberDataFile => ({
    ...stored,
    ...file,
    name,
    isRenamed: hex === undefined,
  });
  return {
    kind: logs.length > 0 ? 'log' : 'snapshot',
    archive: null,
    snapshotFolder: folder,
    logFolder: folder,
    snapshots: snapshots.map(whole),
    logs: logs.map(whole),
    currentEpoch: null,
    acceptedEpoch: null,
    myid: null,
    manifest: null,
    others: [],
  };
}

function notOurs(shown: string, kind: FileKind): string {
  const name = basename(shown);
  if (isKeeperFile(name)) return ofKeeper(shown);
  if (kind === 'empty') return `${shown} is empty. Copy it again`;
  if (kind === 'log.gz') return `${shown} is a compressed transaction log. Decompress it with gunzip first`;
  if (kind !== 'other')
    return `${shown} is in ${kind} format, but only .tar.gz, .tar and .zip are supported. Extract it and open the result`;
  if (name.endsWith('.cfg'))
    return `${shown} is a configuration file. Specify the directory set in its dataDir, or DATA,LOGS if it sets dataLogDir`;
  if (/^(myid|manifest\.json|(current|accepted)Epoch)$/.test(name))
    return `${shown} does not contain znodes. Open its directory instead: ${dirname(shown)}`;
  return `${shown} is not a snapshot, transaction log, .tar.gz or .zip. Specify the dataDir from zoo.cfg, which contains ${VERSION_FOLDER}`;
}
