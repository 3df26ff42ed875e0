import {
  type Created,
  checkRequest,
  createRequestBytes,
  OPEN_ACL,
  setRequestBytes,
  type ZooKeeper,
  ZooKeeperError,
} from '@vivarium/client';
import type { AclBody, AclView, CreateBody, DeleteBody, Fault, SetBody, UndoOffer } from '@vivarium/contract';
import { ErrorCode, hex64, type Stat } from '@vivarium/jute';
import { nullIf, nullIfSystemError } from '@vivarium/platform';
import type { Author } from '../../base/author.ts';
import { apiError, type FaultError, StoredFileError, tooLarge } from '../../base/faults.ts';
import { UNKNOWN_COUNTER } from '../../storage/audit/audit-log.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { missingParents } from '../../tree/missing-parents.ts';
import { orNull } from '../../tree/tree-reader.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import { afterLostReply } from '../guard/lost-reply.ts';
import { NO_STAT, type Sources } from '../jobs/read-subtree.ts';
import { type CurrentNode, readCurrent } from '../plans/current-node.ts';
import { bytesOf, type ExpectedStat, mismatchCode } from '../plans/step.ts';
import { ancestorsToStore } from '../undo/emptied-ancestors.ts';
import {
  isUnheard,
  type NodeUndoStep,
  type Recreation,
  type UndoStep,
  type UnheardCreate,
  withFacts,
} from '../undo/undo-step.ts';
import type { UndoStore } from '../undo/undo-store.ts';
import { undoableWrite, undoId } from '../undo/undoable-write.ts';
import { isUnconfirmed } from '../undo/znode-state.ts';
import { createFacts, isInDoubt } from '../znodes/create-undo-step.ts';
import { checkSize, sizeWarnings } from '../znodes/write-limits.ts';
import type { JobWrite } from './job-writes.ts';
import {
  aclWrite,
  createWrite,
  dataWrite,
  deleteWrite,
  recreationOf,
  type WrittenStat,
} from './step-writes.ts';

/** Number of parents created in one batch. The limit keeps the last create of a batch from timing out. */
const PARENTS_AT_ONCE = 64;

export interface ZnodeWriterOptions {
  /** Returns the ZooKeeper client; throws CONNECTIONLOSS while disconnected. */
  readonly client: () => ZooKeeper;
  readonly reader: ZnodeReader;
  /** Reads the znode that is sent with a conflict, and so withholds masked values. */
  readonly shown: ZnodeReader;
  readonly writes: GuardedWrites;
  readonly undo: UndoStore;
}

/** Result of a write, and the offer to undo it. */
export interface UndoableResult<T> {
  readonly value: T;
  readonly undo?: UndoOffer;
  readonly warnings?: Fault[];
}

/**
 * Writes znodes on behalf of dashboard users. A write fails if the znode has changed since the user saw it. Each write
 * is described in `step-writes.ts`, like that of a job. `GuardedWrites` checks and audits it.
 */
export class ZnodeWriter {
  readonly #options: ZnodeWriterOptions;

  constructor(options: ZnodeWriterOptions) {
    this.#options = options;
  }

