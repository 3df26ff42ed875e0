/** A key and its value, as a file or a variable has them. */
export interface WrittenSetting {
  readonly key: string;
  readonly value: string;
  /** Such as `server.properties line 3`. */
  readonly place: string;
}

const REASONS = {
  unknown: 'unknown key',
  unsupported: 'Vivarium does not support this setting',
  variable: 'its value comes from a variable or another file; enter the value directly',
  ofServer: 'it is a server setting; give the client its own certificates or credentials',
  tlsOff: 'TLS is not enabled; set zookeeper.client.secure=true',
  turnedOff: 'another setting disables or overrides it',
  noSection:
    'the JAAS file has no "Client" section, so SASL is not configured; choose another section with zookeeper.sasl.clientconfig=NAME',
  empty: 'it contains no ZooKeeper client settings',
  loopback:
    'it is reachable only from the member itself, so Vivarium uses the hosts in the server lines, with the TLS port if one is set',
  noHost: "it has no host name, and 0.0.0.0 cannot be used as one; enter the server's reachable host name",
  noLogin: 'Kerberos is not configured; add a JAAS file or --kerberos',
  localFile: 'it refers to a local file, which is allowed only in flags and configuration files',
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
