import type { ByteWriter } from '@vivarium/jute';
import type { NodeId } from './node-id.ts';

/** Minimum number of children for caching a list. Encoding a shorter list from the nodes is just as fast. */
const CHILDREN_MIN = 8;
const BYTES_MAX = 8 * 1024 * 1024;
const LISTS_MAX = 10_000;

/**
 * Caches encoded child lists, so that a reply takes a single memory copy. A list is cached on its second read after a
 * change, because most lists that change often are never read twice.
 */
export class ChildLists {
  /** Encoded child list by parent node; null if the list was read only once and is not cached yet. */
  private readonly lists = new Map<NodeId, Uint8Array | null>();
  private bytes = 0;

  /** Appends the cached child list of a node; returns false on a cache miss. */
  write(node: NodeId, writer: ByteWriter): boolean {
    const list = this.lists.get(node);
    if (list === undefined || list === null) return false;
    writer.reserve(list.length);
    writer.bytes.set(list, writer.length);
    writer.length += list.length;
    return true;
  }

  /**
   * Records a read of a child list, and caches the list if this is its second read. The encoded list is in `writer`,
   * from offset `start` to the end.
   */
  noteRead(node: NodeId, count: number, writer: ByteWriter, start: number): void {
    const length = writer.length - start;
    if (count < CHILDREN_MIN || length > BYTES_MAX) return;
    if (this.lists.size >= LISTS_MAX || this.bytes + length > BYTES_MAX) this.clear();
    if (!this.lists.has(node)) {
      this.lists.set(node, null);
      return;
    }
    this.lists.set(node, writer.bytes.slice(start, writer.length));
    this.bytes += length;
  }

  /** Invalidates a node's cached list. Call on every change of its children; before or after makes no difference. */
  changed(node: NodeId): void {
    if (this.lists.size === 0) return;
    this.bytes -= this.lists.get(node)?.length ?? 0;
    this.lists.delete(node);
  }

  clear(): void {
    this.lists.clear();
    this.bytes = 0;
  }
}
