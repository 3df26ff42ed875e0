import { appendFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Static, TSchema } from 'typebox';
import { fits } from '../../base/fits.ts';
import { type JsonObject, parseObject } from '../../base/json.ts';
import { DataFile, isNewer, type ReadProblem } from './data-file.ts';
import { makeFolder } from './make-folder.ts';

export interface LinesFormat<Schema extends TSchema> {
  /** Written in the header line if there is one, otherwise as the field `v` of each line. Default: no version. */
  readonly version?: number;
  /** Name of the format in the header line. A file without that line is read as an older version. */
  readonly header?: string;
  /** Whether a rewrite stores the number of lines in the header, so that a cut between two lines is noticed. */
  readonly isCounted?: boolean;
  /** Schema of one line. */
  readonly schema: Schema;
  /** Converts a stored line before it is checked against the schema. */
  readonly migrate?: (line: JsonObject) => unknown;
  /** A write that would make the file larger is skipped. Default: no limit. */
  readonly maxBytes?: number;
}

type Line<Entry> =
  | { readonly kind: 'valid'; readonly text: string; readonly entry: Entry }
  | { readonly kind: 'newer' | 'damaged' | 'cut'; readonly text: string };

/** A file of versioned JSON lines. A rewrite keeps newer lines, and moves damaged lines to a file of their own. */
export class JsonLines<Schema extends TSchema> extends DataFile {
  readonly #format: LinesFormat<Schema>;
  readonly #header: string;
  #bytes = 0;
  /** Whether the file may end inside a line, so that the next append must start a new one. */
  #isLineOpen = false;

  constructor(path: string, format: LinesFormat<Schema>) {
    super(path);
    this.#format = format;
    this.#header = headerOf(format);
  }

  /** Size of the file without its newer lines, which no rewrite can remove. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the usable entries; `problem` says whether there are other lines. @throws StartError if unreadable */
  async read(): Promise<Static<Schema>[]> {
    return entriesOf(await this.#readLines());
  }

  /**
   * Appends entries without syncing them to disk. Returns false if they exceed `maxBytes`. Damaged lines are set aside
   * first; otherwise every start would report them again.
   */
  append(entries: readonly Static<Schema>[]): Promise<boolean> {
    const lines = this.#encode(entries);
    return this.enqueue(async () => {
      if (this.#header !== '' && this.problem === 'newer') this.throwProblem();
      if (this.problem === 'damaged' || this.problem === 'cut') {
        const stored = await this.#readLines();
        await this.#rewrite(stored, new Set(entriesOf(stored)), '');
      }
      const header = this.#bytes === 0 ? this.#header : '';
      const text = (header || (this.#isLineOpen ? '\n' : '')) + lines;
      const bytes = this.#bytes + Buffer.byteLength(text);
      if (bytes > (this.#format.maxBytes ?? bytes)) return false;
      await makeFolder(dirname(this.path));
      this.#isLineOpen = true;
      await appendFile(this.path, text, { mode: 0o600 });
      this.#isLineOpen = false;
      this.#bytes = bytes;
      return true;
    });
  }

  /** Replaces all entries atomically. Returns false if they exceed `maxBytes`. */
  replace(entries: readonly Static<Schema>[]): Promise<boolean> {
    const text = this.#encode(entries);
    return this.enqueue(async () => {
      const bytes = Buffer.byteLength(text);
      if (bytes > (this.#format.maxBytes ?? bytes)) return false;
      await this.#rewrite(this.problem === null ? [] : await this.#readLines(), new Set(), text);
      return true;
    });
  }

  /** Atomically removes the entries that `select` does not return. Returns the remaining ones. */
  compact(select: (entries: Static<Schema>[]) => Static<Schema>[]): Promise<Static<Schema>[]> {
    return this.enqueue(async () => {
      const lines = await this.#readLines();
      const selected = select(entriesOf(lines));
      await this.#rewrite(lines, new Set(selected), '');
      return selected;
    });
  }

  async #rewrite(lines: Line<unknown>[], selected: ReadonlySet<unknown>, added: string): Promise<void> {
    if (this.#header !== '' && this.problem === 'newer') this.throwProblem();
    const staying = lines.filter((line) =>
      line.kind === 'valid' ? selected.has(line.entry) : line.kind === 'newer',
    );
    const count = staying.length + added.split('\n').length - 1;
    const text = headerOf(this.#format, count) + textOf(staying) + added;
    await this.replaceText(text, textOf(lines.filter(({ kind }) => kind === 'damaged' || kind === 'cut')));
    this.#track(text, staying);
  }

  async #readLines(): Promise<Line<Static<Schema>>[]> {
    this.#isLineOpen = true;
    const stored = await this.readText();
    const text = stored ?? '';
    const { header, version = Number.POSITIVE_INFINITY, schema, migrate } = this.#format;
    const texts = text.split('\n');
    const head = parseObject(texts[0] ?? '');
    const hasHeader = header !== undefined && head?.format === header;
    const lines = texts.flatMap((text, at): Line<Static<Schema>>[] => {
      const parsed = text === '' ? null : parseObject(text);
      if (isNewer(hasHeader ? head.version : parsed?.v, version)) return [{ kind: 'newer', text }];
      if (text === '' || (hasHeader && at === 0)) return [];
      const entry = parsed && (migrate?.(parsed) ?? parsed);
      if (fits(schema, entry)) return [{ kind: 'valid', text, entry }];
      return [{ kind: at === texts.length - 1 ? 'cut' : 'damaged', text }];
    });
    const isShort = hasHeader && entriesOf(lines).length < Number(head.lines ?? 0);
    const isEmptied = header !== undefined && stored === '';
    this.#track(
      text,
      lines,
      isShort && !isNewer(head.version, version) ? 'damaged' : isEmptied ? 'cut' : null,
    );
    return lines;
  }

  /** Records the state of the file after it was read or rewritten. `found` is a problem that no line shows. */
  #track(text: string, lines: readonly Line<unknown>[], found: ReadProblem | null = null): void {
    const newer = lines.filter(({ kind }) => kind === 'newer');
    this.#bytes = Math.max(0, Buffer.byteLength(text) - Buffer.byteLength(textOf(newer)));
    this.#isLineOpen = text !== '' && !text.endsWith('\n');
    const problems = ['damaged', 'cut', 'newer'] as const;
    this.setProblem(found ?? problems.find((problem) => lines.some(({ kind }) => kind === problem)) ?? null);
  }

  #encode(entries: readonly Static<Schema>[]): string {
    const v = this.#header === '' ? this.#format.version : undefined;
    return entries.map((entry) => `${JSON.stringify({ v, ...(entry as object) })}\n`).join('');
  }
}

/** Returns the header line of a file with `count` further lines; empty if the format has no header. */
function headerOf({ header, version, isCounted }: LinesFormat<TSchema>, count?: number): string {
  if (header === undefined) return '';
  return `${JSON.stringify({ format: header, version, lines: isCounted ? count : undefined })}\n`;
}

function entriesOf<Entry>(lines: readonly Line<Entry>[]): Entry[] {
  return lines.flatMap((line) => (line.kind === 'valid' ? [line.entry] : []));
}

function textOf(lines: readonly Line<unknown>[]): string {
  return lines.map(({ text }) => `${text}\n`).join('');
}
