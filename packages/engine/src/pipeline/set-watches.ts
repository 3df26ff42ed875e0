import {
  type ByteReader,
  type ByteWriter,
  EventType,
  KeeperState,
  NO_ZXID,
  nullableString,
  OpCode,
  type SetWatches2Request,
  setWatchesRequest,
  vector,
} from '@vivarium/jute';
import type { Connection } from '../session/connection.ts';
import { NO_NODE } from '../tree/data-tree.ts';
import { writeEvent } from './reply.ts';
import type { ServerState } from './server-state.ts';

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
 * the event at once instead of setting the watch. The events precede the reply. Source: Apache's
 * DataTree.setWatches.
 */
export function restoreWatches(
  state: ServerState,
  connection: Connection,
  request: SetWatches2Request,
  writer: ByteWriter,
): void {
  const { tree, watches } = state;
  const tell = (type: EventType, path: string): void => {
    const bytes = writeEvent(writer, NO_ZXID, type, KeeperState.syncConnected, path);
    state.statistics.responded(bytes);
    connection.sent++;
  };
  for (const path of request.dataWatches) {
    const node = tree.find(path);
    if (node === NO_NODE) tell(EventType.nodeDeleted, path);
    else if (tree.mzxid(node) > request.relativeZxid) tell(EventType.nodeDataChanged, path);
    else watches.addData(path, connection);
  }
  for (const path of request.existWatches) {
    if (tree.find(path) !== NO_NODE) tell(EventType.nodeCreated, path);
    else watches.addData(path, connection);
  }
  for (const path of request.childWatches) {
    const node = tree.find(path);
    if (node === NO_NODE) tell(EventType.nodeDeleted, path);
    else if (tree.pzxid(node) > request.relativeZxid) tell(EventType.nodeChildrenChanged, path);
    else watches.addChild(path, connection);
  }
  for (const path of request.persistentWatches) watches.addPersistent(path, connection);
  for (const path of request.persistentRecursiveWatches) watches.addRecursive(path, connection);
}
