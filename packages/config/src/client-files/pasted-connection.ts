import { type ClientSettings, clientSettingsOf } from './client-settings.ts';
import { readClientText } from './client-text.ts';
import {
  type ReadingStep,
  type SkippedSetting,
  skip,
  splitServers,
  stepsOf,
  WHOLE_FILE,
  type WrittenSetting,
} from './written-setting.ts';

/** The connection settings in pasted text. */
export interface PastedConnection extends Pick<ClientSettings, 'isTls' | 'sasl' | 'skipped'> {
  readonly connect: string | null;
  /** `user:password`. */
  readonly digest: string | null;
  readonly steps: readonly ReadingStep[];
}

/** `jute.maxbuffer` needs no field, because the dashboard tries what the servers accept. */
const USED = ['jute.maxbuffer', 'connect', 'digest', 'client.secure', 'sasl.client', 'sasl.clientconfig'];
/** Parts of a setting that is reported already: of a store, or of a Kerberos login. */
const PARTS = /^ssl\..*Store\.(?:password|type)$|^(?:keytab|principal)$/;
const NEEDS_FILE = /\.(?:location|passwordPath|config|conf)$|^kerberos\./;

/**
 * Reads text from a page. Settings that would make this process read a file or use its Kerberos tickets are skipped.
 * @throws ConfigError
 */
export async function readPastedConnection(text: string, wantsTls: boolean): Promise<PastedConnection> {
  const found = await readClientText(text, 'text', wantsTls);
  const { keys, isTls, sasl, kerberos, skipped } = clientSettingsOf([found]);
  const unused = [...keys]
    .filter(([key]) => !USED.includes(key) && !PARTS.test(key))
    .map(([key, each]) => skip(each, NEEDS_FILE.test(key) ? 'localFile' : 'unsupported'));
  // The page says itself that a text names no server.
  const isNew = ({ key }: SkippedSetting): boolean =>
    key !== WHOLE_FILE && !unused.some((each) => each.key === key);
  const named = namedServers(keys.get('connect'), found.assumedLocal ?? []);
  return {
    connect: named.connect,
    digest: keys.get('digest')?.value ?? null,
    isTls,
    sasl,
    steps: stepsOf([...keys].flatMap(([key, each]) => (USED.includes(key) ? each : []))),
    skipped: [
      ...named.skipped,
      ...skipped.filter(isNew),
      ...unused,
      ...(kerberos === null ? [] : [skip(kerberos.from, 'localFile')]),
    ],
  };
}

/** Leaves out servers without a host. They would mean this machine, where another ensemble may run. */
function namedServers(
  connect: WrittenSetting | undefined,
  unnamed: readonly WrittenSetting[],
): Pick<PastedConnection, 'connect' | 'skipped'> {
  if (connect === undefined) return { connect: null, skipped: [] };
  if (unnamed.length === 0) return { connect: connect.value, skipped: [] };
  const { scheme, hosts, rest } = splitServers(connect.value);
  const left = new Set(unnamed.map(({ value }) => value));
  const named = hosts.filter((host) => !left.has(host));
  return {
    connect: named.length === 0 ? null : scheme + named.join(',') + rest,
    skipped: unnamed.map((each) => skip(each, 'noHost')),
  };
}
