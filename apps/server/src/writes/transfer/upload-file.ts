import { createReadStream } from 'node:fs';
import { type FileHandle, open, rm } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { parseObject } from '@vivarium/base';
import { DEFAULT_PROFILE } from '@vivarium/config';
import { type AclView, type ImportFinding, isFolderFormat, type TextExportedNode } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import { CloseStack } from '@vivarium/platform';
import { badUpload, tooLarge } from '../../base/faults.ts';
import { ImportSink, type Slice } from './import-sink.ts';
import { inOrder } from './in-order.ts';
import { type LegacyEncoding, NotUtf8 } from './legacy-encoding.ts';
import { aclOf } from './node-line.ts';
import type { ParsedNode, UploadChoice } from './parsed-node.ts';
import type { Reading, UploadHead } from './upload-head.ts';

const WINDOW_BYTES = 1_048_576;
/** The first bytes of a ZIP archive: an entry, the end of an empty archive, or the mark of a split one. */
const ZIP_STARTS = ['PK\x03\x04', 'PK\x05\x06', 'PK\x07\x08'];
const PIECE_BYTES = 262_144;
/** Findings which show that the format was understood. The plan lists them even if no znode is left to import. */
const ABOUT_VALUES: readonly string[] = ['QUOTES', 'KEY', 'MERGE', 'DATA_BYTES', 'NAME', 'SPACE'];

export type Conversion = UploadHead & Reading;

/** A node to import. Parents precede their children. */
export interface UploadNode extends Omit<ParsedNode, 'kindKnown'> {
  readonly kindKnown: boolean;
  /** True if the file only implies this node, for example as a parent. If the node exists, it is left unchanged. */
  readonly isImplied: boolean;
  readonly hasChildren: boolean;
}

/** Any line of a converted upload after the header line. */
export type UploadLine = { readonly node: UploadNode } | { readonly failure: ImportFinding };

type NodeLine = Partial<TextExportedNode> & {
  readonly path: string;
  readonly implied?: true;
  readonly parent?: true;
  readonly counter?: number;
};

/**
 * Converts an uploaded file of any supported format to `vivarium-upload`, the only format that import jobs read. Uses
 * `<to>.scratch` as a temporary file. This may take minutes without a break, so the server calls `convertApart`.
 *
 * @throws BAD_UPLOAD, TOO_LARGE, TOO_MANY_NODES
 */
export async function convertUpload(
  from: string,
  to: string,
  choice: UploadChoice = {},
): Promise<Conversion> {
  try {
    return await convert(from, to, choice, null);
  } catch (error) {
    const { encoding } = choice;
    if (!(error instanceof NotUtf8) || encoding === undefined) throw error;
    return await convert(from, to, choice, encoding === 'detect' ? error.likely : encoding);
  }
}

async function convert(
  from: string,
  to: string,
  choice: UploadChoice,
  encoding: LegacyEncoding | null,
): Promise<Conversion> {
  const scratchPath = `${to}.scratch`;
  const scratch = await open(scratchPath, 'w+', 0o600);
  return CloseStack.run(async (stack) => {
    stack.defer(() => rm(scratchPath, { force: true }));
    stack.use(scratch);
    const intake = new ImportSink(scratch, choice.requestBytesMax);
    const reading: Reading = (await isZip(from))
      ? await readArchive(from, intake, choice)
      : await (await import('./text-upload.ts')).readTextUpload(from, intake, choice, encoding);
    if (intake.profile === undefined && (choice.profile ?? DEFAULT_PROFILE) !== DEFAULT_PROFILE)
      throw badUpload('NO_PROFILES');
    intake.settle();
    const isEmpty = intake.slices.size + intake.folders.size === 0;
    const [first] = intake.failures;
    const isUnderstood =
      reading.otherFormat !== undefined ||
      (isFolderFormat(intake.format) && first !== undefined) ||
      (intake.format === 'vivarium' && intake.root !== null) ||
      ABOUT_VALUES.includes(first?.code ?? '');
    if (isEmpty && first?.code === 'PATH_BYTES') throw tooLarge(first.code);
    if (isEmpty && !isUnderstood)
      throw first === undefined ? badUpload('EMPTY') : badUpload(first.code, { line: first.line });
    const head = await writeAll(intake, scratch, to);
    // The stored count leaves out implied znodes, because `checkedHead` compares it with the others.
    return { ...head, ...reading, ...(intake.isRelative && { nodes: countWithParents(intake) }) };
  });
}

