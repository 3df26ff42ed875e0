import { createCipheriv, randomBytes, randomInt } from 'node:crypto';
import { appendFileSync, closeSync, openSync, readSync, rmSync } from 'node:fs';
import { DataTree } from '@vivarium/engine';

const HELD_BYTES_MAX = 32 * 1024 * 1024;
/** A smaller value is not worth its own read and write. */
const SPOOLED_FROM_BYTES = 4_096;

/**
 * A tree that is only loaded and then written as a snapshot. Beyond `heldBytesMax`, its large values wait in a file,
 * encrypted with a key that exists only in memory. Except in quotas, they count as null until they are written.
 */
export class SpooledTree extends DataTree {
  readonly #path: string;
  readonly #key = randomBytes(32);
  readonly #spooled = new Map<number, { readonly at: number; readonly length: number }>();
  #roomBytes: number;
  #file: number | null = null;
  #fileBytes = 0;
  #isCounting = false;

  constructor(path: string, heldBytesMax = HELD_BYTES_MAX) {
    super(randomInt(2 ** 31));
    this.#path = path;
    this.#roomBytes = heldBytesMax;
  }

  override loadNode(
    ...[path, end, data, ...rest]: Parameters<DataTree['loadNode']>
  ): ReturnType<DataTree['loadNode']> {
    this.#roomBytes -= data?.length ?? 0;
    if (data === null || data.length < SPOOLED_FROM_BYTES || this.#roomBytes >= 0)
      return super.loadNode(path, end, data, ...rest);
    const node = super.loadNode(path, end, null, ...rest);
    this.#file ??= openSync(this.#path, 'ax+', 0o600);
    appendFileSync(this.#file, this.#crypt(data, this.#fileBytes));
    this.#spooled.set(node, { at: this.#fileBytes, length: data.length });
    this.#fileBytes += data.length;
    return node;
  }

  override finishLoad(): void {
    this.#isCounting = true;
    super.finishLoad();
    this.#isCounting = false;
  }

  override dataLength(node: Parameters<DataTree['dataLength']>[0]): number {
    return (this.#isCounting ? this.#spooled.get(node)?.length : undefined) ?? super.dataLength(node);
  }

  override writeSnapshotNode(...[node, ...rest]: Parameters<DataTree['writeSnapshotNode']>): void {
    const place = this.#spooled.get(node);
    if (place !== undefined) this.putData(node, this.#read(place.at, place.length));
    super.writeSnapshotNode(node, ...rest);
    if (place !== undefined) this.putData(node, null);
  }

  /** Deletes the file. It may be called more than once. */
  close(): void {
    if (this.#file === null) return;
    closeSync(this.#file);
    this.#file = null;
    rmSync(this.#path, { force: true });
  }

  #read(at: number, length: number): Buffer {
    const bytes = Buffer.allocUnsafe(length);
    if (this.#file === null || readSync(this.#file, bytes, 0, length, at) < length)
      throw new Error(`${this.#path} has lost a value`);
    return this.#crypt(bytes, at);
  }

  /** Encrypts or decrypts. Each value has its own range of counters, because its offset is their upper half. */
  #crypt(bytes: Uint8Array, at: number): Buffer {
    const counter = Buffer.alloc(16);
    counter.writeBigUInt64BE(BigInt(at));
    return createCipheriv('aes-256-ctr', this.#key, counter).update(bytes);
  }
}
