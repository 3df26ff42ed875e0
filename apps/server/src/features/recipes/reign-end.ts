import type { NoticeFacts, RecipeReign, TxnView } from '@vivarium/contract';
import type { SessionEnds } from '../../source/sessions/session-ends.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';

/** Returns how the leader of an election lost its znode; null if that is unknown. */
export type LeadershipEndLookup = (
  reigned: Pick<RecipeReign, 'path' | 'session' | 'token'>,
) => RecipeReign['end'];

/** Returns why the session with this alias lost its znode in a group at `atMs`, as far as that is known. */
export type DepartureOf = (
  path: string,
  session: string,
  atMs: number,
) => Pick<Extract<NoticeFacts, { what: 'left' }>, 'how' | 'host'>;

const DELETES = new Set(['delete', 'deleteContainer', 'multi']);
const NO_TOKEN = '0x0';

/** Explains the loss of a znode by a delete among the `latest` transactions, or else by the end of its session. */
export function explainLosses(
  ends: SessionEnds,
  aliases: Pick<SessionAliases, 'idOf'>,
  latest: () => readonly TxnView[],
): { readonly endOf: LeadershipEndLookup; readonly departureOf: DepartureOf } {
  const endOf: LeadershipEndLookup = ({ path, session, token }) => {
    const id = session === null ? null : aliases.idOf(session);
    const how = id === null ? null : ends.endOf(id);
    const ended = how === null ? null : { how, by: null };
    const txn = latest().findLast(({ op, paths }) => DELETES.has(op) && paths.includes(path));
    if (txn === undefined || BigInt(txn.zxid) <= BigInt(token)) return ended;
    // A multi may only have changed the znode. Without a token, the delete may be that of an earlier znode.
    if (ended !== null && (txn.op === 'multi' || token === NO_TOKEN)) return ended;
    return { how: 'deleted', by: txn.session === session ? null : txn.session };
  };
  const departureOf: DepartureOf = (path, session, atMs) => {
    const id = aliases.idOf(session);
    const unheard = id === null ? null : ends.unheardAt(id, atMs);
    const how = endOf({ path, session, token: NO_TOKEN })?.how ?? (unheard && 'silent');
    return { ...(how && { how }), ...(unheard?.host ? { host: unheard.host } : {}) };
  };
  return { endOf, departureOf };
}
