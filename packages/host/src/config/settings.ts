import { ConfigError, editDistance } from '@vivarium/config';
import { javaInteger } from './java-integer.ts';
import { SAVE_PLAIN } from './plain-text.ts';

/** A configuration value and where it was set, for error messages. */
export interface Setting {
  readonly value: string;
  /** For example "zoo.cfg line 3" or "SERVER_JVMFLAGS". */
  readonly place: string;
}

interface IntegerRange {
  readonly min?: number;
  /** Lower bound, used instead of `min` if smaller values should be clamped rather than rejected. */
  readonly floor?: number;
  readonly max?: number;
  /** Unit for messages: "ms", "bytes", "a port". */
  readonly unit?: string;
}

const JAVA_INT_MAX = 2 ** 31 - 1;
const JAVA_INT_MIN = -(2 ** 31);

/** The byte-order mark. If a key follows it, Java reads it as part of the key and so does not recognise the key. */
export const HIDDEN = '\ufeff';

/** Keys whose values must never appear in a message. */
export const SECRET = /password|passwd|superDigest|secret/i;

/** Keys that turn on a safeguard. No other key of Apache's server is within one typo of them. */
const SAFEGUARDS = [
  'clientPortAddress',
  'enforce.auth.enabled',
  'quorum.auth.enableSasl',
  'quorum.auth.learnerRequireSasl',
  'quorum.auth.serverRequireSasl',
  'secureClientPortAddress',
  'sessionRequireClientSASLAuth',
  'sslQuorum',
];
/** Values that leave those safeguards off anyway. */
const OFF = /^(?:false|0\.0\.0\.0|::|)$/i;

/**
 * Typed access to settings. Keys that are never read are reported as unknown. Every method throws ConfigError
 * for a value that is not allowed.
 */
export class SettingsReader {
  readonly warnings: string[] = [];
  /** The warnings about unknown keys, each with the place where the key was set. Filled by `warnUnknown`. */
  readonly unknownKeys: { readonly place: string; readonly warning: string }[] = [];
  private readonly byKey: Map<string, Setting>;
  private readonly asked = new Set<string>();

  constructor(byKey: Map<string, Setting>) {
    this.byKey = byKey;
  }

  has(key: string): boolean {
    return this.byKey.has(key);
  }

  text(key: string): string | null {
    this.asked.add(key);
    const setting = this.byKey.get(key);
    return setting === undefined || setting.value === '' ? null : setting.value;
  }

  requiredText(key: string, purpose: string): string {
    const value = this.text(key);
    if (value === null) throw this.missing(key, purpose);
    return value;
  }

  /**
   * Returns the error for a missing required key. If a line seems to misspell the key, the message points to that line.
   * Otherwise the message explains the key's `purpose`.
   */
  missing(key: string, purpose: string): ConfigError {
    return new ConfigError(`${key} is not set: ${this.misspelling(key) ?? purpose}`);
  }

  /**
   * Looks for a line that was meant to set `key` but has the wrong letter case or follows a byte-order mark. Returns an
   * explanation for the operator; null if there is no such line.
   */
  misspelling(key: string): string | null {
    for (const [written, { place }] of this.byKey) {
      if (written === key || plainKey(written).toLowerCase() !== key.toLowerCase()) continue;
      return written.startsWith(HIDDEN)
        ? `a byte-order mark hides it at ${place}; ${SAVE_PLAIN}`
        : `${place} has ${written}, but keys are case-sensitive`;
    }
    return null;
  }

  integer(key: string, fallback: number, range: IntegerRange = {}): number {
    return this.optionalInteger(key, range) ?? fallback;
  }

  optionalInteger(key: string, range: IntegerRange = {}): number | null {
    this.asked.add(key);
    const setting = this.byKey.get(key);
    if (setting === undefined) return null;
    const { floor = JAVA_INT_MIN, max = JAVA_INT_MAX, unit = '' } = range;
    const min = range.min ?? (range.floor === undefined ? 0 : JAVA_INT_MIN);
    const number = javaInteger(key, setting.value);
    if (!(number >= min && number <= max)) {
      const what = unit === '' ? 'a whole number' : `a whole number (${unit})`;
      throw this.wrong(key, `must be ${what} from ${range.floor ?? min} to ${max}`);
    }
    if (number < floor) this.warnIfSet(key, `it is treated as ${floor}${unit === '' ? '' : ` (${unit})`}`);
    return Math.max(floor, number);
  }

