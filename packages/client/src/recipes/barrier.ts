import { ErrorCode, parentOf, type Stat } from '@vivarium/jute';
import { CALL } from '../option-names.ts';
import { readOptions, warnOfStray } from '../read-options.ts';
import { oneShotWatch } from '../watch-event.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { ensurePath } from './ensure-path.ts';
import { deleteIf } from './own-node.ts';
import { absent, hasCode, type RecipeOptions, within } from './term.ts';

/** A barrier between processes that is closed while its znode exists, like Curator's DistributedBarrier. */
export class Barrier {
  readonly path: string;
  private readonly client: ZooKeeper;

  constructor(client: ZooKeeper, path: string, ...stray: []) {
    warnOfStray('new Barrier(client, path)', stray);
    this.client = client;
    this.path = path;
  }

  /** Closes the barrier; does nothing if it is already closed. */
  raise(given: RecipeOptions = {}, ...stray: []): Promise<void> {
    const options = readOptions('raise(options)', CALL, given, stray);
    const { client, path } = this;
    return within(client, options, async (term) => {
      for (;;) {
        try {
          await term.repeat((call) => client.createNode(path, null, call));
          return;
        } catch (error) {
          if (hasCode(error, ErrorCode.nodeExists)) return;
          if (!hasCode(error, ErrorCode.noNode)) throw error;
          await ensurePath(term, parentOf(path));
        }
      }
    });
  }

  /** Opens the barrier, so that all waiting processes continue; does nothing if it is already open. */
  lift(given: RecipeOptions = {}, ...stray: []): Promise<void> {
    const options = readOptions('lift(options)', CALL, given, stray);
    const { client, path } = this;
    // Remember the znode that the first attempt finds, and delete only that znode. Otherwise a retry could lift a
    // barrier that another process has raised again.
    let first: Stat | undefined;
    return within(client, options, async (term) => {
      try {
        await deleteIf(term, path, (stat) => {
          first ??= stat;
          return stat.czxid === first.czxid;
        });
      } catch (error) {
        if (!hasCode(error, ErrorCode.noAuth)) throw error;
        // The ACL may allow deleting the znode but not reading it. Then delete it without the check.
        await term.repeat((call) => client.delete(path, call)).catch(absent);
      }
    });
  }

  /** Resolves when the barrier is open. */
  passed(given: RecipeOptions = {}, ...stray: []): Promise<void> {
    const options = readOptions('passed(options)', CALL, given, stray);
    const { client, path } = this;
    return within(client, options, async (term) => {
      for (;;) {
        const { watch, fired } = oneShotWatch();
        if ((await term.repeat((call) => client.exists(path, { ...call, watch }))) === null) return;
        await term.until(fired);
      }
    });
  }
}
