import type { Change } from '@vivarium/contract';

type Kind = Change['kind'];
type Of<K extends Kind> = Extract<Change, { kind: K }>;

const listeners = new Map<Kind, Set<(change: Change) => void>>();
const rereaders = new Set<() => void>();

/**
 * Delivers changes from the WebSocket to components that draw them directly. The changes bypass React state, so that
 * frequent changes do not re-render the page.
 */
export const changes = {
  tell(change: Change): void {
    for (const listener of listeners.get(change.kind) ?? []) listener(change);
  },
  /** Subscribes to changes of one kind. Returns a function that unsubscribes. */
  on<K extends Kind>(kind: K, listener: (change: Of<K>) => void): () => void {
    const known = listeners.get(kind) ?? new Set();
    listeners.set(kind, known);
    const each = listener as (change: Change) => void;
    known.add(each);
    return () => known.delete(each);
  },
  /** Call when changes may have been missed. Makes all `onMissed` listeners reload their data. */
  missed(): void {
    for (const reread of rereaders) reread();
  },
  onMissed(reread: () => void): () => void {
    rereaders.add(reread);
    return () => rereaders.delete(reread);
  },
};