  port(key: string): number | null {
    return this.optionalInteger(key, { max: 65_535, unit: 'a port' });
  }

  boolean(key: string, fallback: boolean): boolean {
    return this.choice(key, { true: true, false: false }, fallback);
  }

  yesNo(key: string, fallback: boolean): boolean {
    return this.choice(key, { yes: true, no: false }, fallback);
  }

  choice<T>(key: string, choices: Readonly<Record<string, T>>, fallback: T): T {
    this.asked.add(key);
    const setting = this.byKey.get(key);
    if (setting === undefined) return fallback;
    const value = setting.value.toLowerCase();
    if (Object.hasOwn(choices, value)) return choices[value]!;
    throw this.wrong(key, `must be ${Object.keys(choices).join(' or ')}`);
  }

  /** Reads a comma-separated list. Trims each item and drops empty items. */
  list(key: string): string[] | null {
    return (
      this.text(key)
        ?.split(',')
        .map((item) => item.trim())
        .filter((item) => item !== '') ?? null
    );
  }

  /** Returns the keys with this prefix and marks them as known. */
  withPrefix(prefix: string): [key: string, setting: Setting][] {
    const found = [...this.byKey].filter(([key]) => key.startsWith(prefix));
    for (const [key] of found) this.asked.add(key);
    return found;
  }

  /**
   * Suppresses the "unknown key" warning for these keys. Use it for keys of Apache's server that have no effect here.
   */
  passOver(keys: Iterable<string>): void {
    for (const key of keys) this.asked.add(key);
  }

  /** Warns the operator if `key` is set. Use it for keys that Apache's server supports but that have no effect here. */
  warnIfSet(key: string, consequence: string): void {
    this.asked.add(key);
    const setting = this.byKey.get(key);
    if (setting !== undefined) this.warnings.push(`${setting.place}: ${this.shown(key)}: ${consequence}`);
  }

  /** Returns the error for a value that parses but cannot be used. */
  wrong(key: string, allowed: string): ConfigError {
    return new ConfigError(`${this.byKey.get(key)?.place ?? key}: ${this.shown(key)}: ${allowed}`);
  }

  /** Rejects a line that would turn on a safeguard, but for a typo in its key or a byte-order mark. */
  refuseMisspelledSafeguards(keys: readonly string[] = SAFEGUARDS): void {
    for (const [written, { value, place }] of this.byKey) {
      if (OFF.test(value)) continue;
      const plain = plainKey(written).toLowerCase();
      const meant = keys.find((key) => !this.has(key) && editDistance(key.toLowerCase(), plain) <= 1);
      if (meant === undefined) continue;
      if (written === HIDDEN + meant) throw this.missing(meant, '');
      throw new ConfigError(`${place}: unknown key ${plainKey(written)}: did you mean ${meant}?`);
    }
  }

  /** Warns about every key that was never read. */
  warnUnknown(): void {
    const known = new Map([...this.asked].map((key) => [key.toLowerCase(), key]));
    for (const [key, { place }] of this.byKey) {
      if (this.asked.has(key)) continue;
      const meant = known.get(key.toLowerCase());
      if (key.startsWith(HIDDEN))
        this.warnings.push(
          `${place}: a byte-order mark hides ${plainKey(key)}, which has no effect; ${SAVE_PLAIN}`,
        );
      else {
        const warning = `${place}: unknown key ${key} has no effect${meant === undefined ? '' : `; the correct spelling is ${meant}`}`;
        this.warnings.push(warning);
        this.unknownKeys.push({ place, warning });
      }
    }
  }

  private shown(key: string): string {
    return `${key}=${SECRET.test(key) ? '(hidden)' : (this.byKey.get(key)?.value ?? '')}`;
  }
}

function plainKey(key: string): string {
  return key.startsWith(HIDDEN) ? key.slice(HIDDEN.length) : key;
}
