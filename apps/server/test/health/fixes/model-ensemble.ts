import type { Write, Writes } from './model-tree.ts';

/** A write that needs more than the default `jute.maxbuffer`. */
export const LARGE: Write = { op: 'create', path: '/large', zxid: 1 };
export const LARGE_BYTES = 3_000_000;
export const DEFAULT_BUFFER = 0xfffff;

const TOO_LONG = `java.io.IOException: Unreasonable length = ${LARGE_BYTES}`;

/** A ZooKeeper server as its memory, its disk and its settings. */
export class ModelServer {
  readonly id: number;
  readonly address: string;
  /** Null while it is stopped. */
  memory: Writes | null = null;
  /** Null if there is no transaction log. */
  disk: Writes | null = null;
  epoch = 0;
  /** The line with which a start on these files fails. */
  damage: string | null = null;
  /** Set if its open files were deleted, so that no write reaches the disk. */
  isUnlinked = false;
  isDiskFull = false;
  isReachable = true;
  /** Set if its server list has only itself, so that it calls itself the leader while it is alone. */
  hasOwnList = false;
  /** The settings for the next start, and those of the running process. */
  settings = {
    maxBuffer: 16 * 2 ** 20,
    isAlone: false,
    maxClientCnxns: '60',
    dataDir: '/data',
    trustsLogs: false,
  };
  active = { ...this.settings };
  /** The leader or standalone server with which it serves. */
  head: ModelServer | null = null;
  lastError = '';

  constructor(id: number) {
    this.id = id;
    this.address = `10.0.0.${id}:2181`;
  }

  /** Whether it has accepted a later epoch than the others have. */
  get isAhead(): boolean {
    return this.damage?.includes('accepted epoch') === true;
  }

  start(): void {
    if (this.memory !== null) return;
    this.active = { ...this.settings };
    if (this.active.trustsLogs && this.damage?.includes('No snapshot')) this.damage = null;
    this.lastError = this.damage ?? (this.isDiskFull ? 'No space left on device' : '');
    if (this.lastError === '' && this.reads(this.disk)) this.memory = new Set(this.disk);
  }

  stop(): void {
    if (this.disk === null) this.epoch = 0;
    [this.memory, this.head, this.isUnlinked] = [null, null, false];
  }

  empty(): void {
    [this.disk, this.damage, this.epoch] = [null, null, 0];
  }

  /** Whether it can read these writes. If not, it logs why. */
  reads(writes: Writes | null): boolean {
    const fits = !writes?.has(LARGE) || this.active.maxBuffer > LARGE_BYTES;
    this.lastError = fits ? '' : TOO_LONG;
    return fits;
  }

  apply(write: Write): void {
    this.memory?.add(write);
    if (!this.isUnlinked) this.disk = (this.disk ?? new Set(this.memory)).add(write);
  }

  hold(writes: Iterable<Write>): void {
    this.memory = new Set(writes);
    if (!this.isUnlinked) this.disk = new Set(writes);
  }
}

/** Servers that elect the one with the highest epoch and most writes. A member that joins drops what its leader lacks. */
export class ModelEnsemble {
  readonly servers: readonly ModelServer[];
  readonly acknowledged: Writes = new Set();
  hasClients = true;
  #zxid = LARGE.zxid;

  constructor(size: number) {
    this.servers = Array.from({ length: size }, (_, at) => new ModelServer(at + 1));
    for (const server of this.servers) {
      server.settings.isAlone = size === 1;
      server.start();
    }
    this.settle();
    for (const head of this.heads) this.write(head, LARGE);
    this.settle();
  }

  get heads(): ModelServer[] {
    return this.servers.filter((each) => each.head === each);
  }

  get serving(): ModelServer[] {
    return this.servers.filter(({ head }) => head !== null);
  }

  /** The writes in any memory or data folder. Backups and folders that were moved aside do not count. */
  get existing(): Writes {
    return new Set(this.servers.flatMap(({ memory, disk }) => [...(memory ?? []), ...(disk ?? [])]));
  }

  get state(): string {
    const flat = (key: string, value: unknown) =>
      key === 'head'
        ? (value as ModelServer | null)?.id
        : value instanceof Set
          ? [...value].map(({ zxid }) => zxid).join()
          : value;
    return JSON.stringify(this.servers, flat);
  }

  next(op: Write['op'], path: string): Write {
    return { op, path, zxid: ++this.#zxid };
  }

  write(head: ModelServer, write: Write): void {
    for (const each of this.servers) if (each.head === head) each.apply(write);
    this.acknowledged.add(write);
  }

  /** Lets the members elect and join, and the clients write to each tree that is in use. */
  settle(): void {
    const running = this.servers.filter(({ memory }) => memory !== null);
    for (const each of running) if (each.active.isAlone) each.head = each;
    this.#elect(running.filter(({ active }) => !active.isAlone));
    for (const head of this.heads) if (this.hasClients && head.memory?.size) this.#work(head);
  }

  /** Adds an order, changes a value, and replaces the job in a queue. */
  #work(head: ModelServer): void {
    const job = [...(head.memory ?? [])].findLast(({ path }) => path.startsWith('/jobs/'));
    this.write(head, this.next('create', `/orders/${this.#zxid}`));
    if (head.memory?.has(LARGE)) this.write(head, this.next('set', LARGE.path));
    if (job?.op === 'create') this.write(head, this.next('delete', job.path));
    this.write(head, this.next('create', `/jobs/${this.#zxid}`));
  }

  #elect(peers: readonly ModelServer[]): void {
    const sizeOf = ({ memory }: ModelServer): number => memory?.size ?? 0;
    const [best] = peers.toSorted((a, b) => b.epoch - a.epoch || sizeOf(b) - sizeOf(a) || b.id - a.id);
    const leader = peers.find((each) => each.head === each) ?? best;
    if (leader === undefined) return;
    const quorum = peers.filter((each) => each.reads(leader.memory));
    if (quorum.length <= this.servers.length / 2) {
      for (const each of peers) each.head = null;
      return;
    }
    if (leader.head !== leader) leader.epoch += 1;
    for (const each of quorum.filter(({ head }) => head !== leader)) {
      each.hold(leader.memory ?? []);
      [each.head, each.epoch] = [leader, leader.epoch];
    }
  }
}
