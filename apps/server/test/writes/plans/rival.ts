import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { JobView } from '@vivarium/contract';
import type { Asker } from '../../asker.ts';
import { entriesOf, OPEN, type Tree, type Znode } from './trees.ts';

export const RIVAL_OPS = ['set', 'create', 'child', 'delete', 'acl', 'replace'] as const;
export type RivalOp = (typeof RIVAL_OPS)[number];

/** A second client, which remembers what must remain of its writes. */
export class Rival {
  /** The data and ACLs that it has written last. */
  readonly wrote = new Map<string, Partial<Znode>>();
  /** The znodes that it has deleted and not created again. */
  readonly deleted = new Set<string>();
  /** The number of its writes that have succeeded. */
  writes = 0;
  readonly #zk: ZooKeeper;
  #count = 0;

  constructor(zk: ZooKeeper) {
    this.#zk = zk;
  }

  get touched(): string[] {
    return [...this.wrote.keys(), ...this.deleted];
  }

  /** Returns the writes that a tree lacks. */
  lostIn(tree: Tree): string[] {
    return [...this.wrote].flatMap(([path, written]) =>
      Object.entries(written).flatMap(([aspect, value]) =>
        tree[path]?.[aspect as keyof Znode] === value ? [] : `${aspect} of ${path}`,
      ),
    );
  }

  /** Whether an undo has failed at a znode that the rival has touched. The undo of an edit then changes nothing. */
  async hasStoppedUndo(job: JobView | null | undefined, asker: Asker): Promise<boolean> {
    if (job?.kind !== 'undo' || job.state !== 'failed') return false;
    return (await asker.items(job.id)).some(({ path }) => this.touched.includes(path));
  }

  /**
   * Tries a write. A write that the server refuses is none.
   *
   * @param isLate set between a job's last read of a znode and its write. ZooKeeper compares only one version there,
   * so no client can notice a new ACL before a delete, or a znode that was replaced.
   */
  async write(op: RivalOp, path: string, isLate: boolean): Promise<void> {
    this.#count += 1;
    const data = `rival ${this.#count}`;
    try {
      if (op === 'child') await this.#create(`${path}/rival${this.#count}`, data);
      else if (op === 'create' && !(isLate && this.deleted.has(path))) await this.#create(path, data);
      else if (op === 'delete') await this.#delete(path);
      else if (op === 'replace' && !isLate) await this.#delete(path).then(() => this.#create(path, data));
      else if (op === 'acl' && !isLate) {
        const acl = `${OPEN},ip:10.0.0.${this.#count}:r`;
        await this.#zk.setACL(path, entriesOf(acl));
        this.wrote.set(path, { ...this.wrote.get(path), acl });
      } else {
        await this.#zk.setData(path, data);
        this.wrote.set(path, { ...this.wrote.get(path), data });
      }
      this.writes += 1;
    } catch (error) {
      if (!(error instanceof ZooKeeperError && ['NONODE', 'NODEEXISTS', 'NOTEMPTY'].includes(error.codeName)))
        throw error;
    }
  }

  async #create(path: string, data: string): Promise<void> {
    await this.#zk.create(path, data);
    this.wrote.set(path, { data, acl: OPEN });
    this.deleted.delete(path);
  }

  async #delete(path: string): Promise<void> {
    await this.#zk.delete(path);
    this.wrote.delete(path);
    this.deleted.add(path);
  }
}
