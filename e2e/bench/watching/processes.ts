import { ZooKeeper } from '@vivarium/client';
import { parentOf } from '@vivarium/jute';
import type { Znode } from '../../harness/large-applications.ts';

const CREATES_AT_ONCE = 500;

/** The sessions of a simulated application. */
export class Processes {
  readonly #address: string;
  readonly #clients = new Map<string, ZooKeeper>();
  readonly #created = new Set(['/']);

  constructor(address: string) {
    this.#address = address;
  }

  /** Returns the session of a process. The one without a name owns no znode. */
  client(name = ''): ZooKeeper {
    const client =
      this.#clients.get(name) ??
      new ZooKeeper(this.#address, { sessionTimeoutMs: 40_000, requestDeadlineMs: 120_000 });
    this.#clients.set(name, client);
    return client;
  }

  /** Creates the znodes that no earlier call has created, the persistent ones first. */
  async fill(nodes: Iterable<Znode>): Promise<void> {
    const byOwner = new Map<string, Znode[]>([['', []]]);
    const add = (node: Znode): void => {
      const [path, , owner = ''] = node;
      if (this.#created.has(path)) return;
      add([parentOf(path)]);
      this.#created.add(path);
      if (byOwner.get(owner)?.push(node) === undefined) byOwner.set(owner, [node]);
    };
    for (const node of nodes) add(node);
    for (const [owner, owned] of byOwner) {
      for (let from = 0; from < owned.length; from += CREATES_AT_ONCE) {
        const transaction = this.client(owner).multi();
        for (const [path, text = ''] of owned.slice(from, from + CREATES_AT_ONCE))
          transaction.create(path, text, owner === '' ? {} : { mode: 'ephemeral' });
        await transaction.commit();
      }
    }
  }

  async stop(names: readonly string[] = [...this.#clients.keys()]): Promise<void> {
    for (const name of names) {
      await this.#clients.get(name)?.close();
      this.#clients.delete(name);
    }
  }
}
