import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { readSessionSearch, type SessionPageBody, type SessionView } from '@vivarium/contract';
import { sessionPageQuery } from '../../shared/api/sessions.ts';
import type { ProductSessionRole } from '../../shared/applications/session-roles.ts';
import { useDebounced } from '../../shared/ui/loading/use-debounced.ts';

const TEXT_MAX = 4_096;
const LABELS_MAX = 2_000;
const LABEL_MAX = 200;
/** Without "0x", fewer hex digits are more likely a word or a port. */
const ID_DIGITS_MIN = 7;

type WantedSessions = Pick<SessionPageBody, 'by' | 'open' | 'chosen'>;

/** Other searches, as in the palette, are not worth a search of the tree for owners. */
function looksLikeId(q: string): boolean {
  const { digits } = readSessionSearch(q);
  return digits !== null && (/^0x/i.test(q) || digits.length >= ID_DIGITS_MIN);
}

/** Polls a part of the session list; without a grouping, only for a search. While another part loads, `list` is the previous one. */
export function useSessionPage(
  text: string,
  wanted: WantedSessions,
  roles: ReadonlyMap<string, ProductSessionRole>,
  isEnabled = true,
) {
  const typed = text.trim().slice(0, TEXT_MAX);
  const settled = useDebounced(typed);
  const client = useQueryClient();
  const queryFor = (q: string) =>
    sessionPageQuery(
      { ...wanted, q, labels: labelsFor(q, roles), withOwners: wanted.by !== undefined || looksLikeId(q) },
      roles.size,
    );
  const { data, error, refetch, isPlaceholderData } = useQuery({
    ...queryFor(settled),
    enabled: isEnabled && (wanted.by !== undefined || settled !== ''),
    placeholderData: keepPreviousData,
  });
  return {
    list: data,
    /** Whether `list` is still the previous part. */
    isPrevious: isPlaceholderData,
    error,
    refetch,
    /** Whether `list` is for an earlier search text. */
    isSearching: data?.q !== typed,
    /** Resolves to the first session that the typed text finds. A failure shows in `error` once the text has settled. */
    firstMatch: async (): Promise<SessionView | undefined> =>
      (await client.ensureQueryData(queryFor(typed)).catch(() => undefined))?.matches?.sessions[0],
  };
}

/** Returns the roles that contain a word of the search. The server does not have them in the user's language. */
function labelsFor(
  q: string,
  roles: ReadonlyMap<string, ProductSessionRole>,
): NonNullable<SessionPageBody['labels']> {
  const words = q.toLowerCase().match(/\S+/g) ?? [];
  return [...roles]
    .filter(([, { text }]) => words.some((word) => text.toLowerCase().includes(word)))
    .slice(0, LABELS_MAX)
    .map(([alias, { text }]) => ({ alias, text: text.slice(0, LABEL_MAX) }));
}
