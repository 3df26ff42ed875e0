import { type ClientOrder, englishReason, type Notice, type Reason } from '@vivarium/engine';
import { hex64 } from '@vivarium/jute';

// These lines contain Apache's words for the same events, because operators and their alerts search for those.

/** Returns the log line for a notice of the member. */
export function noticeLine(notice: Notice): string {
  return notice.type === 'sessionExpiring'
    ? `Expiring session ${hex64(notice.session)}, timeout of ${notice.timeoutMs}ms exceeded`
    : `Quota exceeded: ${notice.prefix} ${notice.of}=${notice.value} limit=${notice.limit}`;
}

/** Returns the log line for a connection that the member closes. `client` is its `host:port`. */
export function closingLine(
  client: string,
  { reason, expired }: Extract<ClientOrder, { type: 'close' }>,
): string {
  const why = englishReason(reason);
  if (expired !== undefined)
    return `Closed socket connection for client /${client} which had sessionid ${hex64(expired)}: ${why}`;
  return withApacheWords(`closing the connection from ${client}: ${why}`, reason);
}

/** Appends Apache's words for `reason` to a line, if it has any. */
export function withApacheWords(line: string, reason: Reason): string {
  switch (reason.code) {
    case 'frameTooLong':
      return `${line} (Len error)`;
    case 'clientAhead':
    case 'noLeaderForWrites':
      return `${line} (Refusing session request)`;
    case 'sessionRefused':
      return `${line} (Invalid session ${reason.session})`;
    case 'authenticationFailed':
      return `${line} (Authentication failed for scheme: ${reason.scheme})`;
    case 'storageFailed':
      return reason.errno === 'ENOSPC' ? `${line} (No space left on device)` : line;
    default:
      return line;
  }
}
