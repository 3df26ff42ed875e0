import { isMap } from 'node:util/types';
import { CreateMode } from '@vivarium/jute';

/** Bounds the memory for warnings, because a program could pass objects with ever new keys. */
const WARNINGS_MAX = 1_000;
const warned = new Set<string>();

/** Options of other ZooKeeper clients, with our option and its value. */
const FOREIGN: ReadonlyMap<string, readonly [name: string, value: string]> = new Map([
  ['ephemeral', ['mode', "'ephemeral'"]],
  ['sequential', ['mode', "'persistentSequential'"]],
  ['sequence', ['mode', "'persistentSequential'"]],
  ['recursive', ['parents', 'true']],
  ['makepath', ['parents', 'true']],
  ['watcher', ['watch', 'callback']],
  ['timeout', ['deadlineMs', '…']],
]);

/**
 * Returns the options of a call, and warns once of each argument that has no effect. As in Java's client, a version or a
 * mode may stand in place of the options. The index that `map` or `forEach` passes to a callback is no version.
 *
 * @param form the call as the warning shows it, such as `delete(path, options)`
 * @param names the options that the call knows
 * @param stray the arguments after the options. Declared as `...stray: []`, they stay errors in TypeScript.
 */
export function readOptions<T extends object>(
  form: string,
  names: readonly NoInfer<keyof T & string>[],
  given: T | number | string,
  stray: readonly unknown[],
): T {
  if (isIteration(given, stray)) return {} as T;
  const known: readonly string[] = names;
  warnOfStray(form, stray, known);
  if (typeof given === 'object' && !Array.isArray(given) && !(given instanceof AbortSignal)) {
    for (const key in given)
      if (!known.includes(key)) warn(form, `the option "${key}"`, adviceForKey(key, known));
    if (given === null) return {} as T;
    return known.includes('watch') ? withCallableWatch(form, given) : given;
  }
  if (typeof given === 'number' && known.includes('version')) return { version: given } as T;
  const mode = known.includes('mode') ? modeOf(given) : undefined;
  if (mode !== undefined) return { mode } as T;
  warn(form, `${kindOf(given)} in place of the options`, adviceForValue(given, known));
  return {} as T;
}

/** Whether the arguments are the key and the collection that follow an item, as in `paths.map(zk.delete.bind(zk))`. */
function isIteration(key: unknown, [collection, ...more]: readonly unknown[]): boolean {
  if (typeof key !== 'number' || more.length > 0) return false;
  return Array.isArray(collection) ? key in collection : isMap(collection) && collection.has(key);
}

/** Drops a `watch` that is no function, such as the boolean of other clients. Its first event would throw. */
function withCallableWatch<T extends { readonly watch?: unknown }>(form: string, options: T): T {
  const { watch } = options;
  if (watch === undefined || typeof watch === 'function') return options;
  if (watch !== false && watch !== null)
    warn(form, `${kindOf(watch)} as the option "watch"`, 'Use { watch: callback }.');
  return { ...options, watch: undefined };
}

/** Warns once of the arguments after the last one that a call has. */
export function warnOfStray(form: string, stray: readonly unknown[], known: readonly string[] = []): void {
  for (const value of stray)
    if (value !== undefined)
      warn(form, `${kindOf(value)} as an extra argument`, adviceForValue(value, known));
}

/** Returns the mode that a value names, also in Java's spelling, such as `EPHEMERAL_SEQUENTIAL`. */
function modeOf(value: unknown): string | undefined {
  return typeof value === 'string'
    ? Object.keys(CreateMode).find((mode) => plain(mode) === plain(value))
    : undefined;
}

const plain = (name: string): string => name.replace(/[_-]/g, '').toLowerCase();

/** Describes a value without showing it, because it may be a secret. */
function kindOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

function adviceForKey(key: string, known: readonly string[]): string {
  const similar = known.find((name) => [plain(key), `${plain(key)}ms`].includes(plain(name)));
  const [name, value] = FOREIGN.get(key) ?? [similar, '…'];
  return name !== undefined && known.includes(name) ? `Use { ${name}: ${value} }.` : listed(known);
}

function adviceForValue(value: unknown, known: readonly string[]): string {
  if (typeof value === 'function') {
    if (known.includes('watch')) return 'Use { watch: callback } for a watch, and await the result.';
    return 'Await the result of a call. Use watchWith(path, mode, callback) for a persistent watch, and subscribe(callback) for state changes.';
  }
  if (Array.isArray(value) && known.includes('acl')) return 'Write { acl: […] }.';
  if (typeof value !== 'object' && known.includes('mode'))
    return `Use { mode: … } with one of ${Object.keys(CreateMode).join(', ')}.`;
  return listed(known);
}

function listed(known: readonly string[]): string {
  return known.length === 0 ? 'It has no options.' : `Its options are { ${known.join(', ')} }.`;
}

function warn(form: string, what: string, advice: string): void {
  const message = `${form} ignores ${what}. ${advice}`;
  if (warned.has(message) || warned.size >= WARNINGS_MAX) return;
  warned.add(message);
  process.emitWarning(message, { code: 'VIVARIUM_IGNORED_ARGUMENT' });
}
