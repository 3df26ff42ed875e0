import { ConfigError } from '@vivarium/config';
import { buildZooConfig } from '../config/build-zoo-config.ts';
import { readMemberConfig } from '../config/member-settings.ts';
import { withoutPrefix } from '../config/read-zoo-config.ts';
import { type Setting, SettingsReader } from '../config/settings.ts';

/**
 * zoo.cfg keys that users may not set, because Vivarium sets them itself. `remedy` is a hint for the error message,
 * such as which `vivarium up` flag to use instead.
 */
const DECIDED: readonly (readonly [key: RegExp, remedy: string])[] = [
  [/^(dataDir|dataLogDir)$/, 'each member has its own directory; use --data'],
  [/^clientPort$/, 'each member has its own port; use --client-port'],
  [/^clientPortAddress$/, 'members listen on 127.0.0.1 only'],
  [
    /^(server\..*|group\..*|weight\..*|dynamicConfigFile|standaloneEnabled|peerType)$/,
    'Vivarium generates the server lines; use --members, --observers and --quorum-port',
  ],
];
const PLACE = '--set';

/**
 * Checks zoo.cfg keys that a user has chosen for embedded members, before anything is started.
 *
 * @throws ConfigError for a key that Vivarium sets itself, an unknown key or a value that zoo.cfg must not have
 */
export function checkChosenSettings(chosen: Readonly<Record<string, string>>): void {
  const settings = new Map<string, Setting>();
  const example = {
    dataDir: '/',
    clientPort: '1',
    initLimit: '10',
    syncLimit: '5',
    'server.1': '127.0.0.1:2:3',
    'server.2': '127.0.0.1:4:5',
    'server.3': '127.0.0.1:6:7',
  };
  for (const [key, value] of Object.entries(example)) settings.set(key, { value, place: 'an example' });
  for (const [written, value] of Object.entries(chosen)) {
    const key = withoutPrefix(written);
    const decided = DECIDED.find(([pattern]) => pattern.test(key));
    if (decided !== undefined) throw new ConfigError(`${PLACE}: ${key} cannot be set: ${decided[1]}`);
    settings.set(key, { value: value.trim(), place: PLACE });
  }
  const checked = new SettingsReader(settings);
  buildZooConfig(checked, null, () => new Map(), 1);
  const unknown = checked.unknownKeys.find(({ place }) => place === PLACE);
  if (unknown !== undefined) throw new ConfigError(unknown.warning);
}

/** Returns the `jute.maxbuffer` of members with these settings, bytes. */
export function maxBufferBytesOf(chosen: Readonly<Record<string, string>>): number {
  const settings = new Map<string, Setting>();
  for (const [written, value] of Object.entries(chosen)) {
    const key = withoutPrefix(written);
    if (key === 'jute.maxbuffer') settings.set(key, { value: value.trim(), place: PLACE });
  }
  return readMemberConfig(new SettingsReader(settings)).maxBufferBytes;
}

/**
 * Optional ports whose numbers must differ between members.
 * - `port`, `host`: the zoo.cfg keys of the port number and of the listen address.
 * - `needs`: the zoo.cfg key that enables the port.
 * - `usual`: the default port number.
 */
const OWN_PORTS = [
  { port: 'secureClientPort', host: 'secureClientPortAddress', needs: 'secureClientPort', usual: '' },
  {
    port: 'metricsProvider.httpPort',
    host: 'metricsProvider.httpHost',
    needs: 'metricsProvider.className',
    usual: '7000',
  },
  // The default is 8081, because the dashboard uses 8080.
  { port: 'admin.serverPort', host: 'admin.serverAddress', needs: 'admin.enableServer', usual: '8081' },
] as const;

/**
 * Adapts the user's settings to one member. Adds the member's index to each port in `OWN_PORTS`, because all members
 * run on one machine. These ports listen on `host` unless the user has set an address.
 *
 * @param at index of the member, starting at 0
 */
export function settingsOfMember(
  chosen: Readonly<Record<string, string>>,
  at: number,
  host: string,
): Record<string, string> {
  const own = Object.fromEntries(Object.entries(chosen).map(([key, value]) => [withoutPrefix(key), value]));
  for (const each of OWN_PORTS) {
    if (own[each.needs] === undefined) continue;
    const first = own[each.port] ?? each.usual;
    // Leave 0 (any free port) unchanged, and also invalid values, which validation rejects later.
    if (/^[1-9][0-9]*$/.test(first)) own[each.port] = String(Number(first) + at);
    own[each.host] ??= host;
  }
  return own;
}
