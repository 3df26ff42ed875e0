import {
  ARCHIVE_ENTRIES_MAX,
  type Fault,
  formatSubmodulePaths,
  LEFT_OUT_FILE,
  LIMIT_TEXTS,
  MODULES_FILE,
  parseSubmodulePaths,
  UPLOAD_BYTES_MAX,
} from '@vivarium/contract';
import { zipSync } from 'fflate';

/** A file, or a folder if `file` is null. The path begins with the name of the picked folder. */
interface FolderEntry {
  readonly path: string;
  readonly file: File | null;
}

export interface PickedFolder {
  readonly name: string;
  readonly entries: readonly FolderEntry[];
  /** True if the browser has left out subfolders without files. */
  readonly lacksEmptyFolders?: true;
  /** True if the browser could not list or open all entries. */
  readonly isUnreadable?: true;
}

export type PickedSource = File | PickedFolder;

/** The folder around several files that were dropped together, and the name for a folder that is itself hidden. */
const UNNAMED = 'files';

const isHidden = (name: string): boolean =>
  name.startsWith('.') && name !== LEFT_OUT_FILE && name !== MODULES_FILE;

/** Returns the folder that was chosen in a file input. The content of hidden files and folders is never sent. */
export function chosenFolder(files: readonly File[]): PickedFolder {
  const [top = UNNAMED] = files[0]?.webkitRelativePath.split('/') ?? [];
  const name = isHidden(top) ? UNNAMED : top;
  const entries = new Map<string, FolderEntry>();
  for (const file of files) {
    const parts = file.webkitRelativePath.split('/').slice(1);
    const hidden = parts.findIndex(isHidden);
    const path = [name, ...(hidden < 0 ? parts : parts.slice(0, hidden + 1))].join('/');
    entries.set(path, { path, file: hidden < 0 ? file : null });
  }
  return { name, entries: [...entries.values()], lacksEmptyFolders: true };
}

/** Returns what was dropped; null if it has no files. Call it during the event, which alone may read the data. */
export async function droppedFiles(data: DataTransfer): Promise<PickedSource | null> {
  const tops = [...data.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const [first] = tops;
  if (first === undefined || (tops.length === 1 && first.isFile)) return data.files[0] ?? null;
  const name = tops.length === 1 && !isHidden(first.name) ? first.name : UNNAMED;
  const entries: FolderEntry[] = [{ path: name, file: null }];
  try {
    await collect(tops.length === 1 ? await childrenOf(first) : tops, name, entries);
    return { name, entries };
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    return { name, entries, isUnreadable: true };
  }
}

async function collect(
  entries: readonly FileSystemEntry[],
  folder: string,
  into: FolderEntry[],
): Promise<void> {
  for (const entry of entries) {
    if (into.length > ARCHIVE_ENTRIES_MAX) return;
    const path = `${folder}/${entry.name}`;
    const isRead = !isHidden(entry.name);
    into.push({ path, file: isRead && entry.isFile ? await fileOf(entry) : null });
    if (isRead && entry.isDirectory) await collect(await childrenOf(entry), path, into);
  }
}

function fileOf(entry: FileSystemEntry): Promise<File> {
  return new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
}

async function childrenOf(folder: FileSystemEntry): Promise<FileSystemEntry[]> {
  const reader = (folder as FileSystemDirectoryEntry).createReader();
  const all: FileSystemEntry[] = [];
  // Each call returns only some of the entries, in Chromium 100.
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (some.length === 0 || all.length > ARCHIVE_ENTRIES_MAX) return all;
    all.push(...some);
  }
}

export function bytesOf({ entries }: PickedFolder): number {
  return entries.reduce((sum, { file }) => sum + (file?.size ?? 0), 0);
}

/** Packs a folder into a ZIP archive, or returns why it cannot be sent. The limits are checked before any file is read. */
export async function packFolder(folder: PickedFolder): Promise<Blob | Fault | 'unreadable'> {
  if (folder.isUnreadable) return 'unreadable';
  if (folder.entries.length > ARCHIVE_ENTRIES_MAX) return tooLarge('ARCHIVE_ENTRIES');
  if (bytesOf(folder) > UPLOAD_BYTES_MAX) return tooLarge('UPLOAD');
  const contents: Record<string, Uint8Array> = {};
  try {
    for (const { path, file } of folder.entries) {
      if (file === null) contents[`${path}/`] = new Uint8Array();
      else if (file.name === MODULES_FILE)
        contents[path] = formatSubmodulePaths(parseSubmodulePaths(await file.text()));
      else contents[path] = new Uint8Array(await file.arrayBuffer());
    }
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    return 'unreadable';
  }
  return new Blob([zipSync(contents, { level: 0 })]);
}

function tooLarge(limit: keyof typeof LIMIT_TEXTS): Fault {
  return { code: 'TOO_LARGE', details: { kind: limit }, ...LIMIT_TEXTS[limit] };
}
