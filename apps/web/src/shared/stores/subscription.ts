import { MESSAGE_BYTES_MAX, OPEN_PATHS_MAX, type PageMessage, SHOWN_PATHS_MAX } from '@vivarium/contract';
import { parentOf } from '../path.ts';
import type { VisibleZnodes } from './znode-view.ts';

export type Subscription = Extract<PageMessage, { type: 'look' }>;

/** Joins what all views show into the fields of a `look` message. `seq` is that of `inView`. */
export function subscriptionOf(
  views: readonly VisibleZnodes[],
  seq: number | undefined,
): Pick<Subscription, 'open' | 'focus' | 'inView'> {
  const all = (kind: Exclude<keyof VisibleZnodes, 'focus'>): string[] => [
    ...new Set(views.flatMap((view) => view[kind] ?? [])),
  ];
  let room = 0.75 * MESSAGE_BYTES_MAX;
  /** Removes from `paths` those that still fit into the message, and returns them. */
  const take = (paths: string[], most: number): string[] => {
    const end = paths.findIndex((path, index) => {
      room -= new TextEncoder().encode(JSON.stringify(path)).length + 1;
      return index >= most || room < 0;
    });
    return paths.splice(0, end < 0 ? most : end);
  };
  const focus = views.findLast((view) => view.focus !== undefined)?.focus ?? null;
  const values = [...(focus === null ? [] : [focus]), ...all('values')];
  const stats = all('stats').filter((path) => !values.includes(path));
  const inView = {
    lists: take(all('lists'), OPEN_PATHS_MAX),
    values: take(values, SHOWN_PATHS_MAX),
    stats: take(stats, SHOWN_PATHS_MAX),
    ...(seq !== undefined && { seq }),
  };
  room = Math.max(0, room) + 0.125 * MESSAGE_BYTES_MAX;
  // Rows whose paths do not fit are followed together with all their siblings.
  const open = new Set([...[...values, ...stats].map(parentOf), ...all('open')]);
  return { open: take([...open], OPEN_PATHS_MAX), focus, inView };
}
