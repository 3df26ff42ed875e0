import { ErrorCode, WatcherType } from '@vivarium/jute';
import { badArguments } from './arguments.ts';
import type { CallOptions } from './call.ts';
import type { WatchKind } from './machine/request.ts';
import type { RemovableWatch, WatchMode } from './options.ts';
import type { SessionDriver } from './session-driver.ts';
import type { WatchCallback } from './watch-event.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

/** Maps each watch type of `removeWatches` to the kinds of watch that it covers in this client's `WatchTable`. */
const KINDS_OF: Record<RemovableWatch, readonly WatchKind[]> = {
  data: ['data', 'exist'],
  children: ['child'],
  persistent: ['persistent'],
  persistentRecursive: ['persistentRecursive'],
  any: ['data', 'exist', 'child', 'persistent', 'persistentRecursive'],
};

/** Wire protocol number of each watch type in a removeWatches request. */
const TYPE_OF: Record<RemovableWatch, number> = {
  data: WatcherType.data,
  children: WatcherType.children,
  persistent: WatcherType.persistent,
  persistentRecursive: WatcherType.persistentRecursive,
  any: WatcherType.any,
};

/** Sends a removeWatches request. */
type Send = (path: string, body: unknown, options: CallOptions) => Promise<void>;

/** Removes watches from the server and from the client's table. */
export class WatchRemoval {
  private readonly driver: SessionDriver;
  /** Adds the chroot to a path. */
  private readonly server: (path: string) => string;
  private readonly send: Send;

  constructor(driver: SessionDriver, server: (path: string) => string, send: Send) {
    this.driver = driver;
    this.server = server;
    this.send = send;
  }

  /** Removes all watches of one type, and sends them a `lost` event. */
  async remove(path: string, type: RemovableWatch, options: CallOptions): Promise<void> {
    if (!Object.hasOwn(TYPE_OF, type))
      throw badArguments(path, `The second argument must be one of ${Object.keys(TYPE_OF).join(', ')}.`);
    await this.removeAtServer(path, type, options);
    const server = this.server(path);
    const table = this.driver.machine.watches;
    const gone = KINDS_OF[type].flatMap((kind) => {
      const watchers = table.watchers(kind, server);
      this.driver.step({ type: 'forgetWatch', kind, path: server, watcher: null });
      return watchers;
    });
    for (const watcher of new Set(gone)) (watcher as WatchCallback)({ type: 'lost', cause: 'removed' });
  }

  /** Removes a watch on the server. Servers before 3.9 reject the persistent types; the fallback is the type "any". */
  private async removeAtServer(path: string, type: RemovableWatch, options: CallOptions): Promise<void> {
    const remove = (wireType: number) =>
      this.send(path, { path: this.server(path), type: wireType }, options);
    try {
      await remove(TYPE_OF[type]);
    } catch (error) {
      const older = error instanceof ZooKeeperError && error.code === ErrorCode.marshallingError;
      if (!older || (type !== 'persistent' && type !== 'persistentRecursive')) throw error;
      const server = this.server(path);
      const table = this.driver.machine.watches;
      const others = KINDS_OF.any.filter((kind) => kind !== type && table.has(kind, server));
      if (others.length === 0) await remove(WatcherType.any);
    }
  }

  /** Removes one watcher; also removes the server's watch if this was the last one of its kind on the path. */
  async release(path: string, mode: WatchMode, watcher: WatchCallback): Promise<void> {
    const server = this.server(path);
    this.driver.step({ type: 'forgetWatch', kind: mode, path: server, watcher });
    if (this.driver.machine.watches.has(mode, server)) return;
    try {
      await this.removeAtServer(path, mode, {});
    } catch (error) {
      // Ignore errors such as CONNECTIONLOSS and NOWATCHER: the server's watch is gone and will not be restored.
      if (!(error instanceof ZooKeeperError)) throw error;
    }
  }
}
