import { ErrorCode, EventType, hex64, NO_ZXID, type Zxid } from '@vivarium/jute';
import { isRead } from '../../history/call.ts';
import type { SessionRecord, StreamItem } from '../../history/history.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { ActiveWatches } from './active-watches.ts';
import type { Effects, TxnEffect } from './effects.ts';

interface ArmedWatch {
  readonly kind: 'data' | 'children';
  readonly path: string;
  /** True if the watch was set while the znode did not exist. */
  readonly isExists: boolean;
  /**
   * True if the client holds both a data watch and an exists watch on the path. This happens if the first watch fired
   * but an ACL kept its event from the client. After a reconnect, a member restores the two watches separately, as
   * Apache does, so both may fire.
   */
  readonly isInBothLists: boolean;
  /** True if an event has made the client forget the watch, although the member may still send a second one. */
  readonly isSpent: boolean;
  /** The watch reports only changes after this zxid. */
  since: Zxid;
  /** The first change that the watch must report; null if there is none. */
  due: TxnEffect | null;
  /** True if the watch was set or restored on the current connection. */
  isCurrent: boolean;
  /**
   * True if the watch may have fired for a change that an ACL hides from the client. The client then cannot know
   * whether the watch is still set.
   */
  isVague: boolean;
}

/**
 * Checks the one-shot watches of one session; for persistent and recursive watches see ActiveWatches. A one-shot
 * watch must fire once, with the zxid of the first change after it was set. Its event must arrive before any reply that
 * shows a later state. After a reconnect, missed events must arrive before the watches are restored.
 */
export function checkWatches(session: SessionRecord, effects: Effects, checker: InvariantChecker): void {
  new WatchChecker(session, effects, checker).run();
}

class WatchChecker {
  private readonly session: SessionRecord;
  private readonly effects: Effects;
  private readonly checker: InvariantChecker;
  private readonly armed = new Map<string, ArmedWatch>();
  private readonly standing: ActiveWatches;
  /** Existing znodes whose missed changes the member has reported on the current connection. */
  private missedPaths: string[] = [];

  constructor(session: SessionRecord, effects: Effects, checker: InvariantChecker) {
    this.session = session;
    this.effects = effects;
    this.checker = checker;
    this.standing = new ActiveWatches(session.client, effects, (message) => this.report(message));
  }

  run(): void {
    for (const item of this.session.stream) this.take(item);
  }

  private take(item: StreamItem): void {
    switch (item.type) {
      case 'reply':
        this.checkOverdue(item.zxid);
        this.standing.shown(item.zxid);
        this.arm(item);
        break;
      case 'event':
        this.event(item.event, item.path, item.zxid);
        break;
      case 'attached':
        break;
      case 'watchesRestored':
        this.restored(item.zxid);
        this.standing.restored(item.zxid);
        break;
      case 'detached':
        for (const each of this.armed.values()) each.isCurrent = false;
        this.missedPaths = [];
        this.standing.detached();
        break;
    }
  }

  private arm({ operation, zxid }: Extract<StreamItem, { type: 'reply' }>): void {
    const { call, reply } = operation;
    if (call.type === 'addWatch' && reply?.err === ErrorCode.ok) this.standing.add(call, zxid);
    if (!isRead(call) || !call.watch || reply === null) return;
    const isExists = call.type === 'exists' && reply.err === ErrorCode.noNode;
    if (reply.err !== ErrorCode.ok && !isExists) return;
    const kind = call.type === 'getChildren' ? 'children' : 'data';
    const key = `${kind} ${call.path}`;
    // Setting the same watch twice has no effect, so keep the earlier one. Replace it only if it has not been restored
    // since a reconnect, or if it may already have fired (`isVague`).
    const before = this.armed.get(key);
    if (before?.isCurrent === true && !before.isVague) return;
    const due = this.effects.next(kind, call.path, zxid);
    this.armed.set(key, {
      kind,
      path: call.path,
      isExists,
      isInBothLists: before?.isSpent === false && (before.isInBothLists || before.isExists !== isExists),
      isSpent: false,
      since: zxid,
      due,
      isCurrent: true,
      isVague: false,
    });
  }

