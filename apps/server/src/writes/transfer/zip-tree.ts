import { basename } from 'node:path/posix';
import { pathPartsOf, ZipArchive, type ZipEntry } from '@vivarium/backups';
import { parseObject } from '@vivarium/base';
import {
  ARCHIVE_ENTRIES_MAX,
  LEFT_OUT_FILE,
  MODULES_FILE,
  parseSubmodulePaths,
  UPLOAD_BYTES_MAX,
  type UploadResult,
} from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import { hasCode } from '@vivarium/platform';
import { badUpload, type FaultError, tooLarge } from '../../base/faults.ts';
import {
  DATA_FILE,
  EXPORT_COMMENT,
  isHiddenName,
  MAC_FOLDER,
  PARTIAL_COMMENT,
  PARTIAL_FILE,
} from './folder-layout.ts';
import { ATTRIBUTES_FILE, isLfsPointer, KEEP_FILE } from './git-files.ts';
import { isPath } from './import-sink.ts';
import { parseLeftOut, WHOLE_FOLDER } from './left-out.ts';
import { type Findings, plainNode, type UploadChoice } from './parsed-node.ts';
import { originIn } from './upload-head.ts';

/** The `line` of findings, because an archive has no lines. */
const NO_LINE = 0;
const QUOTED_LENGTH = 200;
/** Hidden names that need no note, because macOS or an export has added them, or because they are read. */
const UNREMARKED: readonly string[] = [MAC_FOLDER, ATTRIBUTES_FILE, KEEP_FILE, MODULES_FILE];
const MODULES_BYTES_MAX = 1_048_576;
const ENCODINGS = { gbk: 'gbk', latin1: 'cp437', detect: undefined } as const;

interface ZipEntryPath {
  readonly entry: ZipEntry;
  /** The entry's path below the folder that becomes the top znode. */
  readonly parts: readonly string[];
}

/**
 * Reads a ZIP archive as a subtree: each file is a znode with its bytes, and each folder a znode without data.
 * Returns the encoding of the names, if it is not UTF-8.
 *
 * @throws BAD_UPLOAD, TOO_LARGE
 */
