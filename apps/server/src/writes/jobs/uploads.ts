import { existsSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { fitsRequest, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import {
  type ImportFinding,
  REQUEST_BYTES_MAX,
  UPLOAD_BYTES_MAX,
  type UploadResult,
  WRITE_BYTES_MAX,
} from '@vivarium/contract';
import { makeFolder, nullIf, nullIfSystemError, rename } from '@vivarium/platform';
import { apiError, badUpload, FaultError, tooLarge } from '../../base/faults.ts';
import { diskFault } from '../../storage/files/disk-fault.ts';
import { PACKED, packIfLarge, readStored, storedPathOf } from '../../storage/files/packed-lines.ts';
import { endsEarly } from '../../storage/files/whole-lines.ts';
import { convertApart } from '../transfer/convert-apart.ts';
import { isLfsPointer, LFS_POINTER_BYTES_MAX } from '../transfer/git-files.ts';
import type { UploadChoice } from '../transfer/parsed-node.ts';
import { checkedHead, storedHead } from '../transfer/stored-upload.ts';
import { type Conversion, type UploadLine, uploadLineOf } from '../transfer/upload-file.ts';
import type { UploadHead } from '../transfer/upload-head.ts';
import { newId } from './job-runner.ts';
import type { ChosenDeletes } from './job-spec.ts';

const RETAINED_UPLOADS_MAX = 20;
/** Maximum number of problems reported in the upload response; the import plan lists all of them. */
const FINDINGS_REPORTED = 20;
/** A chunk of nodes ends once their lines are this long. */
const CHUNK_CHARS = 2_097_152;
const ID = /^[a-z0-9-]{1,40}$/;
const STORED = /\.jsonl(\.zst)?$/;
/** Ends the id of an upload that has `maskedPaths`. A restart loses those, so it deletes the upload too. */
const MASKED = '-masked';
/** Ends the id of an upload by a user who may not write. These are retained separately, so they displace no others. */
const VIEWER = '-viewer';

interface SaveOptions {
  /** The upload's `maskedPaths`, which may grow until its body ends. */
  readonly masked?: ReadonlySet<string> | undefined;
  readonly isByViewer?: boolean;
}

/** Uploaded files for imports. They are kept, so that an import can be planned, carried out and resumed. */
export class UploadStore {
  readonly #dir: string;
  readonly #wallMs: () => number;
  readonly #missing: (id: string) => FaultError;
  /** Commands and tests replace this, because starting a process for each upload is slow. */
  convert: (from: string, to: string, choice: UploadChoice, isByViewer: boolean) => Promise<Conversion> =
    convertApart;
  /** The source from which the server made an upload. A preview stores it in its job, so memory is enough. */
  readonly origins = new Map<string, string>();
  /** The uploads that the server made for a user who asked for their ACLs. */
  readonly withAcls = new Set<string>();
  /** For an upload that the server made from a comparison: the subtrees that the user chose to delete. */
  readonly deletions = new Map<string, ChosenDeletes>();
  /** For an upload that the server made: the paths whose values are masked at their source. */
  readonly maskedPaths = new Map<string, ReadonlySet<string>>();

  /** Number of viewers' uploads that are being received or converted. Each takes space on the disk. */
  #pendingOfViewers = 0;
  /** The upload that was last written or checked. It need not be checked again until its file changes. */
  #checked: { readonly stamp: string; readonly head: UploadHead } | null = null;

  private constructor(dir: string, wallMs: () => number, missing: (id: string) => FaultError) {
    this.#dir = dir;
    this.#wallMs = wallMs;
    this.#missing = missing;
  }

  /** @param missing creates the error for an unknown id */
  static async open(
    dir: string,
    wallMs: () => number,
    missing = (_id: string): FaultError => apiError('BAD_UPLOAD'),
  ): Promise<UploadStore> {
    await mkdir(dir, { recursive: true, mode: 0o700 });
    // Remove partial files that were left because the server was killed while receiving or converting an upload.
    const names = (await readdir(dir)).filter((name) => !STORED.test(name) || name.includes(MASKED));
    await Promise.all(names.map((name) => rm(join(dir, name), { force: true })));
    // Reading reports a damaged file. An import of it is refused, so it need not stop the start.
    for (const name of await readdir(dir))
      if (!name.endsWith(PACKED) && (await endsEarly(join(dir, name))))
        await checkedHead(join(dir, name)).catch(nullIf(FaultError)).catch(nullIfSystemError);
    return new UploadStore(dir, wallMs, missing);
  }

  /**
   * Receives, converts and stores a file. On any error, nothing is stored.
   *
   * @throws TOO_LARGE, TOO_MANY_NODES, BAD_UPLOAD, SLOW_DOWN, and disk errors such as DISK_FULL
   */
  async save(
    body: Readable,
    client: () => ZooKeeper,
    choice: UploadChoice = {},
    { masked, isByViewer = false }: SaveOptions = {},
  ): Promise<UploadResult> {
    const id = newId(this.#wallMs()) + (masked === undefined ? '' : MASKED) + (isByViewer ? VIEWER : '');
    const received = `${this.#path(id)}.received`;
    if (isByViewer && this.#pendingOfViewers >= RETAINED_UPLOADS_MAX) throw apiError('SLOW_DOWN');
    this.#pendingOfViewers += Number(isByViewer);
    try {
      await makeFolder(this.#dir);
      const bytes = await this.#receive(body, received);
      if (bytes < LFS_POINTER_BYTES_MAX && isLfsPointer(await readFile(received))) throw badUpload('LFS');
      let conversion = await this.#convert(id, received, choice);
      // The servers log a request that they refuse, so they are asked only if the file needs more than the default.
      if ((await this.#hasLargeValues(id)) && (await mayExceedDefault(client)))
        conversion = await this.#convert(id, received, { ...choice, requestBytesMax: REQUEST_BYTES_MAX });
      const {
        format: _format,
        version: _version,
        origin: _origin,
        isPartial: _isPartial,
        leftOut: _leftOut,
        source,
        notes,
        ...facts
      } = conversion;
      const failures = await this.failures(id);
      const head = await storedHead(this.#path(id));
      await packIfLarge(this.#path(id), conversion.nodes);
      this.#checked = head && { stamp: await stampOf(this.#path(id)), head };
      if (masked !== undefined) this.maskedPaths.set(id, masked);
      await this.#makeRoom(isByViewer);
      const findings = [...notes, ...failures].slice(0, FINDINGS_REPORTED);
      return { upload: id, bytes, ...facts, format: source, findings };
    } catch (error) {
      throw diskFault(error) ?? error;
    } finally {
      this.#pendingOfViewers -= Number(isByViewer);
      await rm(received, { force: true });
    }
  }

  /**
   * Returns the header line of an uploaded file.
   *
   * @throws OTHER_ENSEMBLE if the upload belongs to another ensemble; BAD_UPLOAD if it is missing or invalid;
   * NEWER_FORMAT, FILE_DAMAGED
   */
  async head(id: string): Promise<UploadHead> {
    if (!ID.test(id)) throw apiError('BAD_UPLOAD');
    const path = this.#path(id);
    if (!existsSync(path)) throw this.#missing(id);
    const stamp = await stampOf(path);
    if (this.#checked?.stamp === stamp) return this.#checked.head;
    const head = await checkedHead(path);
    // Convert a file that has no header line: the first release stored uploads unconverted.
    if (head === null) return this.#convert(id, path);
    this.#checked = { stamp, head };
    return head;
  }

  /** Returns the nodes of an upload in chunks, parents first, and the entries that could not be read. */
  async *nodes(id: string, chunk: number): AsyncGenerator<UploadLine[]> {
    let lines: UploadLine[] = [];
    let chars = 0;
    let isHead = true;
    for await (const { bytes } of readStored(this.#path(id))) {
      for (const line of bytes.toString('utf8').split('\n')) {
        if (line === '' || isHead) {
          isHead = false;
          continue;
        }
        lines.push(uploadLineOf(line));
        chars += line.length;
        if (lines.length < chunk && chars < CHUNK_CHARS) continue;
        yield lines;
        [lines, chars] = [[], 0];
      }
    }
    if (lines.length > 0) yield lines;
  }

  async #receive(body: Readable, path: string): Promise<number> {
    const file = await open(path, 'wx', 0o600);
    let bytes = 0;
    try {
      for await (const chunk of body as AsyncIterable<Buffer>) {
        bytes += chunk.length;
        if (bytes > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
        await file.appendFile(chunk);
      }
    } finally {
      await file.close();
    }
    return bytes;
  }

  /** Converts the received file `from` to the stored upload format. The result is written atomically. */
  async #convert(id: string, from: string, choice: UploadChoice = {}): Promise<Conversion> {
    const draft = `${this.#path(id)}.draft`;
    try {
      const head = await this.convert(from, draft, choice, id.endsWith(VIEWER));
      await rename(draft, this.#path(id));
      return head;
    } finally {
      await rm(draft, { force: true });
    }
  }

  /** Returns the first entries of an upload that could not be read. */
  async failures(id: string): Promise<ImportFinding[]> {
    for await (const lines of this.nodes(id, FINDINGS_REPORTED))
      return lines.flatMap((line) => ('failure' in line ? [line.failure] : []));
    return [];
  }

  async #hasLargeValues(id: string): Promise<boolean> {
    // The failures come first.
    for await (const [line] of this.nodes(id, 1)) {
      if (line === undefined || !('failure' in line)) break;
      if (line.failure.code === 'DATA_BYTES') return true;
    }
    return false;
  }

  #path(id: string): string {
    return storedPathOf(join(this.#dir, `${id}.jsonl`));
  }

  async #makeRoom(isByViewer: boolean): Promise<void> {
    const names = (await readdir(this.#dir)).filter(
      (name) => STORED.test(name) && name.includes(VIEWER) === isByViewer,
    );
    const timed = await Promise.all(
      names.map(async (name) => {
        // Another upload may be making room at the same time.
        const stats = await stat(join(this.#dir, name)).catch(nullIf('ENOENT'));
        return { name, atMs: stats?.mtimeMs ?? 0 };
      }),
    );
    timed.sort((a, b) => b.atMs - a.atMs);
    for (const { name } of timed.slice(RETAINED_UPLOADS_MAX)) {
      for (const byId of [this.origins, this.withAcls, this.deletions, this.maskedPaths])
        byId.delete(name.replace(STORED, ''));
      await rm(join(this.#dir, name), { force: true });
    }
  }
}

async function stampOf(path: string): Promise<string> {
  const { ino, size, ctimeNs } = await stat(path, { bigint: true });
  return `${path} ${ino} ${size} ${ctimeNs}`;
}

/** Whether the servers may accept more than the default. Without a connection, the plan decides that later. */
async function mayExceedDefault(client: () => ZooKeeper): Promise<boolean> {
  try {
    return await fitsRequest(client(), WRITE_BYTES_MAX + 1);
  } catch (error) {
    if (error instanceof ZooKeeperError || error instanceof FaultError) return true;
    throw error;
  }
}
