type Program =
  | 'df'
  | 'du'
  | 'getent'
  | 'grep'
  | 'iostat'
  | 'jstat'
  | 'keytool -list'
  | 'ls'
  | 'lsof'
  | 'nc -z'
  | 'pgrep'
  | 'ss'
  | 'tail'
  | 'vivarium doctor'
  | 'vivarium open'
  | 'vivarium status';

/** The commands of ZooKeeper's shell that only read. */
type ReadingShellCommand = 'get' | 'getAcl' | 'getAllChildrenNumber' | 'listquota' | 'ls' | 'stat';

/** A text to copy that changes nothing: a command that only reads, or a page to read. */
export type Look =
  | `${Program | ReadingShellCommand} ${string}`
  | 'echo cons | nc HOST PORT'
  | `https://${string}`;

/** Returns a search in a member's folder of logs. zkServer.sh writes to `.out`, and most packages to `.log`. */
export function inServerLog(pattern: string): Look {
  return `grep -shE '${pattern}' zookeeper*.out zookeeper*.log | tail -n 20`;
}

export const LAST_ERRORS: Look = inServerLog('WARN|ERROR');
export const OPEN_FILES: Look = 'vivarium open DATA_DIR,DATA_LOG_DIR';
export const SERVER_LINES: Look = "grep '^server' zoo.cfg*";
export const HEAP_FLAGS: Look = "pgrep -af QuorumPeerMain | grep -o -e '-Xmx[^ ]*'";

/** Returns the `copy` of a finding. */
export function lookAt(copy: Look): { readonly copy: string } {
  return { copy };
}
