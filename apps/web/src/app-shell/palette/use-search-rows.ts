import { useNavigate } from '@tanstack/react-router';
import { isPublicSearch } from '@vivarium/contract';
import { useSessionPage } from '../../pages/sessions/use-session-page.ts';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { currentEnsemble, isHome } from '../../shared/http/address.ts';
import { displayPath } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { useNodeSearch } from '../../shared/ui/controls/use-node-search.ts';
import { focusAfter } from '../../shared/ui/keyboard/navigation-focus.ts';
import type { TreeSearch } from '../../shared/url/tree-search.ts';
import type { PaletteCommand } from './commands.ts';
import { usePaletteTexts } from './en.ts';

const NODES_MAX = 50;
/** Number of znodes above the sessions, which a long list would push out of view. */
const FIRST_NODES = 8;
const SESSIONS_MAX = 4;

/** Whether a text is worth a search. A single letter matches nearly everything, but one Chinese character is a word. */
const isSearchable = (text: string): boolean => /..|\P{ASCII}/u.test(text);

interface FoundRows {
  readonly found: readonly PaletteCommand[];
  /** Says how many znodes match; null if none does. */
  readonly count: string | null;
}

/**
 * Returns palette rows for the typed text: matching znodes, matching sessions, and a row that searches the whole tree.
 * Fetches nothing if the text starts with `/` (`usePathRows` completes paths) or `>` (commands).
 */
export function useSearchRows(typed: string): FoundRows {
  const t = usePaletteTexts();
  const navigate = useNavigate();
  const nameOfMember = useMemberName();
  const trimmed = typed.trim();
  const text = isHome || /^[/>]/.test(trimmed) || !isSearchable(trimmed) ? '' : trimmed;
  // Do not link to Search with text that may be a session id. It is a credential and must not appear in a URL.
  const name = isPublicSearch(text) ? text : '';
  const { paths, total } = useNodeSearch(text);
  const idOf = useSessionId();
  const roles = useSessionRoles({ isEnabled: text !== '' && sourceHas('sessions') });
  const { list, isSearching } = useSessionPage(text, {}, roles, text !== '' && sourceHas('sessions'));
  if (text === '') return { found: [], count: null };
  const memberName = (id: number | null) => (id === null ? '' : nameOfMember(id));
  const roleOf = (alias: string) => roles.get(alias)?.text ?? '';
  // List sessions whose role matches first. "broker 3" also matches other brokers that have a 3 in their address.
  const rank = (alias: string) => (roleOf(alias).toLowerCase().endsWith(text.toLowerCase()) ? 0 : 1);
  const matches = isSearching ? [] : (list?.matches?.sessions ?? []);
  const matched = matches.toSorted((a, b) => rank(a.alias) - rank(b.alias));
  const open = (search: TreeSearch) => () =>
    void focusAfter(navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search }));
  const nodes = paths
    .slice(0, NODES_MAX)
    .map((path) => ({ id: path, text: displayPath(path), run: open({ path }) }));
  const inTree = [
    ...(nodes.length > 1 ? [{ id: 'matches', text: t('inTree'), run: open({ q: name }) }] : []),
    { id: 'search', text: t('search', { text: name }), run: open({ q: name, values: '1' }) },
  ];
  const commands = [
    ...nodes.slice(0, FIRST_NODES),
    ...matched.slice(0, SESSIONS_MAX).map(({ alias, address, member }) => ({
      id: `session ${alias}`,
      text: t('session', { alias: idOf(alias) }),
      note: [`${roleOf(alias)} ${address ?? ''}`.trim(), memberName(member)].filter(Boolean).join(' → '),
      run: () =>
        void navigate({ to: '/c/$conn/sessions', params: { conn: currentEnsemble }, search: { id: alias } }),
    })),
    ...nodes.slice(FIRST_NODES),
    ...(name === '' ? [] : inTree),
  ];
  const n = nodes.length;
  const count = t(total === null ? 'nodes.atLeast' : total > n ? 'nodes.of' : 'nodes', {
    n,
    total: total ?? n,
  });
  return { found: commands, count: n === 0 ? null : count };
}