async function isZip(path: string): Promise<boolean> {
  return ZIP_STARTS.includes((await buffer(createReadStream(path, { end: 3 }))).toString('latin1'));
}

async function readArchive(from: string, intake: ImportSink, choice: UploadChoice): Promise<Reading> {
  // Each upload starts a process, so it loads either the readers of archives or those of text.
  const { readZipTree } = await import('./zip-tree.ts');
  const encoding = await readZipTree(from, intake, choice);
  intake.flush();
  return { isRelative: false, ...(encoding && { encoding }) };
}

/** The maps of a tree and the levels of a name such as `db/host` become znodes too. */
function countWithParents({ slices, folders }: ImportSink): number {
  const paths = new Set([...slices.keys(), ...folders]);
  for (const path of paths) if (parentOf(path) !== '/') paths.add(parentOf(path));
  return paths.size;
}

async function writeAll(intake: ImportSink, scratch: FileHandle, to: string): Promise<UploadHead> {
  const { format: source, isWhole: whole, unreadable, notes, slices } = intake;
  const root = intake.top();
  const guessedRoot = intake.isTopDerived ? root : intake.guessedRoot;
  const head: UploadHead = {
    format: 'vivarium-upload',
    version: 1,
    source,
    root,
    ...(intake.origin && { origin: intake.origin }),
    nodes: slices.size,
    whole,
    isPartial: intake.isPartial,
    leftOut: intake.leftOut,
    ...(guessedRoot !== undefined && { guessedRoot }),
    unreadable,
    notes,
  };
  const file = await open(to, 'w', 0o600);
  try {
    await file.appendFile([head, ...intake.failures.map((failure) => ({ failure }))].map(lineOf).join(''));
    // It holds one character for each byte, so that the lines are copied without being decoded.
    let text = '';
    const slicesOf = new SliceReader(scratch);
    for (const { path, slice, hasChildren } of inOrder(slices, intake.folders, root, intake.size)) {
      const fields =
        slice === null
          ? Buffer.from(JSON.stringify({ path, implied: true })).toString('latin1')
          : await slicesOf.read(slice);
      text += `${hasChildren ? `${fields.slice(0, -1)},"parent":true}` : fields}\n`;
      if (text.length < PIECE_BYTES) continue;
      await file.appendFile(text, 'latin1');
      text = '';
    }
    await file.appendFile(text, 'latin1');
  } finally {
    await file.close();
  }
  return head;
}

/** Reads byte ranges of the temporary file, as Latin-1. It reads ahead into a buffer, because most ranges are adjacent. */
class SliceReader {
  readonly #file: FileHandle;
  #window: Buffer = Buffer.alloc(0);
  #at = 0;

  constructor(file: FileHandle) {
    this.#file = file;
  }

  async read({ at, length }: Slice): Promise<string> {
    if (at < this.#at || at + length > this.#at + this.#window.length) {
      const buffer = Buffer.allocUnsafe(Math.max(WINDOW_BYTES, length));
      const { bytesRead } = await this.#file.read(buffer, 0, buffer.length, at);
      this.#window = buffer.subarray(0, bytesRead);
      this.#at = at;
    }
    return this.#window.toString('latin1', at - this.#at, at - this.#at + length);
  }
}

function lineOf(value: object): string {
  return `${JSON.stringify(value)}\n`;
}

/** Parses a line after the header of a converted upload, which `convertUpload` has already checked. */
export function uploadLineOf(line: string): UploadLine {
  const value = parseObject(line) as NodeLine | { readonly failure: ImportFinding };
  if ('failure' in value) return value;
  const { path, text, base64, acl, kind, ttlMs = null, implied = false, parent = false } = value;
  const data =
    text !== undefined ? Buffer.from(text) : base64 !== undefined ? Buffer.from(base64, 'base64') : null;
  const entries: AclView[] | null = acl?.map(aclOf).filter((entry) => entry !== null) ?? null;
  return {
    node: {
      path,
      data,
      acl: entries,
      kind: (kind ?? 'persistent') as ParsedNode['kind'],
      kindKnown: kind !== undefined,
      ttlMs,
      isImplied: implied,
      hasChildren: parent,
      counter: value.counter,
    },
  };
}
