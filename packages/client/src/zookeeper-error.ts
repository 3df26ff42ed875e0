import { ErrorCode } from '@vivarium/jute';

interface Explanation {
  /** Constant in Java's KeeperException.Code. */
  readonly codeName: string;
  /** Name that Java's exception and zkCli.sh print. */
  readonly keeperName: string;
  /** Explains the error and suggests a fix. */
  readonly words: string;
}

const OUTCOME_UNKNOWN =
  'The connection was lost before the reply arrived. A write may or may not have been applied, so read before you retry.';

const EXPLANATIONS: Readonly<Record<number, readonly [string, string, string]>> = {
  [ErrorCode.systemError]: ['SYSTEMERROR', 'SystemError', 'The server failed. Check its log.'],
  [ErrorCode.runtimeInconsistency]: [
    'RUNTIMEINCONSISTENCY',
    'RuntimeInconsistency',
    "Not applied because another operation in the same transaction failed. Check that operation's error.",
  ],
  [ErrorCode.dataInconsistency]: [
    'DATAINCONSISTENCY',
    'DataInconsistency',
    'The server found corrupt data. Check its log and compare its data with the other members.',
  ],
  [ErrorCode.connectionLoss]: ['CONNECTIONLOSS', 'ConnectionLoss', OUTCOME_UNKNOWN],
  [ErrorCode.marshallingError]: [
    'MARSHALLINGERROR',
    'MarshallingError',
    'The request is too large or the server could not read it. Keep it below jute.maxbuffer.',
  ],
  [ErrorCode.unimplemented]: [
    'UNIMPLEMENTED',
    'Unimplemented',
    'The server does not support this operation or has it disabled. TTL znodes require extendedTypesEnabled=true on the server.',
  ],
  [ErrorCode.operationTimeout]: [
    'OPERATIONTIMEOUT',
    'OperationTimeout',
    'The server did not finish in time. Check whether the operation took effect, then try again.',
  ],
  [ErrorCode.badArguments]: [
    'BADARGUMENTS',
    'BadArguments',
    'The path, mode or another argument is invalid. Check its spelling.',
  ],
  [ErrorCode.newConfigNoQuorum]: [
    'NEWCONFIGNOQUORUM',
    'NewConfigNoQuorum',
    'The new configuration has no quorum that is connected and in sync. Start its members first.',
  ],
  [ErrorCode.reconfigInProgress]: [
    'RECONFIGINPROGRESS',
    'ReconfigInProgress',
    'Another reconfiguration is in progress. Wait for it to finish, read the configuration, then try again.',
  ],
  [ErrorCode.apiError]: [
    'APIERROR',
    'APIError',
    'The server rejected the request without giving a reason. Check its log.',
  ],
  [ErrorCode.noNode]: ['NONODE', 'NoNode', 'The znode does not exist. Create it (or its parent) first.'],
  [ErrorCode.noAuth]: [
    'NOAUTH',
    'NoAuth',
    "The znode's ACL does not allow this. Add credentials that the ACL accepts.",
  ],
  [ErrorCode.badVersion]: [
    'BADVERSION',
    'BadVersion',
    'The znode has changed since that version. Read it again before you retry.',
  ],
  [ErrorCode.noChildrenForEphemerals]: [
    'NOCHILDRENFOREPHEMERALS',
    'NoChildrenForEphemerals',
    'The parent is ephemeral and cannot have children. Choose a persistent parent.',
  ],
  [ErrorCode.nodeExists]: [
    'NODEEXISTS',
    'NodeExists',
    'The znode already exists. Set its data instead, or choose another name.',
  ],
  [ErrorCode.notEmpty]: ['NOTEMPTY', 'NotEmpty', 'The znode has children. Delete them first.'],
  [ErrorCode.sessionExpired]: [
    'SESSIONEXPIRED',
    'SessionExpired',
    'The session has ended, and its ephemeral znodes are gone. Open a new client.',
  ],
  [ErrorCode.invalidCallback]: [
    'INVALIDCALLBACK',
    'InvalidCallback',
    'The callback is not valid. Pass a function, or omit it.',
  ],
  [ErrorCode.invalidACL]: [
    'INVALIDACL',
    'InvalidACL',
    'The ACL is empty or contains a scheme or ID that the server does not accept. Check it, or authenticate before you use "auth".',
  ],
  [ErrorCode.authFailed]: [
    'AUTHFAILED',
    'AuthFailed',
    'The server rejected the credentials. Check the scheme and ID, then open a new client.',
  ],
  [ErrorCode.sessionMoved]: [
    'SESSIONMOVED',
    'SessionMoved',
    'The session has moved to another server. Use that connection.',
  ],
  [ErrorCode.notReadOnly]: [
    'NOTREADONLY',
    'NotReadOnly',
    'This member has no quorum and is read-only. Try again when the ensemble has a leader.',
  ],
  [ErrorCode.ephemeralOnLocalSession]: [
    'EPHEMERALONLOCALSESSION',
    'EphemeralOnLocalSession',
    'A local session cannot own ephemeral znodes. Enable localSessionsUpgradingEnabled on the server.',
  ],
  [ErrorCode.noWatcher]: [
    'NOWATCHER',
    'NoWatcher',
    'The watch does not exist. Check its path and type. A one-shot watch is removed when it fires.',
  ],
  [ErrorCode.requestTimeout]: [
    'REQUESTTIMEOUT',
    'RequestTimeout',
    "No reply arrived before the request's deadline. A write may still be applied, so read before you retry.",
  ],
  [ErrorCode.reconfigDisabled]: [
    'RECONFIGDISABLED',
    'ReconfigDisabled',
    'Reconfiguration is disabled. It requires reconfigEnabled=true on every server.',
  ],
  [ErrorCode.sessionClosedRequireSaslAuth]: [
    'SESSIONCLOSEDREQUIRESASLAUTH',
    'SessionClosedRequireSaslAuth',
    'The server requires every session to authenticate first. Add credentials for the scheme that it enforces.',
  ],
  [ErrorCode.quotaExceeded]: [
    'QUOTAEXCEEDED',
    'QuotaExceeded',
    'This write would exceed a hard quota. Raise the quota or delete znodes in its subtree.',
  ],
  [ErrorCode.throttledOp]: [
    'THROTTLEDOP',
    'ThrottledOp',
    'Too many requests are waiting. Wait for replies before you send more.',
  ],
};

