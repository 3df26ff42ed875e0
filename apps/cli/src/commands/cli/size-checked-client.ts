import {
  checkRequest,
  createRequestBytes,
  setRequestBytes,
  ZooKeeper,
  ZooKeeperError,
  type ZooKeeperOptions,
} from '@vivarium/client';
import { discoveringChoice } from '@vivarium/server';
import { ShellError } from '@vivarium/shell';

const MARSHALLING_ERROR = -5;
const DEFAULT_MAX_BUFFER = 1_048_575;
/** Bytes that the reply to a read adds to the value. */
const REPLY_BYTES = 88;

/**
 * Refuses a value that is too large for the servers, which would only close the connection. It also refuses a large
 * value for which a member could not be checked, because a member with a lower limit could not rejoin the ensemble.
 */
export class SizeCheckedClient extends ZooKeeper {
  readonly #allowsUnchecked: boolean;

  constructor(connectString: string, options: ZooKeeperOptions, allowsUnchecked: boolean) {
    super(connectString, { ...options, serverChoice: discoveringChoice({ connectString, options }) });
    this.#allowsUnchecked = allowsUnchecked;
  }

  override async create(...call: Parameters<ZooKeeper['create']>): ReturnType<ZooKeeper['create']> {
    const [path, data, options] = call;
    const { acl, ttlMs } = typeof options === 'object' ? options : {};
    const valueBytes = Buffer.byteLength(data ?? '');
    await this.#check(path, createRequestBytes(path, valueBytes, acl, ttlMs), valueBytes);
    return super.create(...call);
  }

  override async setData(...call: Parameters<ZooKeeper['setData']>): ReturnType<ZooKeeper['setData']> {
    const [path, data] = call;
    const valueBytes = Buffer.byteLength(data ?? '');
    await this.#check(path, setRequestBytes(path, valueBytes), valueBytes);
    return super.setData(...call);
  }

  async #check(path: string, bytes: number, valueBytes: number): Promise<void> {
    const { fits, uncheckedMembers, refusedBy } = await checkRequest(this, bytes);
    if (fits) {
      if (uncheckedMembers.length > 0 && !this.#allowsUnchecked)
        throw new ShellError(
          `Nothing was written: could not check jute.maxbuffer on ${uncheckedMembers.join(', ')}. A member whose limit is below ${bytes} bytes may stop serving. Check that every member is running and reachable, or use --allow-unchecked.`,
          { code: 'LIMIT_UNKNOWN' },
        );
      // Whoever writes more than the default has raised the limit on purpose.
      if (bytes <= DEFAULT_MAX_BUFFER && valueBytes + REPLY_BYTES > DEFAULT_MAX_BUFFER)
        process.stderr.write(
          `Warning: Java clients need a jute.maxbuffer of at least ${valueBytes + REPLY_BYTES} to read this value.\n`,
        );
      return;
    }
    const limit =
      refusedBy === undefined ? 'jute.maxbuffer or the 32 MiB limit' : `jute.maxbuffer on ${refusedBy}`;
    // The shell prints only the code of an error, as zkCli.sh does.
    process.stderr.write(`A request of ${bytes} bytes exceeds ${limit}.\n`);
    throw new ZooKeeperError(MARSHALLING_ERROR, path);
  }
}
