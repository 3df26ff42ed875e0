import type { SimPrng } from '../prng/prng.ts';
import { SimFile } from './sim-file.ts';

/** A simulated directory. File creations, renames and deletions become durable, in order, when `sync` is called. */
export class SimDirectory {
  private readonly files = new Map<string, SimFile>();
  private durable: ReadonlyMap<string, SimFile> = new Map();
  private changes: ((files: Map<string, SimFile>) => void)[] = [];
  /** Files that autopurge deleted. The checkers still need them. */
  readonly purged = new Map<string, SimFile>();

  names(): string[] {
    return [...this.files.keys()].sort();
  }

  find(name: string): SimFile | undefined {
    return this.files.get(name);
  }

  file(name: string): SimFile {
    const file = this.files.get(name);
    if (file === undefined) throw new Error(`no file ${name}`);
    return file;
  }

  create(name: string): SimFile {
    const file = new SimFile();
    this.change((files) => void files.set(name, file));
    return file;
  }

  rename(from: string, to: string): void {
    const file = this.file(from);
    this.change((files) => {
      files.delete(from);
      files.set(to, file);
    });
  }

  remove(name: string): void {
    this.change((files) => void files.delete(name));
  }

  purge(name: string): void {
    this.purged.set(name, this.file(name));
    this.remove(name);
  }

  /** Replaces the disk by an empty one. */
  wipe(): void {
    for (const name of this.names()) this.remove(name);
    this.sync();
  }

  sync(): void {
    if (this.changes.length === 0) return;
    this.changes = [];
    this.durable = new Map(this.files);
  }

  /** Total size of all files in bytes. */
  get sizeBytes(): number {
    let sum = 0;
    for (const file of this.files.values()) sum += file.length;
    return sum;
  }

  losePower(prng: SimPrng, sectorBytes: number): void {
    const retained = this.changes.slice(0, prng.between(0, this.changes.length));
    this.files.clear();
    for (const [name, file] of this.durable) this.files.set(name, file);
    for (const change of retained) change(this.files);
    this.changes = [];
    this.durable = new Map(this.files);
    for (const name of this.names()) this.file(name).losePower(prng, sectorBytes);
  }

  private change(change: (files: Map<string, SimFile>) => void): void {
    change(this.files);
    this.changes.push(change);
  }
}
