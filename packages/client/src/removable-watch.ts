import { WatcherType } from '@vivarium/jute';
import type { WatchKind } from './machine/request.ts';
import type { RemovableWatch } from './options.ts';

/** Maps each watch type of `removeWatches` to the kinds of watch that it covers in this client's `WatchTable`. */
export const KINDS_OF: Record<RemovableWatch, readonly WatchKind[]> = {
  data: ['data', 'exist'],
  children: ['child'],
  persistent: ['persistent'],
  persistentRecursive: ['persistentRecursive'],
  any: ['data', 'exist', 'child', 'persistent', 'persistentRecursive'],
};

/** Wire protocol number of each watch type in a removeWatches request. */
export const TYPE_OF: Record<RemovableWatch, number> = {
  data: WatcherType.data,
  children: WatcherType.children,
  persistent: WatcherType.persistent,
  persistentRecursive: WatcherType.persistentRecursive,
  any: WatcherType.any,
};
