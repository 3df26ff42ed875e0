import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { apacheVersionClassPath, hasApacheVersion } from './apache-versions.ts';

/** `apache` is Debian's release; `apache-3.6.4` is a release fetched by `installApacheVersion`. */
export type ServerKind = 'vivarium' | 'apache' | `apache-${string}`;

export interface Command {
  readonly file: string;
  readonly args: readonly string[];
}

const jars = '/usr/share/java';
const launcher = fileURLToPath(new URL('../../apps/cli/bin/vivarium.js', import.meta.url));

/**
 * Class path of Debian's ZooKeeper. It adds a logger that writes to stderr. It also adds the Netty jars that the TLS
 * port needs, because the manifest of zookeeper.jar omits them.
 */
export const apacheClassPath = ['zookeeper', 'slf4j-simple', 'netty-codec', 'netty-resolver']
  .map((name) => `${jars}/${name}.jar`)
  .join(':');

/** Our script with the same commands as Apache's zkServer.sh. */
export const vivariumScript = fileURLToPath(new URL('../../apps/cli/bin/zkServer.sh', import.meta.url));

/** Command that runs Vivarium's CLI, without arguments. */
export const vivariumCommand: Command = { file: process.execPath, args: [launcher] };

/** Returns whether this kind of server is installed (Apache's) or built (ours) on this machine. */
export function isAvailable(kind: ServerKind): boolean {
  const version = versionOf(kind);
  if (version !== null) return hasApacheVersion(version);
  return existsSync(kind === 'apache' ? `${jars}/zookeeper.jar` : launcher);
}

function versionOf(kind: ServerKind): string | null {
  return kind.startsWith('apache-') ? kind.slice('apache-'.length) : null;
}

/** Returns the command that runs a server in the foreground from a zoo.cfg. */
export function serverCommand(kind: ServerKind, configPath: string, flags: readonly string[] = []): Command {
  if (kind !== 'vivarium') {
    const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
    const version = versionOf(kind);
    const classPath = version === null ? apacheClassPath : apacheVersionClassPath(version);
    return { file: 'java', args: ['-Dfile.encoding=UTF-8', ...flags, '-cp', classPath, main, configPath] };
  }
  return { file: process.execPath, args: [launcher, 'server', 'start-foreground', configPath, ...flags] };
}
