import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { here } from '../../shared/wire/address.ts';

const MINUTE_MS = 60_000;

/** Links to the list of changes, with the same path, person and time range. */
export function ChangesLink({
  search: { path, who, from, to },
  children,
}: {
  readonly search: ActivitySearch;
  readonly children: ReactNode;
}) {
  const range =
    from === undefined || to === undefined
      ? {}
      : { from: localMinute(Number(from)), to: localMinute(Number(to) + MINUTE_MS) };
  return (
    <Link to="/c/$conn/audit" params={{ conn: here }} search={{ path, actor: who, ...range }}>
      {children}
    </Link>
  );
}

/** Returns a time as a `datetime-local` field has it. */
function localMinute(ms: number): string {
  return new Date(ms - new Date(ms).getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 16);
}
