import type { Word } from '@vivarium/contract';
import type { AdminAnswer } from './admin-server.ts';

/**
 * Patterns that find session ids in each command's output. They check the text around an id, because a zxid has the
 * same format.
 */
const IDS: { readonly [W in Word]?: RegExp } = {
  cons: /(?<=\bsid=)0x[0-9a-f]{1,16}\b/g,
  dump: /\b0x[0-9a-f]{1,16}\b(?=:?$|\t\d+ms$)/gm,
  wchc: /^0x[0-9a-f]{1,16}$/gm,
  wchp: /(?<=^\t)0x[0-9a-f]{1,16}$/gm,
};
/** Matches session ids in an AdminServer's JSON, where they are decimal numbers or object keys. */
const ADMIN_IDS = /(?<=[\s"[])-?\d{16,19}(?="? ?[,:\]\s])/g;

/** Replaces the session ids in a member's answer with aliases, because session ids are credentials. */
export function withoutIds(text: string, word: Word, aliasOf: (id: bigint) => string): string {
  const ids = IDS[word];
  return ids === undefined ? text : text.replace(ids, (id) => aliasOf(BigInt(id)));
}

/** Replaces session ids in an AdminServer's answer by aliases. */
export function withoutAdminIds(raw: string, word: Word, aliasOf: (id: bigint) => string): string {
  return word in IDS ? raw.replace(ADMIN_IDS, (id) => aliasOf(BigInt.asUintN(64, BigInt(id)))) : raw;
}

/**
 * Flattens an AdminServer's answer into name-value pairs. For `mntr`, adds the prefix `zk_` to each name, as the
 * four-letter command does.
 */
export function adminPairs(word: Word, { json }: AdminAnswer): [string, string][] {
  const prefix = word === 'mntr' ? 'zk_' : '';
  return Object.entries(json).flatMap(([name, value]): [string, string][] => {
    if (name === 'command' || name === 'error') return [];
    if (typeof value !== 'object' || value === null) return [[`${prefix}${name}`, String(value)]];
    if (word !== 'srvr') return [];
    const inner = Object.entries(value).filter(([, each]) => typeof each !== 'object');
    return inner.map(([key, each]) => [`${name}.${key}`, String(each)]);
  });
}