export async function readZipTree(
  path: string,
  into: Findings,
  choice: UploadChoice,
): Promise<UploadResult['encoding']> {
  using zip = await ZipArchive.open(path).catch(damaged);
  if (zip.size > ARCHIVE_ENTRIES_MAX) throw tooLarge('ARCHIVE_ENTRIES');
  const { entries, encoding } = await zip.list(ENCODINGS[choice.encoding ?? 'detect']).catch(damaged);
  const all = entries.map(checked);
  const shown = withoutHidden(all, into);
  if (shown.reduce((sum, { entry }) => sum + entry.bytes, 0) > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
  const [title, origin = '', extent] = zip.comment.split('\n');
  const isExport = title === EXPORT_COMMENT;
  if (isExport) into.origin = originIn(parseObject(origin));
  into.isPartial =
    (isExport && extent === PARTIAL_COMMENT) || entries.some(({ name }) => basename(name) === PARTIAL_FILE);
  const mayGuess = !isExport && choice.keepFolders !== 'true';
  const isWrapped = isExport || choice.packed === 'folder';
  const top = isWrapped || mayGuess ? topFolderOf(shown) : null;
  const inTop = top === null ? shown : below(shown, top);
  const placed = mayGuess ? configsetOf(inTop, into) : inTop;
  if (placed !== inTop) into.guessedRoot = top === null ? 'conf' : `${top}/conf`;
  else if (top !== null && !isWrapped) into.guessedRoot = top;
  const root = rootOf(top, isExport && top !== null ? '' : (choice.name ?? ''));
  into.format = choice.packed === 'folder' ? 'folder' : 'zip';
  into.root = root;
  if (!isExport && placed.some(({ parts }) => parts.at(-1) === '_znode')) into.found('GUANO', NO_LINE);
  for (const each of placed) await add(each, root, into, isExport);
  const stripped = [...(top === null ? [] : [top]), ...(placed === inTop ? [] : ['conf'])];
  const base = ['', ...stripped].join('/') || '/';
  for (const path of await emptySubmodules(all, shown))
    if (isWithin(path, base))
      into.leftOut.push({ path: movedPath(path, base, root), omitted: [WHOLE_FOLDER], isSubmodule: true });
  if (encoding === 'utf8') return undefined;
  const sample = entries.find(({ name }) => /\P{ASCII}/u.test(name))?.name ?? '';
  return { name: encoding === 'gbk' ? 'gbk' : 'latin1', sample: sample.slice(0, QUOTED_LENGTH) };
}

function checked(entry: ZipEntry): ZipEntryPath {
  const parts = pathPartsOf(entry.name);
  if (entry.isEncrypted) throw refusal('PASSWORD', entry);
  if (parts === null) throw refusal('OUTSIDE', entry);
  if (entry.type === 'link') throw refusal('LINK', entry);
  if (!entry.isSupported) throw refusal('METHOD', entry);
  return { entry, parts };
}

/** Leaves out what is hidden, and notes each hidden file or folder once. The folders around them stay. */
function withoutHidden(all: readonly ZipEntryPath[], into: Findings): ZipEntryPath[] {
  const hidden = new Set<string>();
  const shown = all.map(({ entry, parts }): ZipEntryPath => {
    const index = parts.findIndex(isHiddenName);
    const isRecord = index === parts.length - 1 && parts[index] === LEFT_OUT_FILE;
    if (index < 0 || isRecord) return { entry, parts };
    if (!UNREMARKED.includes(parts[index] ?? '')) hidden.add(parts.slice(0, index + 1).join('/'));
    return { entry: { ...entry, type: 'directory', bytes: 0 }, parts: parts.slice(0, index) };
  });
  for (const name of hidden) into.found('HIDDEN_FILES', NO_LINE, name);
  return shown.filter(({ parts }) => parts.length > 0);
}

/** Returns the declared Git submodules that have no content, as paths from the top of the archive. */
async function emptySubmodules(
  all: readonly ZipEntryPath[],
  shown: readonly ZipEntryPath[],
): Promise<Set<string>> {
  const empty = new Set<string>();
  let bytes = 0;
  for (const { entry, parts } of all) {
    if (entry.type !== 'file' || parts.at(-1) !== MODULES_FILE) continue;
    bytes += entry.bytes;
    if (bytes > MODULES_BYTES_MAX) throw tooLarge('UPLOAD');
    const text = (await entry.read().catch((error: Error) => damaged(error, entry))).toString('utf8');
    for (const path of parseSubmodulePaths(text)) empty.add(['', ...parts.slice(0, -1), path].join('/'));
  }
  for (const { parts } of empty.size === 0 ? [] : shown) {
    let folder = '';
    for (const name of parts) {
      empty.delete(folder);
      folder += `/${name}`;
    }
  }
  return empty;
}

/** Returns the name of the folder that contains everything; null if there is none. */
function topFolderOf(all: readonly ZipEntryPath[]): string | null {
  const name = all[0]?.parts[0] ?? null;
  const isInside = ({ entry, parts }: ZipEntryPath): boolean =>
    parts[0] === name && (parts.length > 1 || entry.type === 'directory');
  return all.every(isInside) ? name : null;
}

function below(all: readonly ZipEntryPath[], folder: string): ZipEntryPath[] {
  return all.flatMap(({ entry, parts: [first, ...parts] }) => (first === folder ? { entry, parts } : []));
}

/** Like Solr, takes only the folder `conf` if `solrconfig.xml` is there and not at the top. */
function configsetOf(all: readonly ZipEntryPath[], into: Findings): readonly ZipEntryPath[] {
  const has = (path: string): boolean => all.some(({ parts }) => parts.join('/') === path);
  if (has('solrconfig.xml') || !has('conf/solrconfig.xml')) return all;
  into.found('SOLR_CONF', NO_LINE);
  return below(all, 'conf');
}

/** Names the top znode after the top folder, or after the archive. `conf` is the folder of every Solr configset. */
function rootOf(top: string | null, fileName: string): string {
  const archive = fileName.replace(/\.zip$/i, '');
  const names = top === 'conf' ? [archive, top] : [top ?? archive];
  return `/${names.find((name) => name !== '' && !name.includes('/') && isPath(`/${name}`)) ?? 'files'}`;
}

async function add(
  { entry, parts }: ZipEntryPath,
  root: string,
  into: Findings,
  isExport: boolean,
): Promise<void> {
  if (parts.at(-1) === LEFT_OUT_FILE) {
    const record = parseLeftOut(await entry.read().catch((error: Error) => damaged(error, entry)));
    if (record === null) throw refusal('RECORD', { ...entry, name: parts.join('/') });
    const folder = [root, ...parts.slice(0, -1)].join('/');
    into.leftOut.push({ path: folder, ...record });
    // A browser sends no entry for a directory, and this may be its only file.
    into.folder(folder, NO_LINE);
    return;
  }
  const isFile = entry.type === 'file';
  const path = [root, ...(isFile && parts.at(-1) === DATA_FILE ? parts.slice(0, -1) : parts)].join('/');
  if (!isFile) into.folder(path, NO_LINE);
  else if (entry.bytes > into.requestBytesMax) into.found('DATA_BYTES', NO_LINE, path);
  else {
    const data = await entry.read().catch((error: Error) => damaged(error, entry));
    if (isLfsPointer(data) && !isExport)
      throw badUpload('LFS', { values: [parts.join('/').slice(0, QUOTED_LENGTH)] });
    into.node(plainNode(path, data), NO_LINE);
  }
}

function refusal(cause: string, { name }: ZipEntry): FaultError {
  return badUpload(`ZIP_${cause}`, { values: [name.slice(0, QUOTED_LENGTH)] });
}

/** Turns an error of the reader into a refusal. Errors of the disk stay as they are. */
function damaged(error: Error, entry?: ZipEntry): never {
  if ('syscall' in error) throw error;
  if (error.message.includes('encryption')) throw badUpload('ZIP_PASSWORD');
  if (entry === undefined) throw badUpload('ZIP');
  throw refusal(hasCode(error, 'ERR_BUFFER_TOO_LARGE') ? 'SIZE' : 'ENTRY', entry);
}
