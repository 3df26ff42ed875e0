import { type FileHandle, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ZipArchive } from '@vivarium/backups';
import { ARCHIVE_ENTRIES_MAX, LEFT_OUT_FILE, UPLOAD_BYTES_MAX } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { CloseStack } from '@vivarium/platform';
import { tooLarge } from '../../base/faults.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { exportFileOf } from '../../writes/jobs/export-file.ts';
import type { Job } from '../../writes/jobs/job.ts';
import type { ReadJobContext } from '../../writes/jobs/job-context.ts';
import { DATA_FILE, EXPORT_COMMENT, PARTIAL_COMMENT } from '../../writes/transfer/folder-layout.ts';
import { exportedNodes, isSelection } from './exported-nodes.ts';
import { type FileOrFolder, ZipLayout } from './zip-layout.ts';
import { ZipWriter } from './zip-writer.ts';

/** Compressing blocks the server, so it pauses after this much. */
const PIECE = { bytes: 262_144, entries: 256 };

/** A file or folder of the archive, with the range of its bytes in the scratch file. */
interface Entry {
  readonly name: string;
  readonly mtime: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Writes a subtree as a ZIP archive with one folder, and lists what the archive does not hold. It has the limits of an
 * upload, so that it can be uploaded again. A job that is cancelled or fails leaves no file.
 */
export async function exportZip(job: Job<'export'>, context: ReadJobContext): Promise<void> {
  job.names('nodes', 'bytes', 'missed');
  const path = join(context.jobs.folder(job.id), exportFileOf(job.spec));
  const scratch = await open(`${path}.scratch`, 'w+', 0o600);
  await CloseStack.run(async (stack) => {
    stack.defer(() => (job.view.fileBytes === null ? rm(path, { force: true }) : undefined));
    stack.defer(() => rm(`${path}.scratch`, { force: true }));
    stack.use(scratch);
    const layout = new ZipLayout(job, context);
    const entries = await readEntries(job, context, layout, scratch);
    const origin = { root: job.spec.path, connection: context.connection(), atMs: context.wallMs() };
    const isPartial = layout.lacksValues || isSelection(job.spec.body);
    const lines = [
      EXPORT_COMMENT,
      job.usesMasked ? JSON.stringify(origin) : '',
      isPartial ? PARTIAL_COMMENT : '',
    ];
    const comment = lines.join('\n').trimEnd();
    job.file(await writeArchive(path, compressed(entries, scratch, comment), job.signal));
  });
}

/** Reads all values into the scratch file, so that a subtree past the limits is refused before it is compressed. */
async function readEntries(
  job: Job<'export'>,
  context: ReadJobContext,
  layout: ZipLayout,
  scratch: FileHandle,
): Promise<Entry[]> {
  const entries: Entry[] = [];
  let [dataBytes, nameBytes] = [0, 0];
  const store = async (files: readonly FileOrFolder[]): Promise<void> => {
    const values: Uint8Array[] = [];
    for (const { name, mtime, data = new Uint8Array() } of files) {
      entries.push({ name, mtime, from: dataBytes, to: dataBytes + data.length });
      values.push(data);
      dataBytes += data.length;
      nameBytes += Buffer.byteLength(name);
    }
    if (entries.length > ARCHIVE_ENTRIES_MAX || dataBytes + nameBytes > UPLOAD_BYTES_MAX)
      throw tooLarge('ZIP_EXPORT');
    await scratch.appendFile(Buffer.concat(values));
  };
  const chunks = await exportedNodes(
    job,
    context,
    (path) => layout.list('missed', path, 'PROTECTED'),
    (path) => layout.noteExcluded(path),
  );
  for await (const chunk of chunks) {
    await store(chunk.flatMap((node) => layout.entriesOf(node)));
    job.advance(chunk.length);
  }
  await store(layout.records());
  job.expect(job.view.done);
  return entries;
}

async function* compressed(
  entries: readonly Entry[],
  scratch: FileHandle,
  comment: string,
): AsyncGenerator<Uint8Array> {
  const zip = new ZipWriter();
  let piece: Entry[] = [];
  let start = 0;
  for (const entry of entries) {
    piece.push(entry);
    if (entry.to - start < PIECE.bytes && piece.length < PIECE.entries && entry !== entries.at(-1)) continue;
    const bytes = Buffer.alloc(entry.to - start);
    await scratch.read(bytes, 0, bytes.length, start);
    yield Buffer.concat(
      piece.map(({ name, mtime, from, to }) =>
        zip.entry(name, new Date(mtime), bytes.subarray(from - start, to - start)),
      ),
    );
    [piece, start] = [[], entry.to];
  }
  yield zip.end(comment);
}

/** Returns the size of the file. */
async function writeArchive(
  path: string,
  pieces: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<number> {
  const file = await open(path, 'w', 0o600);
  try {
    let written = 0;
    for await (const piece of pieces) {
      signal.throwIfAborted();
      written += piece.length;
      if (written > UPLOAD_BYTES_MAX) throw tooLarge('ZIP_EXPORT');
      await file.appendFile(piece);
    }
    return written;
  } finally {
    await file.close();
  }
}

/** Whether the ZIP export of `root` contains a masked value. It does if the mask was set after the export. */
export async function zipContainsMasked(
  file: string,
  root: string,
  isMasked: MaskPredicate,
): Promise<boolean> {
  using zip = await ZipArchive.open(file);
  const { entries } = await zip.list();
  return entries.some(({ name, type }) => {
    const parts = name.split('/').slice(1);
    return (
      type === 'file' &&
      parts.at(-1) !== LEFT_OUT_FILE &&
      isMasked(parts.filter((part) => part !== DATA_FILE).reduce((up, part) => joinPath(up, part), root))
    );
  });
}
