import assert from 'node:assert/strict';
import { seeded } from '../../seeded.ts';
import type { Editing } from './editing.ts';

/** A state of a znode. Each write makes another object, even with an equal value; only an undo brings one back. */
interface State {
  readonly text: string | undefined;
}
const MISSING: State = { text: undefined };

interface Write {
  readonly path: string;
  readonly before: State;
  readonly after: State;
}

/** Seeded edits, deletes, imports, undos and writes of another client, compared with a model after each step. */
export class EditRun {
  readonly counts = { undone: 0, undoneInChain: 0, refused: 0, restored: 0 };
  readonly #editing: Editing;
  readonly #draw: (below: number) => number;
  readonly #root: string;
  readonly #paths: readonly string[];
  readonly #states = new Map<string, State>();
  /** Vivarium's write, and whether another client had written since its previous write. */
  readonly #log: (Write & { readonly id: string; readonly followsOther: boolean })[] = [];
  readonly #undoable: string[] = [];
  #values = 0;

  constructor(editing: Editing, seed: number) {
    this.#editing = editing;
    this.#draw = seeded(seed);
    this.#root = `/run-${seed}`;
    this.#paths = [`${this.#root}/a`, `${this.#root}/b`];
  }

  async run(steps: number): Promise<void> {
    await this.#editing.other.create(this.#root);
    for (let step = 0; step < steps; step += 1) {
      await this.#step(this.#paths[this.#draw(2)] as string);
      for (const path of this.#paths)
        assert.equal(await this.#editing.read(path), this.#stateOf(path).text, `${path} after step ${step}`);
    }
    for (const path of this.#paths) await this.#checkHistory(path);
  }

  async #step(path: string): Promise<void> {
    const kind = this.#draw(20);
    if (kind < 8)
      await this.#write(path, kind < 2 && this.#stateOf(path) !== MISSING ? MISSING : this.#fresh());
    else if (kind < 9) await this.#import();
    else if (kind < 12) await this.#writeAsOther(path);
    else await this.#undo(kind < 14 ? this.#draw(this.#undoable.length || 1) : -1);
  }

  async #write(path: string, after: State): Promise<void> {
    const id = await this.#editing.write(path, after.text);
    this.#note(id, path, after);
    this.#undoable.push(id);
  }

  async #import(): Promise<void> {
    const [a, b] = [this.#fresh(), this.#fresh()];
    const id = await this.#editing.import(this.#root, { a: a.text, b: b.text });
    this.#note(id, `${this.#root}/a`, a);
    this.#note(id, `${this.#root}/b`, b);
    this.#undoable.push(id);
  }

  async #writeAsOther(path: string): Promise<void> {
    const { other } = this.#editing;
    const { text } = this.#stateOf(path);
    // A write of the same value is a change too, which no undo may pass.
    const after = text !== undefined && this.#draw(2) === 0 ? { text } : this.#fresh();
    const how = text === undefined ? 'create' : ['set', 'set', 'recreate', 'delete'][this.#draw(4)];
    if (how === 'set') await other.setData(path, after.text);
    if (how === 'delete' || how === 'recreate') await other.delete(path);
    if (how === 'create' || how === 'recreate') await other.create(path, after.text);
    this.#states.set(path, how === 'delete' ? MISSING : after);
  }

  async #undo(at: number): Promise<void> {
    const [id] = this.#undoable.splice(at, 1);
    if (id === undefined) return;
    const writes = this.#log.filter((each) => each.id === id);
    const possible = writes.filter(({ path, after }) => this.#stateOf(path) === after);
    // A job that cannot bring one znode back deletes no other, because that may be the only copy.
    if (
      possible.length < writes.length &&
      writes.some(({ after }) => after === MISSING) &&
      possible.length > 0
    )
      return;
    const undo = await this.#editing.undo(id);
    assert.equal(undo !== undefined, possible.length > 0, `the undo of ${id} in ${this.#root}`);
    this.counts.refused += writes.length - possible.length;
    if (undo === undefined) return;
    for (const { path, before } of possible) {
      this.counts[this.#lastAt(path)?.id === id ? 'undone' : 'undoneInChain'] += 1;
      this.#note(undo, path, before);
    }
    if (this.#draw(4) === 0) this.#undoable.push(undo);
  }

  async #checkHistory(path: string): Promise<void> {
    const { changes, othersSince } = await this.#editing.history(path);
    const writes = this.#log.filter((each) => each.path === path);
    assert.deepEqual(
      changes.map(({ id, othersBefore }) => [id, othersBefore !== null]),
      writes.map(({ id, followsOther }) => [id, followsOther]),
    );
    assert.equal(othersSince !== null, this.#showsOther(path));
    for (const { id, before, after } of writes) {
      const { data } = await this.#editing.values(id, path);
      const [old, written] = [data?.before, data?.after].map((each) => (each ? atob(each) : undefined));
      assert.deepEqual([old, written], [before.text, after.text], `${id} at ${path}`);
      if (old === undefined) continue;
      await this.#editing.write(path, old);
      assert.equal(await this.#editing.read(path), before.text);
      this.counts.restored += 1;
    }
  }

  #note(id: string, path: string, after: State): void {
    this.#log.push({ id, path, before: this.#stateOf(path), after, followsOther: this.#showsOther(path) });
    this.#states.set(path, after);
  }

  /** A znode that came and went leaves no trace, and nothing is known before the first change. */
  #showsOther(path: string): boolean {
    const last = this.#lastAt(path);
    return last !== undefined && last.after !== this.#stateOf(path);
  }

  #lastAt(path: string): (Write & { readonly id: string }) | undefined {
    return this.#log.findLast((each) => each.path === path);
  }

  #stateOf(path: string): State {
    return this.#states.get(path) ?? MISSING;
  }

  #fresh(): { readonly text: string } {
    this.#values += 1;
    return { text: `value-${this.#values}` };
  }
}