  private event(type: number, path: string, zxid: Zxid): void {
    const kinds = type === EventType.nodeChildrenChanged ? (['children'] as const) : this.kindsOf(type);
    if (zxid === NO_ZXID && type !== EventType.nodeDeleted) this.missedPaths.push(path);
    let isAwaited = this.standing.told(type, path, zxid);
    if (isAwaited) this.checker.looked('I22');
    for (const kind of kinds) {
      const armed = this.armed.get(`${kind} ${path}`);
      if (armed === undefined) continue;
      isAwaited = true;
      this.checker.looked('I22');
      this.armed.delete(`${kind} ${path}`);
      if (armed.isInBothLists && !armed.isCurrent)
        this.armed.set(`${kind} ${path}`, { ...armed, isInBothLists: false, isSpent: true, isVague: true });
      if (armed.isVague || this.isHidden(armed)) continue;
      if (armed.isCurrent && zxid !== armed.due?.zxid) {
        const due = armed.due === null ? 'nothing' : hex64(armed.due.zxid);
        this.report(`the watch on ${path} reported ${hex64(zxid)} instead of ${due}`);
      }
      // One of the two lists contradicts the tree, so such a watch fires without a change.
      const ofOlderList = armed.isExists ? EventType.nodeDeleted : EventType.nodeCreated;
      if (!armed.isCurrent && armed.due === null && !(armed.isInBothLists && type === ofOlderList))
        this.report(`a restored watch on ${path} reported nothing`);
    }
    if (!isAwaited) this.report(`event ${type} on ${path} at ${hex64(zxid)}, for which no watch waits`);
  }

  private kindsOf(type: number): readonly ('data' | 'children')[] {
    return type === EventType.nodeDeleted ? ['data', 'children'] : ['data'];
  }

  /** Called for a reply that shows the state at `zxid`. Checks that watches have reported all changes up to `zxid`. */
  private checkOverdue(zxid: Zxid): void {
    for (const [key, armed] of this.armed) {
      if (!armed.isCurrent || armed.isVague || armed.due === null || armed.due.zxid > zxid) continue;
      if (this.isHidden(armed)) {
        armed.isVague = true;
        continue;
      }
      this.armed.delete(key);
      this.report(
        `a reply showed ${hex64(zxid)} before the watch on ${armed.path} reported ${hex64(armed.due.zxid)}`,
      );
    }
  }

  /**
   * Call when watches were restored at `zxid`. Checks that no watch that is still set has missed a change, and that no
   * missed change was reported for a znode that the client may not read.
   */
  private restored(zxid: Zxid): void {
    for (const path of this.missedPaths.splice(0))
      if (this.isUnreadableAt(path, zxid)) this.report(`a restored watch reported ${path} against its ACL`);
    for (const [key, armed] of this.armed) {
      if (armed.isCurrent) continue;
      armed.isCurrent = true;
      if (this.isHidden(armed) || this.isUnreadableAt(armed.path, zxid)) armed.isVague = true;
      if (armed.isVague) continue;
      const missed = armed.due !== null && armed.due.zxid <= zxid;
      // An exists watch cannot detect a znode that was created and deleted again while the client was disconnected.
      if (missed && !(armed.isExists && this.isAbsentAt(armed.path, zxid))) {
        this.armed.delete(key);
        this.report(
          `the watch on ${armed.path} was restored without reporting ${hex64(armed.due?.zxid ?? 0)}`,
        );
        continue;
      }
      armed.since = zxid;
      armed.due = this.effects.next(armed.kind, armed.path, zxid);
    }
  }

  private isHidden({ due }: ArmedWatch): boolean {
    return due !== null && due.ownedBy !== null && due.ownedBy !== this.session.client;
  }

  private isUnreadableAt(path: string, zxid: Zxid): boolean {
    const owner = this.effects.ownerAt(path, zxid);
    return owner !== null && owner !== this.session.client;
  }

  private isAbsentAt(path: string, zxid: Zxid): boolean {
    const last = this.effects.lastData(path, zxid);
    return last === null || last.type === 'deleted';
  }

  private report(message: string): void {
    this.checker.report('I22', `session ${hex64(this.session.id)}: ${message}`);
  }
}
