import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathPartsOf, ZipArchive } from '@vivarium/backups';
import { LEFT_OUT_FILE, MODULES_FILE } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { allowedFileName, hasCode } from '@vivarium/platform';
import {
  ATTRIBUTES_FILE,
  DATA_FILE,
  formatLeftOut,
  KEEP_FILE,
  type LeftOutLists,
  noteLeftOutPath,
  PARTIAL_COMMENT,
  PARTIAL_FILE,
  parseLeftOut,
} from '@vivarium/server';

const PARTIAL_TEXT = `This export is missing some znodes, so "vivarium import --prune" rejects this directory.
Delete this file to allow pruning. The znodes that the ${LEFT_OUT_FILE} files list are never pruned.
`;
/** The errors of a name that is too long, is not allowed, or differs from a sibling's only by case. */
const BAD_NAME = ['ENAMETOOLONG', 'EEXIST', 'EINVAL', 'EILSEQ', 'EISDIR'];

/** Git would run what is in a `.git` directory, and obey the other files. */
const GIT_NAMES: readonly string[] = ['.git', '.gitignore', ATTRIBUTES_FILE, MODULES_FILE];

function isWritable(name: string): boolean {
  return allowedFileName(name) === name && !GIT_NAMES.includes(name.toLowerCase()) && name !== PARTIAL_FILE;
}

/**
 * Writes the contents of a ZIP export's one folder into a directory. Returns the values that it could not write, as
 * paths below `/`.
 */
export async function unpackExport(file: string, to: string): Promise<string[]> {
  using zip = await ZipArchive.open(file);
  mkdirSync(to, { recursive: true, mode: 0o700 });
  // The mark comes first, so that an interrupted export has it too.
  writeFileSync(join(to, PARTIAL_FILE), PARTIAL_TEXT, { flag: 'wx' });
  // Git would otherwise convert line breaks, depending on each user's settings.
  writeFileSync(join(to, ATTRIBUTES_FILE), '* -text\n', { flag: 'wx' });
  const omitted = new Set<string>();
  const folders = new Set(['']);
  const records = new Map<string, LeftOutLists>();
  const unwritten: string[] = [];
  for (const entry of (await zip.list()).entries) {
    const parts = pathPartsOf(entry.name)?.slice(1);
    if (parts === undefined) throw new StartError(`the export contains the invalid name ${entry.name}`);
    const name = parts.at(-1);
    if (name === undefined) continue;
    const parent = parts.slice(0, -1).join('/');
    const data = entry.type === 'directory' ? null : await entry.read();
    if (name === LEFT_OUT_FILE && data !== null) {
      const record = parseLeftOut(data);
      if (record === null)
        throw new StartError(`cannot read ${entry.name} in the export. Upgrade this command`);
      records.set(`/${parent}`, record);
    } else if (!folders.has(parent) || !isWritable(name) || !create(join(to, ...parts), data)) {
      omitted.add(`/${name === DATA_FILE ? parent : parts.join('/')}`);
      unwritten.push(`/${parts.join('/')}`);
    } else if (data === null) folders.add(parts.join('/'));
  }
  for (const path of unwritten) noteLeftOutPath(records, '/', 'omitted', path);
  for (const [folder, record] of records)
    if (folders.has(folder.slice(1))) writeFileSync(join(to, folder, LEFT_OUT_FILE), formatLeftOut(record));
  // Git drops an empty directory, and pruning would then delete its znode.
  for (const folder of folders)
    if (readdirSync(join(to, folder)).length === 0) writeFileSync(join(to, folder, KEEP_FILE), '');
  if (omitted.size === 0 && zip.comment.split('\n')[2] !== PARTIAL_COMMENT) rmSync(join(to, PARTIAL_FILE));
  return [...omitted];
}

/** Creates a file or, without data, a directory. Returns false if the file system rejects its name. */
function create(path: string, data: Buffer | null): boolean {
  try {
    if (data === null) mkdirSync(path);
    else writeFileSync(path, data, { flag: 'wx', mode: 0o600 });
    return true;
  } catch (error) {
    if (hasCode(error, ...BAD_NAME)) return false;
    throw error;
  }
}
