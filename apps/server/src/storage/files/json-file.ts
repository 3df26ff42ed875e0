import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { isNewer, type JsonObject, parseObject } from '@vivarium/base';
import { nullIf, nullIfSystemError } from '@vivarium/platform';
import type { Static, TSchema } from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { matchesSchema } from '../../base/matches-schema.ts';
import { DataFile } from './data-file.ts';

export interface JsonFormat<Schema extends TSchema> {
  /** Written as the field `version`. Content with a lower version, or none, is read if it fits the schema. */
  readonly version: number;
  readonly schema: Schema;
  /** Spaces of indentation. Default: one line, without a line feed. */
  readonly indent?: number;
  /** Whether reading damaged or newer content throws, because the server must not continue without it. */
  readonly isRequired?: boolean;
  /** Converts stored content before it is checked against the schema. */
  readonly migrate?: (content: JsonObject) => JsonObject;
  /** Returns the part of damaged or newer content that can still be shown. It is used if it fits the schema. */
  readonly salvage?: (content: JsonObject) => unknown;
}

/** A versioned JSON document in the data folder. Newer content is never overwritten, and damaged content is kept. */
export class JsonFile<Schema extends TSchema> extends DataFile {
  readonly #format: JsonFormat<Schema>;

  constructor(path: string, format: JsonFormat<Schema>) {
    super(path);
    this.#format = format;
  }

  /**
   * Returns null if the file is missing, damaged or newer; see `problem`.
   * @throws StartError if the file cannot be read, or if it is required and has a problem
   */
  async read(): Promise<Static<Schema> | null> {
    return this.#decode(await this.readText());
  }

  readSync(): Static<Schema> | null {
    let text: string | null;
    try {
      text = readFileSync(this.path, 'utf8');
    } catch (error) {
      text = this.readFailed(error as NodeJS.ErrnoException);
    }
    return this.#decode(text);
  }

  /** Replaces the content atomically. @throws StartError if the file is newer or unreadable; file system errors */
  write(content: Static<Schema> & object): Promise<void> {
    const { version, indent } = this.#format;
    const json = JSON.stringify(Object.assign({ version }, content, { version }), null, indent);
    return this.enqueue(async () => {
      if (this.problem !== 'damaged') this.throwProblem();
      // The user may have moved the damaged file away since it was read.
      const isDamaged = this.problem === 'damaged' && existsSync(this.path);
      await this.replaceText(indent ? `${json}\n` : json, isDamaged ? await readFile(this.path) : '');
      this.setProblem(null);
    });
  }

  /** Like `write`, but a failure is only reported. For records that can also live in memory. */
  async save(content: Static<Schema> & object): Promise<void> {
    await this.write(content).catch(nullIf(StoredFileError)).catch(nullIfSystemError);
  }

  #decode(text: string | null): Static<Schema> | null {
    const { version, schema, isRequired, migrate, salvage } = this.#format;
    const parsed = text === null ? null : parseObject(text);
    const content = parsed && (migrate?.(parsed) ?? parsed);
    if (isNewer(parsed?.version, version)) this.setProblem('newer');
    else this.setProblem(text === null || matchesSchema(schema, content) ? null : 'damaged');
    if (this.problem === null) return content as Static<Schema> | null;
    if (isRequired) this.throwProblem();
    const part = content && salvage?.(content);
    return part && matchesSchema(schema, part) ? part : null;
  }
}
