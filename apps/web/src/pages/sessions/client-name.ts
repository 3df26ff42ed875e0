import type { SessionView } from '@vivarium/contract';
import { hostOf } from '@vivarium/contract';
import type { ProductSessionRole } from '../../shared/applications/session-roles.ts';
import { displayPath, escapeInvisible, parentOf, shortPath } from '../../shared/path.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';

const PATH_CHARS = 30;
/**
 * Matches the path of a sequential node, as in a lock, election or queue. A client that owns such a node is named after
 * the node's parent, which is more descriptive.
 */
const NUMBERED = /\d{10}$/;

export interface ClientName {
  readonly text: string;
  /** The whole path or the role, for a tooltip. */
  readonly whole: string;
  /** Whether the name is a path or an address. Those are shown in the monospace font. */
  readonly isCode: boolean;
}

/**
 * Returns a client's display name. Prefers its role, then the path of a znode that it owns, then its host. Returns null
 * if none of these is known.
 */
export function clientName(
  { holds, address }: Pick<SessionView, 'holds' | 'address'>,
  role: ProductSessionRole | undefined,
): ClientName | null {
  if (role !== undefined) return { text: role.text, whole: role.text, isCode: false };
  if (holds !== undefined) {
    const path = NUMBERED.test(holds) ? parentOf(holds) : holds;
    return { text: shortPath(displayPath(path), PATH_CHARS), whole: escapeInvisible(path), isCode: true };
  }
  return address === null ? null : { text: hostOf(address), whole: address, isCode: true };
}

/** Returns a function that gives a session's id as client logs print it, or a placeholder if the user may not see ids. */
export function useShownId(): (session: Pick<SessionView, 'id' | 'alias'>) => string {
  const idOf = useSessionId();
  return ({ id, alias }) => id ?? idOf(alias);
}
