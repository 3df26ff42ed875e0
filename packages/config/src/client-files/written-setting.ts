/** A key and its value, as a file or a variable has them. */
export interface WrittenSetting {
  readonly key: string;
  readonly value: string;
  /** Such as `server.properties line 3`. */
  readonly place: string;
}

const REASONS = {
  unknown: 'this key is not known',
  unsupported: 'Vivarium does not support this setting',
  variable: 'its value comes from a variable or another file; write the value itself',
  ofServer: 'it configures the server; give the client its own certificates or login',
  tlsOff: 'TLS is not turned on; set zookeeper.client.secure=true',
  turnedOff: 'another setting turns it off or replaces it',
  noSection:
    'the JAAS file has no section "Client", so there is no SASL login; choose another with zookeeper.sasl.clientconfig=NAME',
  empty: 'it has no setting for a ZooKeeper client',
  loopback:
    'only each member itself can reach it, so the hosts of the server lines are used, with the TLS port if there is one',
  noHost: 'it names no host, and 0.0.0.0 is none; write the name under which this server is reached',
  noLogin: 'no Kerberos login is configured; add a JAAS file or --kerberos',
  localFile: 'it needs a file of this machine, which only flags and files may name',
} as const;

/** The key of a skipped setting that stands for everything in its file. */
export const WHOLE_FILE = 'the file';

/** A setting that concerns the connection but has no effect. It never holds the value, which may be a password. */
export interface SkippedSetting {
  readonly key: string;
  readonly place: string;
  readonly why: keyof typeof REASONS;
}

export function skip(
  { key, place }: Omit<SkippedSetting, 'why'>,
  why: SkippedSetting['why'],
): SkippedSetting {
  return { key, place, why };
}

/** Returns the warning for a skipped setting. */
export function skippedText({ key, place, why }: SkippedSetting): string {
  return `${place}: ${key} is not used: ${REASONS[why]}`;
}

/** The result of one format's reader. `settings` has the keys of `client-keys.ts`; the last of a key counts. */
export interface ParsedSettings {
  readonly settings: readonly (readonly [key: string, setting: WrittenSetting])[];
  readonly skipped: readonly SkippedSetting[];
  /** An address that is skipped because it contains a variable, as it is written. */
  readonly variableAddress?: string;
  /** Servers of `connect` that are right only on the machine that the file is from, as the values of their settings. */
  readonly assumedLocal?: readonly WrittenSetting[];
}

/** Splits a connect string into a prefix such as `zookeeper://`, its servers, and its chroot or query. */
export function splitServers(text: string): { scheme: string; hosts: string[]; rest: string } {
  const [, scheme = '', servers = '', rest = ''] = /^(\w+:\/\/)?([^/?]*)(.*)$/s.exec(text) ?? [];
  const hosts = servers.split(',').map((host) => host.trim());
  return { scheme, hosts: hosts.filter(Boolean), rest };
}

/** Formats `host:port`, with an IPv6 address in brackets. */
export function hostAndPort(host: string, port: string): string {
  return host.includes(':') && !host.startsWith('[') ? `[${host}]:${port}` : `${host}:${port}`;
}
