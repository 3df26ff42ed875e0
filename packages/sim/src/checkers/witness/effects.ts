import { EventType, type Zxid } from '@vivarium/jute';
import { parentOf, type WatchedChange } from '../reference/reference-tree.ts';

export interface TxnEffect {
  readonly zxid: Zxid;
  readonly type: 'created' | 'deleted' | 'dataChanged' | 'childrenChanged';
  /** If the znode's ACL lets only one client receive the watch event, that client's number; otherwise null. */
  readonly ownedBy: number | null;
}

/** A watch event that a change of `path` should trigger. */
export interface ExpectedEvent {
  readonly zxid: Zxid;
  readonly type: EventType;
  readonly path: string;
  /** If the znode's ACL lets only one client receive the watch event, that client's number; otherwise null. */
  readonly ownedBy: number | null;
}

const EVENTS = {
  created: EventType.nodeCreated,
  deleted: EventType.nodeDeleted,
  dataChanged: EventType.nodeDataChanged,
} as const;

/** Records all znode changes that can trigger a watch. They are indexed by path, oldest first. */
export class Effects {
  private readonly data = new Map<string, TxnEffect[]>();
  private readonly children = new Map<string, TxnEffect[]>();
  private readonly owners = new Map<string, Pick<TxnEffect, 'zxid' | 'ownedBy'>[]>();
  private readonly all: ExpectedEvent[] = [];

  note(changes: readonly WatchedChange[], zxid: Zxid): void {
    for (const { type, path, ownedBy } of changes) {
      push(this.owners, path, { zxid, ownedBy: type === 'deleted' ? null : ownedBy });
      if (type === 'aclChanged') continue;
      push(this.data, path, { zxid, type, ownedBy });
      this.all.push({ zxid, type: EVENTS[type], path, ownedBy });
      if (type === 'dataChanged') continue;
      // Every client may get the parent's `childrenChanged` event, because all parent nodes in the workload are
      // readable by everyone.
      const parent = parentOf(path) || '/';
      push(this.children, parent, { zxid, type: 'childrenChanged', ownedBy: null });
      this.all.push({ zxid, type: EventType.nodeChildrenChanged, path: parent, ownedBy: null });
      if (type === 'deleted') push(this.children, path, { zxid, type, ownedBy });
    }
  }

  /** Returns the first change after `zxid` that would trigger a watch of this kind on `path`. */
  next(kind: 'data' | 'children', path: string, zxid: Zxid): TxnEffect | null {
    const effects = this[kind].get(path) ?? [];
    return effects[placeAfter(effects, zxid)] ?? null;
  }

  /** Returns the events with a zxid above `after` and at most `upTo`, oldest first. */
  between(after: Zxid, upTo: Zxid): ExpectedEvent[] {
    return this.all.slice(placeAfter(this.all, after), placeAfter(this.all, upTo));
  }

  /** Returns the only client that may read a znode at `zxid`; null if all may, or if it does not exist. */
  ownerAt(path: string, zxid: Zxid): number | null {
    const owners = this.owners.get(path) ?? [];
    return owners[placeAfter(owners, zxid) - 1]?.ownedBy ?? null;
  }

  /** Returns the last change of a path up to `zxid`. One multi may change a path several times. */
  lastData(path: string, zxid: Zxid): TxnEffect | null {
    const effects = this.data.get(path) ?? [];
    return effects[placeAfter(effects, zxid) - 1] ?? null;
  }
}

function placeAfter(effects: readonly { readonly zxid: Zxid }[], zxid: Zxid): number {
  let low = 0;
  let high = effects.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((effects[middle] as { readonly zxid: Zxid }).zxid > zxid) high = middle;
    else low = middle + 1;
  }
  return low;
}

function push<T>(map: Map<string, T[]>, path: string, effect: T): void {
  const effects = map.get(path);
  if (effects === undefined) map.set(path, [effect]);
  else effects.push(effect);
}
