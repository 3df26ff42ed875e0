import { basename, resolve } from 'node:path';
import {
  ConfigError,
  cutProperties,
  MalformedEscape,
  parseProperties,
  systemProperties,
} from '@vivarium/config';
import { buildZooConfig } from './build-zoo-config.ts';
import { folderWarnings } from './data-folders.ts';
import { JAAS_FILE } from './login-settings.ts';
import { type PlainText, readPlainText } from './plain-text.ts';
import { HIDDEN, type Setting, SettingsReader } from './settings.ts';
import { blameComment, type TrailingComment, trailingComments } from './trailing-comments.ts';
import type { ZooConfig } from './zoo-config.ts';

const PREFIX = 'zookeeper.';
/**
 * Keys for which a JVM flag overrides zoo.cfg. Apache's server reads them only as system properties; ours also accepts
 * them in zoo.cfg. Names omit the `zookeeper.` prefix.
 */
const FLAG_WINS = new Set([
  'jute.maxbuffer',
  'readonlymode.enabled',
  'znode.container.checkIntervalMs',
  'znode.container.maxPerMinute',
  'znode.container.maxNeverUsedIntervalMs',
]);
/** System properties that Apache reads with or without the `zookeeper.` prefix. */
const BARE_KNOBS = new Set([...FLAG_WINS, 'fsync.warningthresholdms']);

/**
 * Reads a zoo.cfg as Apache does. Also reads `-Dzookeeper.x=y` flags from SERVER_JVMFLAGS and JVMFLAGS. If the file and
 * a flag set the same key, the file has priority, except for the keys in `FLAG_WINS`. Writes nothing to disk.
 *
 * @throws ConfigError that names the file, line, key and value
 */
export function readZooConfig(
  path: string,
  env: Readonly<Record<string, string | undefined>> = process.env,
): ZooConfig {
  const settings = new Map<string, Setting>();
  const warnings: string[] = [];
  const comments: TrailingComment[] = [];
  // Apache's script passes these variables to the JVM in this order, so JVMFLAGS has priority.
  for (const name of ['SERVER_JVMFLAGS', 'JVMFLAGS']) {
    for (const key of cutProperties(env[name] ?? ''))
      warnings.push(`${name}: the value of ${key} ends at the first space; put the option in quotes`);
    for (const [key, value] of systemProperties(env[name] ?? ''))
      if (key.startsWith(PREFIX) || BARE_KNOBS.has(key) || key === JAAS_FILE)
        settings.set(withoutPrefix(key), { value: value.trim(), place: name });
  }
  for (const [key, setting] of readPropertiesFile(path, warnings, comments)) {
    const plain = withoutPrefix(key);
    const flag = settings.get(plain);
    if (flag !== undefined && FLAG_WINS.has(plain))
      warnings.push(`${setting.place}: ${plain} is also set by ${flag.place}, which takes precedence`);
    else settings.set(plain, setting);
  }
  const reader = new SettingsReader(settings);
  reader.warnings.push(...warnings);
  try {
    return buildZooConfig(reader, path, (file) => readPropertiesFile(file, reader.warnings, comments));
  } catch (error) {
    throw error instanceof ConfigError ? blameComment(error, comments) : error;
  }
}

/**
 * Builds a configuration from keys set by a program, with the same rules and defaults as for a file.
 *
 * @throws ConfigError
 */
export function zooConfigFrom(keys: Readonly<Record<string, string>>): ZooConfig {
  const settings = new Map<string, Setting>();
  for (const [key, value] of Object.entries(keys))
    settings.set(withoutPrefix(key), { value, place: 'the configuration' });
  const reader = new SettingsReader(settings);
  return buildZooConfig(reader, null, (file) => readPropertiesFile(file, reader.warnings));
}

/**
 * Returns the settings of a properties file by key. If a key is repeated, its last value counts, as in Java. If the
 * file starts with a byte-order mark, Java reads the mark as part of the first key. This function does the same: it
 * prefixes the key on line 1 with the mark (`HIDDEN`). Adds what it finds to `warnings` and `comments`.
 */
function readPropertiesFile(
  path: string,
  warnings: string[],
  comments: TrailingComment[] = [],
): Map<string, Setting> {
  let file: PlainText;
  try {
    file = readPlainText(path);
  } catch (cause) {
    if (cause instanceof ConfigError) throw cause;
    const code = (cause as NodeJS.ErrnoException).code ?? String(cause);
    throw new ConfigError(`cannot read the configuration ${resolve(path)}: ${code}`, { cause });
  }
  const name = basename(path);
  comments.push(...trailingComments(file.text, name));
  const settings = new Map<string, Setting>();
  for (const { key: written, value, line } of propertiesOf(file.text, name)) {
    const place = `${name} line ${line}`;
    const key = `${file.hasByteOrderMark && line === 1 ? HIDDEN : ''}${written.trim()}`;
    const earlier = settings.get(key);
    if (earlier !== undefined)
      warnings.push(`${place}: ${key} is also set at ${earlier.place}; this line takes precedence`);
    const comment = comments.find((each) => each.place === place && each.isLikely);
    if (comment !== undefined) warnings.push(comment.message);
    else if (/[\u0080-\u00ff]/.test(written + value))
      warnings.push(`${place}: non-ASCII bytes are read as ISO 8859-1, as in Java; use \\uXXXX`);
    settings.set(key, { value: value.trim(), place });
  }
  warnings.push(...folderWarnings(file.text, name));
  return settings;
}

function propertiesOf(text: string, name: string): ReturnType<typeof parseProperties> {
  try {
    return parseProperties(text);
  } catch (cause) {
    if (cause instanceof MalformedEscape) throw new ConfigError(`${name} ${cause.message}`, { cause });
    throw cause;
  }
}

export function withoutPrefix(key: string): string {
  return key.startsWith(PREFIX) ? key.slice(PREFIX.length) : key;
}
