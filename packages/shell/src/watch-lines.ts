import type { ClientState, WatchEvent } from '@vivarium/client';

/** A watch event or a change of the session's state. `state` and `type` use the names of Apache's Java client. */
export interface ShellEvent {
  readonly state: string;
  /** `None` for a change of the session's state. */
  readonly type: string;
  readonly path: string | null;
}

const STATES: Readonly<Record<ClientState['name'], string | null>> = {
  connecting: null,
  connected: 'SyncConnected',
  'read-only': 'ConnectedReadOnly',
  disconnected: 'Disconnected',
  expired: 'Expired',
  'auth-failed': 'AuthFailed',
  closed: 'Closed',
};

const TYPES = {
  created: 'NodeCreated',
  deleted: 'NodeDeleted',
  dataChanged: 'NodeDataChanged',
  childrenChanged: 'NodeChildrenChanged',
} as const;

/** Returns the event that zkCli.sh prints for a client state; null if it prints nothing. */
export function eventOfState({ name }: ClientState): ShellEvent | null {
  const state = STATES[name];
  return state === null ? null : { state, type: 'None', path: null };
}

/** Returns the event that zkCli.sh prints for a watch event; null for events that Java's client does not have. */
export function eventOfWatch(event: WatchEvent): ShellEvent | null {
  if (event.type === 'restored' || event.type === 'lost') return null;
  return { state: 'SyncConnected', type: TYPES[event.type], path: event.path };
}
