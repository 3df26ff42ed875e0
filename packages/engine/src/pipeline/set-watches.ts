import {
  type ByteReader,
  type ByteWriter,
  EventType,
  KeeperState,
  NO_ZXID,
  nullableString,
  OpCode,
  Perms,
  type SetWatches2Request,
  setWatchesRequest,
  vector,
} from '@vivarium/jute';
import type { Connection } from '../session/connection.ts';
import { NO_NODE, type NodeId } from '../tree/data-tree.ts';
import { writeEvent } from './reply.ts';
import { mayOn, type ServerState } from './server-state.ts';

const nullablePaths = vector(nullableString);

export function readSetWatches(op: number, reader: ByteReader): SetWatches2Request {
  // Apache accepts persistent watches on a null path, which never fire.
  const paths = (): string[] =>
    op === OpCode.setWatches2 ? nullablePaths.read(reader).filter((path) => path !== null) : [];
  return {
    ...setWatchesRequest.read(reader),
    persistentWatches: paths(),
    persistentRecursiveWatches: paths(),
  };
}

/**
 * Restores a client's watches after a reconnect. For nodes that changed since the client's last zxid, sends
 * the event at once instead of setting the watch. The events precede the reply. An event is withheld if the client
 * may not read the znode, and still uses up the watch. Source: DataTree.setWatches of Apache 3.9.6.
 */
export function restoreWatches(
  state: ServerState,
  connection: Connection,
  request: SetWatches2Request,
  writer: ByteWriter,
): void {
  const { tree, watches } = state;
  const notify = (type: EventType, path: string, node: NodeId): void => {
    if (node !== NO_NODE && !mayOn(state, node, Perms.read, connection.ids)) return;
    const bytes = writeEvent(writer, NO_ZXID, type, KeeperState.syncConnected, path);
    state.statistics.responded(bytes);
    connection.sent++;
  };
  for (const path of request.dataWatches) {
    const node = tree.find(path);
    if (node === NO_NODE) notify(EventType.nodeDeleted, path, node);
    else if (tree.mzxid(node) > request.relativeZxid) notify(EventType.nodeDataChanged, path, node);
    else watches.addData(path, connection);
  }
  for (const path of request.existWatches) {
    const node = tree.find(path);
    if (node !== NO_NODE) notify(EventType.nodeCreated, path, node);
    else watches.addData(path, connection);
  }
  for (const path of request.childWatches) {
    const node = tree.find(path);
    if (node === NO_NODE) notify(EventType.nodeDeleted, path, node);
    else if (tree.pzxid(node) > request.relativeZxid) notify(EventType.nodeChildrenChanged, path, node);
    else watches.addChild(path, connection);
  }
  for (const path of request.persistentWatches) watches.addPersistent(path, connection);
  for (const path of request.persistentRecursiveWatches) watches.addRecursive(path, connection);
}
