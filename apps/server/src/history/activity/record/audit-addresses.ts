import { FollowedFile } from '../../../storage/files/followed-file.ts';
import type { ClientRegistry } from '../store/client-registry.ts';

/** Number of bytes to read from the end of each audit log at startup. This is about 200,000 lines. */
const TAIL_BYTES = 33_554_432;

/**
 * Matches the session id and client address in a line of ZooKeeper's audit log, after any prefix from the log pattern:
 * `session=0x1…⇥user=bob,10.0.0.7⇥ip=10.0.0.7⇥operation=setData⇥…`. In JSON layouts the tabs are escaped. The server's
 * own operations, such as deleting the ephemeral znodes of an ended session, have no `ip` and do not match.
 */
const LINE =
  /(?<![\w=])session=(0x[0-9a-f]{1,16})(?:\t(?:user=[^\t\n]*\t)?|\\t(?:user=(?:[^\n\\]|\\[^t])*\\t)?)ip=([0-9A-Fa-f.:]+)/g;

/** Returns the address of each session in lines of an audit log. */
export function addressesIn(lines: string): ReadonlyMap<bigint, string> {
  const addresses = new Map<bigint, string>();
  for (const [, session = '', address = ''] of lines.matchAll(LINE)) addresses.set(BigInt(session), address);
  return addresses;
}

/**
 * Tails the audit logs of the ZooKeeper servers and records each session's client address. A server logs only its own
 * clients.
 *
 * @returns a function that stops tailing
 */
export function followAuditLogs(
  paths: readonly string[],
  clients: Pick<ClientRegistry, 'note'>,
  print: (text: string) => void,
): () => Promise<void> {
  const files = paths.map(
    (path) =>
      new FollowedFile({
        path,
        tailBytes: TAIL_BYTES,
        onText(lines) {
          for (const [session, address] of addressesIn(lines)) clients.note(session, address);
        },
        onFault: (cause) =>
          print(cause === null ? `Reading ${path}` : `${path}: ${cause}. Client addresses may be missing`),
      }),
  );
  return async () => {
    await Promise.all(files.map((file) => file.close()));
  };
}
