import type { Change } from '@vivarium/contract';

type Kind = Change['kind'];
type ChangeOfKind<K extends Kind> = Extract<Change, { kind: K }>;

const listeners = new Map<Kind, Set<(change: Change) => void>>();
const listenersOfAll = new Set<(change: Change) => void>();

/**
 * Delivers changes from the WebSocket to components that draw them directly. The changes bypass React state, so that
 * frequent changes do not re-render the page.
 */
export const changeEmitter = {
  emit(change: Change): void {
    for (const listener of listeners.get(change.kind) ?? []) listener(change);
    for (const listener of listenersOfAll) listener(change);
  },
  onAny(listener: (change: Change) => void): () => void {
    listenersOfAll.add(listener);
    return () => listenersOfAll.delete(listener);
  },
  /** Subscribes to changes of one kind. Returns a function that unsubscribes. */
  on<K extends Kind>(kind: K, listener: (change: ChangeOfKind<K>) => void): () => void {
    const existing = listeners.get(kind) ?? new Set();
    listeners.set(kind, existing);
    const each = listener as (change: Change) => void;
    existing.add(each);
    return () => existing.delete(each);
  },
  /** Subscribes to the notice that changes may have been missed, after which listeners must reload their data. */
  onMissed(reread: () => void): () => void {
    return changeEmitter.on('reread', () => reread());
  },
};
