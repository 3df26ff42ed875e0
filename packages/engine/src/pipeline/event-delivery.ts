import { ByteWriter, type EventType, KeeperState, Perms, type Zxid } from '@vivarium/jute';
import type { Outbox } from '../ports/outbox.ts';
import type { Connection } from '../session/connection.ts';
import { LENGTH_BYTES } from '../session/frames.ts';
import { NO_NODE, type NodeId } from '../tree/data-tree.ts';
import type { TreeListener } from '../tree/tree-listener.ts';
import type { WatchSink } from '../watch/watch-table.ts';
import { writeEvent } from './reply.ts';
import { mayOn, type ServerState } from './server-state.ts';

/** Counts changes of the tree and turns them into watch events, which go only to clients that may read the znode. */
export class EventDelivery implements TreeListener, WatchSink<Connection> {
  private readonly state: ServerState;
  private outbox: Outbox | null = null;
  private zxid = 0 as Zxid;
  /** The current event as a frame: encoded for the first recipient, copied for the others. */
  private readonly frame = new ByteWriter();
  private frameType = 0;
  private framePath: string | null = null;
  /**
   * The node whose ACL decides who receives the current watch event. This is the changed znode, or its parent if the
   * event reports a change of children.
   */
  private node: NodeId = NO_NODE;

  constructor(state: ServerState) {
    this.state = state;
  }

  /** Call before each transaction is applied. */
  start(zxid: Zxid, outbox: Outbox): this {
    this.zxid = zxid;
    this.outbox = outbox;
    this.framePath = null;
    return this;
  }

  created(path: string, parentPath: string, node: NodeId, parent: NodeId): void {
    this.node = node;
    this.state.statistics.namespaces.written(path, this.state.tree.dataLength(node));
    this.state.watches.nodeCreated(path, this);
    this.node = parent;
    this.state.watches.childrenChanged(parentPath, this);
  }

  deleted(path: string, parentPath: string, node: NodeId, parent: NodeId): void {
    this.node = node;
    this.state.statistics.namespaces.deleted(path);
    this.state.watches.nodeDeleted(path, this);
    this.node = parent;
    this.state.watches.childrenChanged(parentPath, this);
  }

  dataChanged(path: string, node: NodeId): void {
    this.node = node;
    this.state.statistics.namespaces.written(path, this.state.tree.dataLength(node));
    this.state.watches.dataChanged(path, this);
  }

  watchFired(connection: Connection, type: EventType, path: string): void {
    if (this.outbox === null || connection.state === 'closed') return;
    if (!mayOn(this.state, this.node, Perms.read, connection.ids)) return;
    if (path !== this.framePath || type !== this.frameType) this.encode(type, path);
    this.outbox.replyTo(connection.id).raw(this.frame.view());
    this.state.statistics.responded(this.frame.length - LENGTH_BYTES);
    connection.sent++;
  }

  private encode(type: EventType, path: string): void {
    this.framePath = path;
    this.frameType = type;
    writeEvent(this.frame.reset(), this.zxid, type, KeeperState.syncConnected, path);
  }
}