  async create(body: CreateBody, author: Author): Promise<UndoableResult<Created>> {
    const { path, kind, acl = OPEN_ACL, ttlMs = null } = body;
    const write = createWrite({ path, data: storedData(body), kind, ttlMs, acl });
    const warnings = await this.permitSize(path, write.requestBytes, bytesOf(storedData(body)), author);
    if (body.parents === true) await this.#makeParents(path, acl, author);
    const facts = await createFacts(this.#options.client(), body);
    const intent = { ...write.intent, path: facts.isGuessed ? path + UNKNOWN_COUNTER : path };
    const back = (lastZxid: number) => ({ ...(write.back(lastZxid) as UnheardCreate), ...facts });
    const done = await this.#send<WrittenStat>({ ...write, intent, back }, NO_STAT, author);
    const { path: made = path, ...stat } = done.value;
    return withWarnings({ ...done, value: { path: made, stat } }, warnings);
  }

  /** Sets a znode's data and returns the new stat. A BADVERSION or RECREATED error includes the current node. */
  async set(body: SetBody, author: Author): Promise<UndoableResult<Stat>> {
    const { path } = body;
    const after = storedData(body);
    const data = bytesOf(after);
    const warnings = await this.permitSize(path, setRequestBytes(path, data?.length ?? 0), data, author);
    const current = await this.#expect(body, { version: body.version });
    const write = dataWrite({ path, data: { after } }, current);
    return withWarnings(await this.#send(write, current.stat, author), warnings);
  }

  /** Returns the warnings about the size of a write. @throws TOO_LARGE, LIMIT_UNKNOWN */
  async permitSize(
    path: string,
    requestBytes: number,
    data: Uint8Array | null,
    author: Author,
  ): Promise<Fault[]> {
    const uncheckedMembers = await checkSize(this.#options.client(), requestBytes);
    this.#options.writes.confirm(path, { uncheckedMembers }, author);
    return sizeWarnings([], data?.length ?? 0);
  }

  /** Returns the warnings that a write would get, or its TOO_LARGE. */
  async forecastSize(op: 'create' | 'setData', path: string, valueBytes: number): Promise<Fault[]> {
    const requestBytes = (op === 'create' ? createRequestBytes : setRequestBytes)(path, valueBytes);
    const { fits, uncheckedMembers } = await checkRequest(this.#options.client(), requestBytes);
    return fits ? sizeWarnings(uncheckedMembers, valueBytes) : [tooLarge('DATA_BYTES').fault];
  }

  async delete(body: DeleteBody, author: Author): Promise<UndoableResult<Stat>> {
    const { path, version } = body;
    const current = await this.#expect(body, { version });
    const recreation = recreationOf(path, current);
    const parents = recreation === null ? [] : await this.#emptiedParents(path);
    const step = recreation && parents.length > 0 ? { ...recreation, parents } : recreation;
    // Unlike a job, this must not remove the znode of the chroot.
    const write = (client: ZooKeeper) => client.delete(path, { version }).then(() => current.stat);
    const described = { ...deleteWrite(path, current, false), write, back: () => step, undo: () => step };
    return this.#send(described, current.stat, author);
  }

  /** Sets a znode's ACL and returns the new stat. Fails with BADVERSION if the ACL changed since the user saw it. */
  async setAcl(body: AclBody, author: Author): Promise<UndoableResult<Stat>> {
    const { stat, acl } = await this.#expect(body, { aversion: body.aversion });
    return this.#send(aclWrite({ ...stat, path: body.path, before: acl.entries }, body.acl), stat, author);
  }

  /**
   * Undoes a write by applying its stored inverse. Returns an offer to undo this undo.
   * @throws NOT_UNDOABLE
   */
  async undo(step: NodeUndoStep, author: Author): Promise<UndoableResult<unknown>> {
    const apply = (): Promise<UndoableResult<unknown>> => this.#apply(step, author);
    return isUnconfirmed(step) ? afterLostReply(this.#options.client(), apply) : apply();
  }

  async #apply(step: NodeUndoStep, author: Author): Promise<UndoableResult<unknown>> {
    const { path } = step;
    if (step.op === 'create') {
      const { data, kind, acl, ttlMs } = step;
      const body = { path, ...sentData(data), kind, acl, ...(ttlMs === null ? {} : { ttlMs }) };
      return this.create(body, author);
    }
    if (step.op === 'setData') return this.set({ ...step, ...sentData(step.data) }, author);
    if (step.op === 'setACL') return this.setAcl({ ...step, aversion: step.version }, author);
    return this.delete({ path, version: step.version, czxid: await this.#czxidOf(step) }, author);
  }

  /**
   * Returns the czxid of the node that the undo must delete. If the reply to the create was lost, the czxid was not
   * stored. In that case, reads the node and checks by its data and stat that this create made it.
   * @throws NOT_UNDOABLE; BADVERSION if the ACL has changed since
   */
  async #czxidOf(step: Extract<NodeUndoStep, { op: 'delete' }>): Promise<string> {
    if (step.czxid !== null) {
      const current = step.aversion === undefined ? null : await this.#options.reader.stat(step.path);
      if (current?.czxid === step.czxid && current.aversion !== step.aversion)
        throw await this.#conflict('BADVERSION', step.path);
      return step.czxid;
    }
    const client = this.#options.client();
    const { data, stat } = await client.getData(step.path);
    if (!isUnheard(step, data, stat) || (await isInDoubt(client, step))) throw apiError('NOT_UNDOABLE');
    if (stat.aversion > (step.aversion ?? stat.aversion)) throw await this.#conflict('BADVERSION', step.path);
    return hex64(stat.czxid);
  }

  /** Creates the missing parents in batches, because a path may have thousands. */
  async #makeParents(path: string, acl: readonly AclView[], author: Author): Promise<void> {
    const client = this.#options.client();
    const missing = await missingParents(path, async (each) => (await client.exists(each)) === null);
    for (let from = 0; from < missing.length; from += PARENTS_AT_ONCE) {
      const planned = missing.slice(from, from + PARENTS_AT_ONCE).map((parent) => {
        const { intent, write } = createWrite({
          path: parent,
          data: '',
          kind: 'persistent',
          ttlMs: null,
          acl,
        });
        return { intent, write: () => write(client) };
      });
      for (const written of await this.#options.writes.batch(planned, author)) {
        if (written.ok) continue;
        const { error } = written;
        // Ignore NODEEXISTS: another client has created this parent in the meantime.
        if (!(error instanceof ZooKeeperError) || error.codeName !== 'NODEEXISTS') throw error;
      }
    }
  }

  /**
   * Reads the node and checks that it is the one that the author saw. ZooKeeper compares only versions, which start at
   * 0 again when a node is recreated, so the czxid is compared here. One race remains undetected: the node is recreated
   * with the same version between this check and the write.
   */
  async #expect(
    { path, czxid }: { path: string; czxid: string },
    expects: ExpectedStat,
  ): Promise<CurrentNode> {
    const sources = this.#sources();
    const current = await readCurrent(sources, path);
    // Throws BADARGUMENTS for an invalid path, which `readCurrent` takes for a missing znode.
    if (current === null) await sources.tree.stat(path);
    if (current === null || current === 'NOAUTH' || current.value.is !== 'known')
      throw new ZooKeeperError(current === null ? ErrorCode.noNode : ErrorCode.noAuth);
    if (hex64(current.stat.czxid) !== czxid) throw await this.#conflict('RECREATED', path);
    if (mismatchCode(expects, current.stat) !== null) throw await this.#conflict('BADVERSION', path);
    return current;
  }

  /** Returns the steps that bring back the ancestors which the servers may remove after a delete. */
  async #emptiedParents(deleted: string): Promise<Recreation[]> {
    const sources = this.#sources();
    const paths = await ancestorsToStore(new Set([deleted]), async (path) => {
      const stat = orNull(await sources.tree.stat(path));
      return stat && { stat, made: await sources.kindOf(path, stat) };
    });
    const steps = paths.map(async (path) => {
      const node = await readCurrent(sources, path);
      return node === null || node === 'NOAUTH' ? [] : (recreationOf(path, node) ?? []);
    });
    return (await Promise.all(steps)).flat();
  }

  #sources(): Pick<Sources, 'tree' | 'kindOf'> {
    return { tree: clientTree(this.#options.client), kindOf: this.#options.reader.kindOf };
  }

  /** @param before stands in for the result until that is known */
  async #send<T extends WrittenStat>(
    write: JobWrite<T>,
    before: T,
    author: Author,
  ): Promise<UndoableResult<T>> {
    const { writes, undo } = this.#options;
    const client = this.#options.client();
    const { intent } = write;
    const madePath = ({ path }: T) => (path === intent.path ? undefined : path);
    // The history shows what a single write has sent even if its reply is lost.
    const unconfirmed = write.back(client.lastZxid);
    const back = unconfirmed && withFacts(unplanned(unconfirmed), write.undo(before)?.write ?? {});
    const planned = { intent, madePath, write: () => write.write(client) };
    const { value, seq } = await undoableWrite(writes, undo, planned, back, author).catch(async (error) => {
      const isConflict = error instanceof ZooKeeperError && error.codeName === 'BADVERSION';
      throw isConflict ? await this.#conflict('BADVERSION', intent.path) : error;
    });
    const step = write.undo(value);
    if (step === null) return { value };
    const id = undoId(seq);
    // The expected name belongs to another client's znode, so its step must not outlast a failure to store the right one.
    if (step.path !== back?.path) await undo.forget(id).catch(nullIfSystemError);
    // The write has succeeded. If this fails, the inverse that was stored before the write still undoes it.
    await undo
      .keep(id, [withFacts(unplanned(step), undo.stamp(author))])
      .catch(nullIf(StoredFileError))
      .catch(nullIfSystemError);
    return undo.has(id) ? { value, undo: undo.offer(id, 1) } : { value };
  }

  async #conflict(code: 'BADVERSION' | 'RECREATED', path: string): Promise<FaultError> {
    return apiError(code, { current: await this.#options.shown.read(path) });
  }
}

function withWarnings<T>(done: UndoableResult<T>, warnings: Fault[]): UndoableResult<T> {
  return warnings.length === 0 ? done : { ...done, warnings };
}

/** Data as the API has it: no data (null) is an empty `data` with `isNull`. */
type ApiData = Pick<SetBody, 'data' | 'isNull'>;

/** Converts data to the form of an undo record: base64, or null for no data. */
function storedData({ data, isNull }: ApiData): string | null {
  return isNull === true && data === '' ? null : data;
}

function sentData(stored: string | null): ApiData {
  return { data: stored ?? '', isNull: stored === null };
}

/** Drops the fields that only the plan of a job's undo reads. */
function unplanned(step: UndoStep & { sentBytes?: number; isWider?: boolean }): UndoStep {
  const { sentBytes: _bytes, isWider: _wider, ...rest } = step;
  return rest;
}
