import { type Shorten, shortenerOf, shortNameIn } from '@vivarium/base';
import { useMemo } from 'react';
import { useStream } from './stream-store.ts';

/** Returns a function that gives the short name of a member by its id. */
export function useMemberName(): (id: number) => string {
  const members = useStream((state) => state.ensemble?.members);
  return (id) => shortNameIn(members ?? [], id);
}

/** Returns a function that shortens the members' names in a text. Commands and znode data must not pass through it. */
export function useShortenNames(): Shorten {
  // One string, so that a poll that renames nobody renders nothing.
  const names = useStream((state) => state.ensemble?.members.map(({ name }) => name).join('\n') ?? '');
  return useMemo(() => shortenerOf(names.split('\n')), [names]);
}
