import type { ListingRow } from '@vivarium/contract';
import { useEffect, useEffectEvent, useState } from 'react';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { joinPath, nameOf, parentOf } from '../../../shared/path.ts';
import { createStore, type Store } from '../../../shared/store.ts';
import { useZnodeView, type ZnodeNews } from '../../../shared/stores/znode-view.ts';

export interface LiveRow extends ListingRow {
  readonly isDeleted?: true;
  /** Set if the value has changed and is too large for the stream. The next listing has it. */
  readonly isUnread?: true;
  /** Set once the value has changed in view, and different after each change. */
  readonly flash?: string | undefined;
}

type State = ZnodeNews & Pick<LiveRow, 'flash'>;

interface LiveRows extends Pick<Store<unknown>, 'subscribe'> {
  /** Brings a row of the listing up to date. Returns the same object until its znode changes. */
  readonly current: (row: ListingRow) => LiveRow;
}

/** Follows the named children of `path`. A change renders only the subscribers whose row it affects. */
export function useLiveRows(path: string, listing: string, names: readonly string[]): LiveRows {
  const [states] = useState(() => createStore<ReadonlyMap<string, State>>(new Map()));
  const [made] = useState(() => new WeakMap<ListingRow, readonly [State | undefined, LiveRow]>());
  const keep = (isKept: (entry: [string, State]) => boolean): void =>
    states.set(new Map([...states.get()].filter(isKept)));
  useZnodeView(
    { values: names.map((name) => joinPath(path, name)) },
    {
      onChange(news) {
        const name = nameOf(news.path);
        if (news.change !== 'stat' || parentOf(news.path) !== path) return;
        const all = states.get();
        states.set(new Map(all).set(name, stateAfter(all.get(name), news)));
      },
      // A login may have given access, which the next listing shows.
      onMissed: () => keep(([, { isDenied }]) => !isDenied),
    },
  );
  // Out of view, a later listing is newer than what the stream last said.
  const forgetOthers = useEffectEvent((_listing: string) => keep(([name]) => names.includes(name)));
  useEffect(() => forgetOthers(listing), [listing]);
  const current = (row: ListingRow): LiveRow => {
    const [state, known] = [states.get().get(row.name), made.get(row)];
    if (known !== undefined && known[0] === state) return known[1];
    const live = rowWith(row, state);
    made.set(row, [state, live]);
    return live;
  };
  return { subscribe: states.subscribe, current };
}

function stateAfter(known: State | undefined, news: ZnodeNews): State {
  if (!known?.stat || news.stat === null) return news;
  if (known.stat.mzxid !== news.stat.mzxid) return { ...news, flash: news.stat.mzxid };
  return news.text === undefined ? { ...known, stat: news.stat } : { ...news, flash: known.flash };
}

function rowWith(row: ListingRow, state: State | undefined): LiveRow {
  if (state === undefined) return row;
  const { stat, text, isMasked, isDenied, flash } = state;
  if (isDenied) return { name: row.name, text: null, facts: null };
  if (stat === null) return { ...row, isDeleted: true };
  // Before ZooKeeper 3.9.2, even a denied znode has a stat.
  if (text === undefined && row.facts === null) return row;
  const facts = {
    ...{ changedFromMs: stat.mtimeMs, changedToMs: null, createdMs: stat.ctimeMs, modifiedMs: stat.mtimeMs },
    bytes: stat.dataLength,
    children: stat.numChildren,
    owner: ownerKind(stat.ephemeralOwner) === 'session' ? stat.ephemeralOwner : null,
  };
  if (text !== undefined) return { name: row.name, text, ...(isMasked && { isMasked }), facts, flash };
  const isListed = (row.facts?.modifiedMs ?? 0) >= stat.mtimeMs;
  return { ...row, facts, flash, ...(!isListed && { text: null, isUnread: true }) };
}
