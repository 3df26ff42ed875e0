import { existsSync, lstatSync, readdirSync, readFileSync, type Stats } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  ARCHIVE_ENTRIES_MAX,
  formatSubmodulePaths,
  LEFT_OUT_FILE,
  MODULES_FILE,
  UPLOAD_BYTES_MAX,
} from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { nameOf, parentOf } from '@vivarium/jute';
import { isHiddenName, tooLarge, ZipWriter } from '@vivarium/server';
import { outerSubmodules, requireCheckedOut, submodulesIn } from './git-checkout.ts';
import { recordWithOuterPatterns } from './outer-patterns.ts';

/** The directory around the files in the archive, as the page sends it. */
const WRAPPER = 'files';
/** Compressing a smaller file takes longer than sending it. */
const COMPRESSED_FROM_BYTES = 2_048;
/** The rest of an upload's limit is left for the archive's own records. */
const UNCOMPRESSED_BYTES_MAX = 0.875 * UPLOAD_BYTES_MAX;

/** Returns a path in the archive of a directory as the user knows it. */
export function pathInDirectory(dir: string, packed: string): string {
  const [top, ...rest] = packed.replace(/^\//, '').split('/');
  return top === WRAPPER ? join(dir, ...rest) : packed;
}

export interface ImportSource {
  readonly path: string;
  readonly file: Buffer;
  readonly isDirectory: boolean;
}

interface SourceOptions {
  readonly isOverride?: boolean;
  /** Whether the upload stays on this machine, where compressing it would take most of the command's time. */
  readonly isLocal?: boolean;
}

/**
 * Reads a file, or packs a directory. It reads synchronously, because a trip through the thread pool takes longer than
 * reading a small file.
 * @throws StartError, TOO_LARGE
 */
export async function readSource(
  path: string,
  target: string,
  { isOverride = false, isLocal = false }: SourceOptions = {},
): Promise<ImportSource> {
  const stats = lstatSync(resolve(path), { throwIfNoEntry: false });
  if (stats === undefined) throw new StartError(`${path} does not exist`);
  checkType(path, stats);
  if (stats.size > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
  const isDirectory = stats.isDirectory();
  if (!isDirectory) return { path, file: readFileSync(path), isDirectory };
  checkConfigset(path, target, isOverride);
  const { file, checkouts } = packDirectory(path, isLocal);
  for (const dir of new Set([path, ...checkouts])) await requireCheckedOut(dir);
  return { path, file, isDirectory };
}

/** Solr's `zk upconfig` takes `conf` from such a directory. Solr would never read the files of a znode `conf`. */
function checkConfigset(dir: string, target: string, isOverride: boolean): void {
  if (nameOf(target) === 'configs')
    for (const { name } of readdirSync(dir, { withFileTypes: true }).filter((each) => each.isDirectory()))
      checkConfigset(join(dir, name), `${target}/${name}`, isOverride);
  if (nameOf(parentOf(target)) !== 'configs') return;
  const has = (...names: readonly string[]): boolean => existsSync(join(dir, ...names));
  // An override may have only some files of the configset.
  if (!has('solrconfig.xml') && (isOverride ? has('conf') : has('conf', 'solrconfig.xml')))
    throw new StartError(
      `${dir} has its Solr configset in the conf directory. To deploy it to ${target}, import ${join(dir, 'conf')}`,
    );
}

function checkType(path: string, entry: Pick<Stats, 'isSymbolicLink' | 'isFile' | 'isDirectory'>): void {
  if (entry.isSymbolicLink())
    throw new StartError(`${path} is a symbolic link. Replace it with the file or directory itself`);
  if (!entry.isFile() && !entry.isDirectory()) throw new StartError(`${path} is not a regular file`);
}

/**
 * Hidden files and directories are listed, so that the plan can name them. Of their content, only `LEFT_OUT_FILE` and the
 * paths of submodules are sent. `checkouts` are the directories that have a `.git`.
 */
function packDirectory(top: string, isLocal: boolean): { file: Buffer; checkouts: string[] } {
  const checkouts: string[] = [];
  const zip = new ZipWriter();
  const pieces: Buffer[] = [];
  const now = new Date();
  let bytes = 0;
  const add = (name: string, data?: Uint8Array): void => {
    bytes += data?.length ?? 0;
    const isStored =
      (data?.length ?? 0) < COMPRESSED_FROM_BYTES || (isLocal && bytes <= UNCOMPRESSED_BYTES_MAX);
    if (pieces.push(zip.entry(name, now, data, isStored)) > ARCHIVE_ENTRIES_MAX)
      throw tooLarge('ARCHIVE_ENTRIES');
  };
  const pack = (dir: string, prefix: string): void => {
    add(prefix);
    const declared = dir === top ? outerSubmodules(dir) : [];
    for (const entry of readdirSync(dir, { withFileTypes: true })) {
      const { name } = entry;
      const path = join(dir, name);
      if (name === '.git') checkouts.push(dir);
      if (name === MODULES_FILE && entry.isFile()) {
        declared.push(...submodulesIn(dir));
        continue;
      }
      if (isHiddenName(name) && name !== LEFT_OUT_FILE) {
        add(`${prefix}${name.replaceAll('\\', '_')}/`);
        continue;
      }
      checkType(path, entry);
      if (dir === top && name === LEFT_OUT_FILE) continue;
      // An archive would read the backslash as a separator.
      if (/[\\\ufffd]/.test(name))
        throw new StartError(
          `${path}: file names must be valid UTF-8 and cannot contain a backslash. Rename it`,
        );
      if (entry.isDirectory()) pack(path, `${prefix}${name}/`);
      else if (bytes + lstatSync(path).size > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
      else add(prefix + name, readFileSync(path));
    }
    if (declared.length > 0) add(prefix + MODULES_FILE, formatSubmodulePaths(declared));
  };
  pack(top, `${WRAPPER}/`);
  const record = recordWithOuterPatterns(top);
  if (record !== null) add(`${WRAPPER}/${LEFT_OUT_FILE}`, record);
  return { file: Buffer.concat([...pieces, zip.end()]), checkouts };
}
