import type { Acl } from '@vivarium/jute';
import type { NodeData } from '../multi.ts';
import { CALL } from '../option-names.ts';
import { readOptions } from '../read-options.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { Lease } from './lease.ts';
import { LinePosition, theOneAhead, type WaitingLine, type WaitsFor } from './line.ts';
import { type RecipeOptions, within } from './term.ts';

const LOCK = 'lock-';
const READ = '__READ__';
const WRITE = '__WRIT__';
const ACQUIRE = ['data', 'onWait', ...CALL] as const;

export interface AcquireOptions extends RecipeOptions {
  /** Data of the lock's node, for people who inspect it: for example a host name. */
  readonly data?: NodeData;
  /** Called with this client's node and the node ahead of it whenever `acquire` has to wait. */
  readonly onWait?: (mine: string, ahead: string) => void;
}

/**
 * A lock between processes, compatible with Curator's InterProcessMutex. Each contender creates a sequential ephemeral
 * node `_c_<uuid>-lock-` and watches the node ahead of it. The lock is not reentrant: a second `acquire` waits for the
 * first to be released.
 */
export class Lock {
  private readonly client: ZooKeeper;
  private readonly line: WaitingLine;
  private readonly waitsFor: WaitsFor;

  constructor(client: ZooKeeper, path: string, given: { readonly acl?: readonly Acl[] } = {}, ...stray: []) {
    const { acl } = readOptions('new Lock(client, path, options)', ['acl'], given, stray);
    this.client = client;
    this.line = lineOf(path, LOCK, [LOCK], acl);
    this.waitsFor = theOneAhead;
  }

  /**
   * Resolves when the lock is held. Rejects with SessionLostError, PlaceLostError, RecipeDeadlineError, the signal's
   * reason or a ZooKeeperError. After a rejection, the znode that this call created is deleted.
   */
  acquire(options: AcquireOptions = {}, ...stray: []): Promise<Lease> {
    return acquire(this.client, this.line, this.waitsFor, options, stray);
  }
}

/**
 * A lock for many readers or one writer, compatible with Curator's InterProcessReadWriteLock. Access is granted in
 * order of arrival, so later readers cannot starve a writer.
 */
export class ReadWriteLock {
  /**
   * The read lock. A reader waits only for the nearest writer ahead of it in the queue, so consecutive readers get the
   * lock together.
   */
  readonly read: { acquire(options?: AcquireOptions): Promise<Lease> };
  /** The write lock. A writer waits for the node directly ahead, whether that is a reader or a writer. */
  readonly write: { acquire(options?: AcquireOptions): Promise<Lease> };

  constructor(client: ZooKeeper, path: string, given: { readonly acl?: readonly Acl[] } = {}, ...stray: []) {
    const { acl } = readOptions('new ReadWriteLock(client, path, options)', ['acl'], given, stray);
    const both = [READ, WRITE];
    const reading = lineOf(path, READ, both, acl);
    const writing = lineOf(path, WRITE, both, acl);
    this.read = {
      acquire: (options = {}, ...stray) => acquire(client, reading, theWriterAhead, options, stray),
    };
    this.write = {
      acquire: (options = {}, ...stray) => acquire(client, writing, theOneAhead, options, stray),
    };
  }
}

const theWriterAhead: WaitsFor = (places, mine) =>
  places.slice(0, mine).findLast((name) => name.includes(WRITE)) ?? null;

function lineOf(
  path: string,
  prefix: string,
  prefixes: readonly string[],
  acl?: readonly Acl[],
): WaitingLine {
  return { path, prefix, prefixes, isProtected: true, ...(acl === undefined ? {} : { acl }) };
}

function acquire(
  client: ZooKeeper,
  line: WaitingLine,
  waitsFor: WaitsFor,
  given: AcquireOptions,
  stray: readonly unknown[],
): Promise<Lease> {
  const { data = null, onWait, ...options } = readOptions('acquire(options)', ACQUIRE, given, stray);
  return within(client, options, async (term) => {
    const place = await LinePosition.take(term, line, data);
    try {
      await place.turn(term, waitsFor, (ahead) => onWait?.(place.path, ahead));
      return new Lease(client, place);
    } catch (error) {
      // Do not await `leave`: while the client is disconnected, it would block until the reconnect.
      void place.leave().catch(() => undefined);
      throw error;
    }
  });
}
