import {
  authPacket,
  type ByteReader,
  decodeText,
  ErrorCode,
  NO_ZXID,
  SaslError,
  saslToken,
  ZERO_ZXID,
} from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import { endReply, startReply, writeEmptyReply } from '../pipeline/reply.ts';
import type { ServerState } from '../pipeline/server-state.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { EnsembleLogins } from '../ports/view.ts';
import type { Connection } from '../session/connection.ts';
import { type AuthId, authenticate } from '../tree/acl.ts';

const NOTHING = new Uint8Array();

/** Reason for closing the connection after the reply; null if the connection stays open. */
export type CloseAfterReply = Reason | null;

/**
 * Handles an auth request: adds its identities to the connection. Replies ahead of queued requests, like Apache. Throws
 * JuteError.
 */
export function answerAuth(
  state: ServerState,
  connection: Connection,
  xid: number,
  reader: ByteReader,
  outbox: Outbox,
): CloseAfterReply {
  const { scheme, auth } = authPacket.read(reader);
  const { ensembleNames = null } = state.config;
  if (scheme === 'ensemble' && ensembleNames !== null) {
    const outcome = ensembleLogin(ensembleNames, auth);
    state.statistics.ensembleLogins[outcome]++;
    // Do not reply to a wrong name. AuthFailed would end the client, which should try its next server instead.
    if (outcome === 'failed') return { code: 'authenticationFailed', scheme };
    answerEmpty(state, connection, xid, ZERO_ZXID, ErrorCode.ok, outbox);
    return null;
  }
  const added = authenticate(scheme, auth, state.config);
  const err = added === null ? ErrorCode.authFailed : ErrorCode.ok;
  answerEmpty(state, connection, xid, ZERO_ZXID, err, outbox);
  if (added === null) {
    state.statistics.authFailed++;
    return { code: 'authenticationFailed', scheme };
  }
  identify(connection, added);
  return null;
}

/** Checks the name of the ensemble that a client expects. Source: Apache's EnsembleAuthenticationProvider. */
function ensembleLogin(names: readonly string[], given: Uint8Array | null): keyof EnsembleLogins {
  if (given === null || given.length === 0 || names.length === 0) return 'skipped';
  return names.includes(decodeText(given, 0, given.length)) ? 'succeeded' : 'failed';
}

function identify(connection: Connection, added: readonly AuthId[]): void {
  const missing = added.filter(
    (each) => !connection.ids.some((held) => held.scheme === each.scheme && held.id === each.id),
  );
  if (missing.length > 0) connection.ids = [...connection.ids, ...missing];
}

/**
 * Handles one step of a SASL login, and adds the user to the connection on success. If SASL is not configured,
 * replies with a null token and no error. Source: Apache's ZooKeeperServer.processSasl. Throws JuteError.
 */
export function answerSasl(
  state: ServerState,
  connection: Connection,
  xid: number,
  reader: ByteReader,
  outbox: Outbox,
): CloseAfterReply {
  const { token } = saslToken.read(reader);
  const { sasl = null, enforceAuthEnabled, enforceAuthSchemes } = state.config;
  if (sasl === null) {
    replyToken(state, connection, xid, null, outbox);
    return null;
  }
  connection.sasl ??= sasl.begin();
  let answer: Uint8Array | null = null;
  try {
    answer = connection.sasl.answer(token ?? NOTHING);
  } catch (error) {
    if (!(error instanceof SaslError)) throw error;
    state.statistics.authFailed++;
    const isRequired = enforceAuthEnabled && enforceAuthSchemes.includes('sasl');
    if (isRequired || !sasl.keepsFailed) {
      const err = isRequired ? ErrorCode.sessionClosedRequireSaslAuth : ErrorCode.authFailed;
      replyToken(state, connection, xid, null, outbox, err);
      return { code: 'authenticationFailed', scheme: 'sasl' };
    }
  }
  const { user } = connection.sasl;
  if (user !== null) identify(connection, [{ scheme: 'sasl', id: user }]);
  if (user !== null && sasl.superUsers.has(user)) identify(connection, [{ scheme: 'super', id: '' }]);
  replyToken(state, connection, xid, answer, outbox);
  return null;
}

function replyToken(
  state: ServerState,
  connection: Connection,
  xid: number,
  token: Uint8Array | null,
  outbox: Outbox,
  err: ErrorCode = ErrorCode.ok,
): void {
  const writer = outbox.replyTo(connection.id);
  const start = startReply(writer, xid, ZERO_ZXID, err);
  saslToken.write(writer, { token });
  state.statistics.responded(endReply(writer, start));
  connection.sent++;
}

/** True unless `enforce.auth` requires a scheme that none of the IDs has. */
export function meetsEnforcedAuth(config: ServerState['config'], ids: readonly AuthId[]): boolean {
  return !config.enforceAuthEnabled || ids.some((held) => config.enforceAuthSchemes.includes(held.scheme));
}

/** Replies with an error and returns false if authentication is enforced and the client has not authenticated. */
export function mayAsk(state: ServerState, connection: Connection, xid: number, outbox: Outbox): boolean {
  if (meetsEnforcedAuth(state.config, connection.ids)) return true;
  answerEmpty(state, connection, xid, ZERO_ZXID, ErrorCode.sessionClosedRequireSaslAuth, outbox);
  return false;
}

/** Replies that the operation does not exist. */
export function answerUnimplemented(
  state: ServerState,
  connection: Connection,
  xid: number,
  outbox: Outbox,
): void {
  answerEmpty(state, connection, xid, NO_ZXID, ErrorCode.unimplemented, outbox);
}

function answerEmpty(
  state: ServerState,
  connection: Connection,
  xid: number,
  zxid: typeof NO_ZXID,
  err: ErrorCode,
  outbox: Outbox,
): void {
  state.statistics.responded(writeEmptyReply(outbox.replyTo(connection.id), xid, zxid, err));
  connection.sent++;
}
