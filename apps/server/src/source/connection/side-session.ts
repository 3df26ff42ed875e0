import type { ZooKeeper } from '@vivarium/client';
import { SerialQueue } from '../../base/serial-queue.ts';
import { clientTree } from '../../tree/client-tree.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { Writer } from '../source.ts';

const IDLE_MS = 3_000;
const CONNECT_MS = 5_000;
/** Enough for a list of 2 MB at 10 kB/s, ms. */
const READ_MS = 200_000;

/** Reads large replies one at a time over a temporary second session, so that an edit does not wait behind them. */
export class SideSession {
  readonly tree: TreeReader = {
    stat: (path) => this.#read((tree) => tree.stat(path)),
    data: (path) => this.#read((tree) => tree.data(path)),
    children: (path) => this.#read((tree) => tree.children(path)),
    acl: (path) => this.#read((tree) => tree.acl(path)),
  };
  readonly #writer: Pick<Writer, 'client' | 'clients'>;
  readonly #queue = new SerialQueue();
  #session: ZooKeeper | null = null;
  #idle: NodeJS.Timeout | undefined;
  /** The state of the first session when a second one was refused, for example by `maxClientCnxns`. */
  #refusedAt: ZooKeeper['state'] | null = null;
  #isClosed = false;

  constructor(writer: Pick<Writer, 'client' | 'clients'>) {
    this.#writer = writer;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#drop();
  }

  #read<T>(read: (tree: TreeReader) => Promise<T>): Promise<T> {
    return this.#queue.run(async () => {
      const session = await this.#synced(this.#writer.client());
      try {
        return await read(clientTree(() => session));
      } finally {
        this.#idle = setTimeout(() => void this.#drop(), IDLE_MS).unref();
      }
    });
  }

  /** Returns the second session once it has every change that `first` has seen, or `first` if that fails. */
  async #synced(first: ZooKeeper): Promise<ZooKeeper> {
    clearTimeout(this.#idle);
    if (this.#isClosed || first.state === this.#refusedAt) return first;
    const isNew = this.#session === null;
    this.#session ??= this.#writer.clients.open({ requestDeadlineMs: READ_MS });
    const session = this.#session;
    try {
      if (isNew) await session.connect({ deadlineMs: CONNECT_MS });
      await session.sync('/', { deadlineMs: CONNECT_MS });
      return session;
    } catch {
      if (isNew) this.#refusedAt = first.state;
      await this.#drop();
      return first;
    }
  }

  async #drop(): Promise<void> {
    const session = this.#session;
    this.#session = null;
    await session?.close({ deadlineMs: CONNECT_MS });
  }
}
