import { nullIf, nullIfSystemError } from '@vivarium/platform';
import Type, { type Static } from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { JsonLines } from '../files/json-lines.ts';

const labelLine = Type.Object({ label: Type.String(), ensembles: Type.Array(Type.String()) });
type LabelLine = Static<typeof labelLine>;

export interface EnsembleLabel {
  /** Name of the ensemble. */
  readonly name: string;
  /** Its title and tag, or its connect string. */
  readonly label: string;
}

/** Remembers which ensembles had a label, because older audit records have only the label, which can change. */
export class KnownLabels {
  readonly #file: JsonLines<typeof labelLine>;
  readonly #ensembles: Map<string, readonly string[]>;

  private constructor(file: JsonLines<typeof labelLine>, lines: readonly LabelLine[]) {
    this.#file = file;
    this.#ensembles = new Map(lines.map(({ label, ensembles }) => [label, ensembles]));
  }

  /** @throws StartError if the file exists but cannot be read */
  static async open(path: string): Promise<KnownLabels> {
    const file = new JsonLines(path, { version: 1, schema: labelLine });
    return new KnownLabels(file, await file.read());
  }

  /** Returns the names of the ensembles that may have written a record with this label. */
  ensemblesOf(label: string): readonly string[] {
    return this.#ensembles.get(label) ?? [];
  }

  labelsOf(name: string): string[] {
    return [...this.#ensembles].flatMap(([label, names]) => (names.includes(name) ? [label] : []));
  }

  /**
   * Assigns each unknown label to all of the given ensembles that have it. A known label keeps its ensembles, so that
   * taking over the title of another ensemble does not take over its records.
   */
  async add(ensembles: readonly EnsembleLabel[]): Promise<void> {
    const added = new Map<string, string[]>();
    for (const { name, label } of ensembles)
      if (!this.#ensembles.has(label)) added.set(label, [...new Set([...(added.get(label) ?? []), name])]);
    if (added.size === 0) return;
    for (const [label, names] of added) this.#ensembles.set(label, names);
    // The file reports a failed write itself, and the next start adds the labels again.
    await this.#file
      .append([...added].map(([label, names]) => ({ label, ensembles: names })))
      .catch(nullIf(StoredFileError))
      .catch(nullIfSystemError);
  }
}