/** Returns the names and the explanation of a code. An unknown code is named by its number. */
export function explain(code: number): Explanation {
  const found = EXPLANATIONS[code];
  if (found === undefined) {
    return {
      codeName: `CODE${code}`,
      keeperName: `Code${code}`,
      words: `The server returned the undocumented error code ${code}. Check its log.`,
    };
  }
  return { codeName: found[0], keeperName: found[1], words: found[2] };
}

/** A failed request: refused by the server, or ended by this client (connection, session, deadline). */
export class ZooKeeperError extends Error {
  override readonly name: string = 'ZooKeeperError';
  /** ZooKeeper's error number, such as -101. */
  readonly code: number;
  /** Name of the constant in Java's KeeperException.Code, such as NONODE. */
  readonly codeName: string;
  /** Name of the error as Java's exceptions and zkCli.sh print it, such as NoNode. */
  readonly keeperName: string;
  /** Path as the caller wrote it, without the chroot; null if the request has no path. */
  readonly path: string | null;
  /** True if the write may have been applied despite the error: it may have been sent, but no reply arrived. */
  readonly outcomeUnknown: boolean;
  /** Explains the error and suggests a fix. */
  readonly words: string;

  constructor(code: number, path: string | null = null, outcomeUnknown = false, words: string | null = null) {
    const found = explain(code);
    super(`${found.keeperName}${path === null ? '' : ` for ${path}`}: ${words ?? found.words}`);
    this.words = words ?? found.words;
    this.code = code;
    this.codeName = found.codeName;
    this.keeperName = found.keeperName;
    this.path = path;
    this.outcomeUnknown = outcomeUnknown;
  }
}

/** A refused transaction: none of its operations was applied. */
export class MultiError extends ZooKeeperError {
  override readonly name = 'MultiError';
  /** Index of the operation that failed, counted from 0. */
  readonly failedIndex: number;
  /** Error code of each operation: 0 (OK) before the failed operation, -2 (RUNTIMEINCONSISTENCY) after it. */
  readonly codes: readonly number[];

  constructor(codes: readonly number[], failedIndex: number, path: string | null) {
    const code = codes[failedIndex] ?? ErrorCode.systemError;
    const which = `Operation ${failedIndex + 1} of ${codes.length} failed, so no part of the transaction was applied.`;
    super(code, path, false, `${explain(code).words} ${which}`);
    this.codes = codes;
    this.failedIndex = failedIndex;
  }
}
