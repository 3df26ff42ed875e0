import { redactSecret } from '@vivarium/applications';
import { ZooKeeperError } from '@vivarium/client';
import { OpCode } from '@vivarium/jute';
import { factsOf } from '@vivarium/observe';
import { SideSession } from '../source/connection/side-session.ts';
import type { Writer } from '../source/source.ts';
import { TreeIndex } from '../tree/index/tree-index.ts';
import { maskedTree, type Redactor } from '../tree/masked-tree.ts';
import { preferReplica } from '../tree/replica-tree.ts';
import type { TreeReader } from '../tree/tree-reader.ts';
import type { EnsembleContext } from './context.ts';

const MAX_WAIT_MS = 1_000;

/** Creates the index of a running ensemble's tree, which the tap or the recursive watch keeps current. */
export function openIndex({ stack, hub, source, masks, audit, wallMs }: EnsembleContext): TreeIndex {
  const { transactions, status, writer } = source;
  const replica = () => transactions.replica();
  // Masking the secrets of applications must not cost a health check. A declared mask withholds everything.
  const redact: Redactor = (path, data) => {
    const text = masks.masksBelow(path) ? null : redactSecret(path, Buffer.from(data).toString());
    return text === null ? null : Buffer.from(text);
  };
  // Models ask for many znodes that do not exist, and the tap reports those that the replica does not have yet.
  const shown = (tree: TreeReader) =>
    maskedTree(preferReplica(replica, tree, { trustsAbsence: true }), masks.hasMask, redact);
  /** Another object after each gap in the events of the recursive watch; null while there is no such watch. */
  let watch: object | null = null;
  let connectedAtMs = status.viewModel.view().client.sinceMs;
  const index = new TreeIndex({
    tree: shown(writer.tree),
    aside: status.isCheapToQuery ? undefined : shown(stack.use(new SideSession(writer)).tree),
    // A snapshot from the leader replaces the replica's tree without any transaction.
    feed: () => (replica() && transactions.tree) ?? watch,
    connection: () => connectedAtMs,
    zxid: () => (replica() === null ? zxidOf(writer) : null),
    readsFromMemory: () => replica() !== null,
    readsInBackground: source.readsInBackground ?? true,
    maxWaitMs: MAX_WAIT_MS,
    wallMs,
  });
  const noteWatch = (): void => {
    const { client, watchKind } = status.viewModel.view();
    // A member without a quorum does not learn of changes.
    const isSet = watchKind === 'recursive watch' && client.state === 'connected' && !client.isReadOnly;
    watch = isSet ? (watch ?? {}) : null;
  };
  noteWatch();
  stack.defer(
    hub.followEach((change) => {
      if (change.kind === 'reread') noteWatch();
      else if (change.kind === 'event' && change.event.what === 'changesMissed') watch = null;
      else if (change.kind === 'client' && change.client.sinceMs !== connectedAtMs) {
        connectedAtMs = change.client.sinceMs;
        watch = null;
      } else if (change.kind === 'znode' && change.change !== 'stat')
        index.changed(change.path, change.change === 'created' || change.change === 'deleted');
    }),
  );
  stack.defer(
    audit.listen((action) => {
      // A change of an ACL sends no event, and without a recursive watch no other write does.
      if (action.kind === 'write')
        index.changed(action.path, action.op !== 'setACL' && action.op !== 'setData');
    }),
  );
  transactions.listen({
    before(txn, bytes) {
      const { type } = txn.body;
      // Before ZooKeeper 3.6, the end of a session does not name the znodes that it deletes.
      const owned =
        type === OpCode.closeSession ? transactions.tree?.ephemeralsOf(txn.header.sessionId) : null;
      for (const path of owned ?? factsOf(txn, bytes).paths) index.changed(path, type !== OpCode.setData);
    },
    after: () => undefined,
  });
  masks.onChange(() => index.forgetValues());
  return stack.use(index);
}

/** Returns the newest zxid that the session has seen. On ClickHouse Keeper it says nothing, because pings raise it too. */
function zxidOf(writer: Writer): number | null {
  try {
    const { isKeeper, lastZxid } = writer.client();
    return isKeeper || lastZxid === 0 ? null : lastZxid;
  } catch (error) {
    if (error instanceof ZooKeeperError) return null;
    throw error;
  }
}
