import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { appendRecord, DataTree, Replay } from '@vivarium/engine';
import { snapshotChunks } from '@vivarium/host';
import {
  ByteWriter,
  createSessionTxn,
  createTxn,
  deleteTxn,
  fileHeader,
  LOG_MAGIC,
  makeZxid,
  OpCode,
  type SessionId,
  txnHeader,
  type Zxid,
} from '@vivarium/jute';
import type { CaptureSource } from '../../src/backups/make/capture.ts';
import type { TappedSource } from '../../src/backups/make/tap-source.ts';

const OPEN = [{ perms: 31, scheme: 'world', id: 'anyone' }];
const ITEMS = 40;

/** Returns the paths of a tree as one text, which identifies a state of the model. */
export function contentOf(tree: DataTree): string {
  const paths = [...tree.subtree(tree.find('/'))].map((node) => tree.path(node));
  return paths
    .filter((path) => path.startsWith('/app'))
    .sort()
    .join();
}

/** The tree and the log of an ensemble whose one application keeps a queue. It remembers every state that it had. */
export class ModelEnsemble {
  /** Every state that it had, with the time from which it had it. */
  readonly states = [{ timeMs: 0, zxid: 0, content: '' }];
  /** Folder of the tap's history. */
  readonly history: string;
  /** Counts the losses of the tree. */
  generation = -1;
  #tree = new DataTree();
  #replay = new Replay(this.#tree, new Map(), null);
  #next = 0;
  #lastMs = 0;
  #log: Uint8Array[] = [];

  constructor(history: string) {
    this.history = history;
    this.lose(0);
  }

  lose(nowMs: number): void {
    this.generation += 1;
    this.#tree = new DataTree();
    this.#replay = new Replay(this.#tree, new Map(), makeZxid(1, 0));
    this.#next = 0;
    rmSync(this.history, { recursive: true, force: true });
    mkdirSync(join(this.history, 'version-2'), { recursive: true });
    this.connect(nowMs);
  }

  /** Opens a session, as each backup does. */
  connect(nowMs: number): void {
    this.#commit(nowMs, OpCode.createSession, (entry) => createSessionTxn.write(entry, { timeoutMs: 1 }));
    this.#writeLog();
  }

  contentAt(timeMs: number): string | undefined {
    return this.states.findLast((each) => each.timeMs <= timeMs)?.content;
  }

  /** Adds items to the queue, and removes the oldest. The first call on a tree starts the application. */
  work(nowMs: number, items: number): void {
    const root = `/app${this.generation}`;
    const create = (path: string): void =>
      this.#commit(nowMs, OpCode.create, (entry) =>
        createTxn.write(entry, { path, data: null, acl: OPEN, ephemeral: false, parentCVersion: -1 }),
      );
    if (this.#next === 0) create(root);
    for (const end = Math.max(ITEMS, this.#next + items); this.#next < end; this.#next++) {
      create(`${root}/${this.#next}`);
      const path = `${root}/${this.#next - ITEMS}`;
      if (this.#next >= ITEMS)
        this.#commit(nowMs, OpCode.delete, (entry) => deleteTxn.write(entry, { path }));
    }
    this.#writeLog();
  }

  source(name: 'tap' | 'walk'): CaptureSource {
    return {
      name,
      availability: () => ({ isUsable: true, note: null }),
      read: ({ wallMs }, write) => {
        const zxid = this.#replay.lastZxid;
        const chunks = snapshotChunks({ tree: this.#tree, sessions: new Map(), lastZxid: zxid });
        const lastTxnMs = name === 'tap' ? this.#lastMs : undefined;
        return write({ zxid, atMs: wallMs(), lastTxnMs, chunks, isExact: () => name === 'tap' });
      },
    };
  }

  /** Returns a tap that is never behind. */
  tap(): TappedSource {
    const current = () => {
      const reader = { zxid: this.#replay.lastZxid, reaches: async () => true };
      return { epoch: 1, reader, tree: this.#tree, replica: () => reader };
    };
    return {
      status: { dataSources: () => [{ name: 'observer-tap', state: 'on' }] },
      writer: { client: () => ({ sync: async () => {}, lastZxid: this.#replay.lastZxid }) },
      get transactions() {
        return current();
      },
    } as unknown as TappedSource;
  }

  #writeLog(): void {
    const first = this.#replay.lastZxid - this.#log.length + 1;
    const log = new ByteWriter();
    fileHeader.write(log, { magic: LOG_MAGIC, version: 2, dbId: 0 });
    for (const entry of this.#log.splice(0)) appendRecord(log, entry);
    writeFileSync(join(this.history, 'version-2', `log.${first.toString(16)}`), log.view());
  }

  #commit(nowMs: number, type: number, write: (entry: ByteWriter) => void): void {
    const entry = new ByteWriter();
    const zxid = (this.#replay.lastZxid + 1) as Zxid;
    this.#lastMs = Math.max(nowMs, this.#lastMs + 1);
    txnHeader.write(entry, { sessionId: 7n as SessionId, cxid: 1, zxid, timeMs: this.#lastMs, type });
    write(entry);
    this.#replay.accept(entry.view(), 'model', 0);
    this.#log.push(entry.view());
    this.states.push({ timeMs: this.#lastMs, zxid, content: contentOf(this.#tree) });
  }
}
