import type { Stat, Zxid } from '@vivarium/jute';

/** Clients that may access a znode: every client, or only the one that created it. */
export type Access = 'open' | 'mine';

export interface CreateCall {
  readonly type: 'create';
  readonly path: string;
  readonly value: string;
  readonly ephemeral: boolean;
  readonly sequential: boolean;
  readonly access: Access;
  /** Node kind: container or TTL; a normal node when absent. */
  readonly kind?: 'container' | { readonly ttlMs: number };
}
export interface SetAclCall {
  readonly type: 'setACL';
  readonly path: string;
  readonly access: Access;
  /** Version of the ACL. */
  readonly version: number;
}
/**
 * Adds a persistent watch. A recursive watch also reports changes of all descendants, but it does not report changes of
 * child lists.
 */
export interface AddWatchCall {
  readonly type: 'addWatch';
  readonly path: string;
  readonly isRecursive: boolean;
}
export interface DeleteCall {
  readonly type: 'delete';
  readonly path: string;
  readonly version: number;
}
interface SetDataCall {
  readonly type: 'setData';
  readonly path: string;
  readonly value: string;
  readonly version: number;
}
interface CheckCall {
  readonly type: 'check';
  readonly path: string;
  readonly version: number;
}
export type OneCall = CreateCall | DeleteCall | SetDataCall | CheckCall;
export interface ReadCall {
  readonly type: 'getData' | 'exists' | 'getChildren';
  readonly path: string;
  readonly watch: boolean;
}

/** A request of a simulated client. */
export type SimCall =
  | CreateCall
  | DeleteCall
  | SetDataCall
  | SetAclCall
  | AddWatchCall
  | ReadCall
  | { readonly type: 'multi'; readonly ops: readonly OneCall[] }
  | { readonly type: 'sync'; readonly path: string }
  | { readonly type: 'closeSession' };
export type WriteCall = Exclude<SimCall, ReadCall | { type: 'sync' | 'closeSession' | 'addWatch' }>;

/** Body of a reply. */
export type Result =
  | { readonly type: 'none' }
  | { readonly type: 'created'; readonly path: string; readonly stat: Stat | null }
  | { readonly type: 'stat'; readonly stat: Stat }
  | { readonly type: 'data'; readonly value: string; readonly stat: Stat }
  | { readonly type: 'children'; readonly names: readonly string[]; readonly stat: Stat }
  | { readonly type: 'multi'; readonly results: readonly CallOutcome[] };

export interface CallOutcome {
  readonly err: number;
  readonly result: Result;
}

export interface Reply extends CallOutcome {
  readonly zxid: Zxid;
}

export const NONE: Result = { type: 'none' };

export function isWrite(call: SimCall): call is WriteCall {
  return ['create', 'delete', 'setData', 'setACL', 'multi'].includes(call.type);
}

export function isRead(call: SimCall): call is ReadCall {
  return call.type === 'getData' || call.type === 'exists' || call.type === 'getChildren';
}
