import { ErrorCode, parentOf } from '@vivarium/jute';
import type { NodeData } from '../multi.ts';
import { CALL, WRITE } from '../option-names.ts';
import { readOptions, warnOfStray } from '../read-options.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { ensurePath } from './ensure-path.ts';
import { hasCode, type RecipeOptions, type Term, within } from './term.ts';
import { TreeCache } from './tree-cache.ts';

/** One version of a configuration. */
export interface ConfigurationVersion {
  readonly data: Uint8Array;
  /** Data version of the node. It restarts at 0 if the node is recreated, so order versions by `mzxid` instead. */
  readonly version: number;
  readonly mzxid: number;
}

/**
 * Configuration data in one node, with subscribers that are notified of changes. Subscribers always receive the latest
 * version, but may miss versions that follow each other quickly.
 */
export class Configuration {
  readonly path: string;
  private readonly client: ZooKeeper;
  private cache: TreeCache | null = null;

  constructor(client: ZooKeeper, path: string, ...stray: []) {
    warnOfStray('new Configuration(client, path)', stray);
    this.client = client;
    this.path = path;
  }

  /**
   * Writes a new version and resolves to its number. If `version` is given and is not the current version, rejects with
   * BADVERSION. Unlike in `setData`, -1 means create only: it rejects with NODEEXISTS if the node exists. If the reply
   * is lost, rejects with CONNECTIONLOSS; the data may then have been written.
   */
  publish(
    data: NodeData,
    given: (RecipeOptions & { readonly version?: number }) | number = {},
    ...stray: []
  ): Promise<number> {
    const options = readOptions('publish(data, options)', WRITE, given, stray);
    const { client, path } = this;
    const { version, ...rest } = options;
    return within(client, rest, async (term) => {
      if (version === -1) return this.make(term, data);
      const expected = version === undefined ? {} : { version };
      for (;;) {
        try {
          return (await term.once((call) => client.setData(path, data, { ...call, ...expected }))).version;
        } catch (error) {
          if (!hasCode(error, ErrorCode.noNode) || version !== undefined) throw error;
        }
        try {
          return await this.make(term, data);
        } catch (error) {
          // Another client created the node first: write to it instead.
          if (!hasCode(error, ErrorCode.nodeExists)) throw error;
        }
      }
    });
  }

  /** Latest version that was received; null if the node does not exist or has not been read yet. */
  get latest(): ConfigurationVersion | null {
    const node = this.cache?.get(this.path);
    if (node === undefined) return null;
    return {
      data: node.data ?? new Uint8Array(),
      version: node.stat.version,
      mzxid: node.stat.mzxid,
    };
  }

  /**
   * Subscribes to the node and resolves once its current version is read. `heard` is called with that version and then
   * after each observed change. It receives null if the node is deleted.
   */
  async follow(
    heard: (version: ConfigurationVersion | null) => void,
    given: RecipeOptions = {},
    ...stray: []
  ): Promise<() => Promise<void>> {
    const options = readOptions('follow(heard, options)', CALL, given, stray);
    const cache = new TreeCache(this.client, this.path, { maxDepth: 0 });
    this.cache ??= cache;
    cache.subscribe((change) => {
      if (!('path' in change)) return;
      const { node } = change;
      const { version, mzxid } = node.stat;
      heard(change.type === 'removed' ? null : { data: node.data ?? new Uint8Array(), version, mzxid });
    });
    await cache.ready(options);
    return async () => {
      if (this.cache === cache) this.cache = null;
      await cache.close();
    };
  }

  private async make(term: Term, data: NodeData): Promise<number> {
    const { client, path } = this;
    for (;;) {
      try {
        return (await term.once((call) => client.create(path, data, call))).stat.version;
      } catch (error) {
        if (!hasCode(error, ErrorCode.noNode)) throw error;
        await ensurePath(term, parentOf(path));
      }
    }
  }
}
