import { ErrorCode, parentOf } from '@vivarium/jute';
import { CALL } from '../option-names.ts';
import { readOptions, warnOfStray } from '../read-options.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { ensurePath } from './ensure-path.ts';
import { hasCode, type RecipeOptions, within } from './term.ts';

const LONG_BYTES = 8;

/** A 64-bit counter with the layout of Curator's DistributedAtomicLong: eight bytes, most significant first. */
export class Counter {
  readonly path: string;
  private readonly client: ZooKeeper;

  constructor(client: ZooKeeper, path: string, ...stray: []) {
    warnOfStray('new Counter(client, path)', stray);
    this.client = client;
    this.path = path;
  }

  /** Returns the value; 0 if the node does not exist. */
  async get(given: RecipeOptions = {}, ...stray: []): Promise<bigint> {
    const options = readOptions('get(options)', CALL, given, stray);
    return within(this.client, options, async (term) => {
      try {
        return longIn((await term.repeat((call) => this.client.getData(this.path, call))).data);
      } catch (error) {
        if (hasCode(error, ErrorCode.noNode)) return 0n;
        throw error;
      }
    });
  }

  /**
   * Adds `amount` and resolves to the new value; retries if another client changed the counter first. If the reply was
   * lost, it rejects with CONNECTIONLOSS instead of retrying, because the amount may already have been added.
   */
  add(amount: bigint | number, given: RecipeOptions = {}, ...stray: []): Promise<bigint> {
    const options = readOptions('add(amount, options)', CALL, given, stray);
    const { client, path } = this;
    return within(client, options, async (term) => {
      for (;;) {
        try {
          const { data, stat } = await term.repeat((call) => client.getData(path, call));
          const value = BigInt.asIntN(64, longIn(data) + BigInt(amount));
          await term.once((call) => client.setData(path, bytesOf(value), { ...call, version: stat.version }));
          return value;
        } catch (error) {
          if (hasCode(error, ErrorCode.badVersion)) continue;
          if (!hasCode(error, ErrorCode.noNode)) throw error;
        }
        await ensurePath(term, parentOf(path));
        try {
          await term.once((call) => client.create(path, bytesOf(BigInt(amount)), call));
          return BigInt(amount);
        } catch (error) {
          if (!hasCode(error, ErrorCode.nodeExists) && !hasCode(error, ErrorCode.noNode)) throw error;
        }
      }
    });
  }
}

function longIn(data: Uint8Array | null): bigint {
  if (data === null || data.length < LONG_BYTES) return 0n;
  return new DataView(data.buffer, data.byteOffset, data.byteLength).getBigInt64(0);
}

function bytesOf(value: bigint): Uint8Array {
  const bytes = new Uint8Array(LONG_BYTES);
  new DataView(bytes.buffer).setBigInt64(0, value);
  return bytes;
}
