import { join } from 'node:path';
import { nullIf } from '@vivarium/platform';
import { type EnsembleView, SPANS_KEPT, type UnobservedSpan } from '@vivarium/timeline';
import Type from 'typebox';
import { StoredFileError } from '../../../base/faults.ts';
import { JsonFile } from '../../../storage/files/json-file.ts';

const storedSpan = Type.Object({
  sinceMs: Type.Number(),
  untilMs: Type.Union([Type.Number(), Type.Null()]),
  hadElection: Type.Union([Type.Boolean(), Type.Null()]),
  hadWrites: Type.Boolean(),
});
const schema = Type.Object({ spans: Type.Array(storedSpan) });

/** Persists the latest times in which the ensemble was not observed. */
export class UnobservedLog {
  /** Spans of earlier runs, oldest first. The fold does not get them, because this run can prove nothing about them. */
  readonly earlier: readonly UnobservedSpan[];
  readonly #file: JsonFile<typeof schema> | null;
  #spans: readonly UnobservedSpan[] = [];

  private constructor(file: JsonFile<typeof schema> | null, earlier: readonly UnobservedSpan[]) {
    this.#file = file;
    this.earlier = earlier;
  }

  /** @param directory folder of the file; null to store nothing */
  static async open(directory: string | null): Promise<UnobservedLog> {
    const file =
      directory === null ? null : new JsonFile(join(directory, 'unobserved.json'), { version: 1, schema });
    const stored = await file?.read().catch(nullIf(StoredFileError));
    return new UnobservedLog(file, stored?.spans ?? []);
  }

  /** Call after each event with the current view. A span is stored when it ends, and again when it is corrected. */
  update({ unobserved = this.#spans }: Pick<EnsembleView, 'unobserved'>): void {
    const last = unobserved.at(-1);
    const hasChanged = last !== undefined && last.untilMs !== null && !this.#spans.includes(last);
    this.#spans = unobserved;
    if (hasChanged) void this.#file?.save({ spans: [...this.earlier, ...unobserved].slice(-SPANS_KEPT) });
  }

  /** Stores a span that still lasts as if it ended at `nowMs`. */
  async close(nowMs: number): Promise<void> {
    this.update({
      unobserved: this.#spans.map((span) => (span.untilMs === null ? { ...span, untilMs: nowMs } : span)),
    });
    await this.#file?.settled();
  }
}
