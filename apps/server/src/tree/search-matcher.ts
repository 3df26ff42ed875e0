import { setImmediate as pause } from 'node:timers/promises';
import { inParallel } from '@vivarium/base';
import type { Match, MatchesBody, SearchBody } from '@vivarium/contract';
import { isWithin, type Matcher, matcherOf, nameMatcher, nameOf, pathMatcher } from '@vivarium/jute';
import { type Bytes, contentOf, decode, findNestedKey, isEncoded, isJson, utf8 } from '@vivarium/values';
import { previewOf } from './listing/listing.ts';
import type { MaskPredicate } from './masked-tree.ts';
import { statViewOf } from './stat-view.ts';
import type { TreeReader } from './tree-reader.ts';

const AROUND = 40;
const READS_IN_FLIGHT = 16;
/** A znode that was found by its name shows the beginning of a value of up to this size. */
const PREVIEW_BYTES_MAX = 2_048;
const PREVIEW_CHARS = 120;
/** Only this many bytes at the beginning of a node's data are searched. */
const TEXT_BYTES_MAX = 1_048_576;
/** A query with this text may have been copied from JSON that the page has laid out. */
export const LAID_OUT = '": ';
/** A whole string of valid JSON, and the colon after it if it is a key. */
const JSON_STRING = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:\s*)?/g;

interface SearchMatcher {
  readonly isNamed: (path: string) => boolean;
  /** Returns the text around the first match; null if there is none. */
  readonly excerptOf: (data: Uint8Array) => string | null;
}

export function valueMatcher(body: SearchBody): Matcher {
  const literal = matcherOf(body);
  return (text) => literal(text) ?? nestedKeyIn(text, body);
}

export function searchMatcher(body: SearchBody): SearchMatcher {
  const match = valueMatcher(body);
  const { matches } = nameMatcher(body.query, body);
  const fits = body.byWords ? pathMatcher(body.query, body) : (path: string) => matches(nameOf(path));
  return {
    isNamed: (path) => body.in.includes('name') && fits(path),
    excerptOf(data) {
      const hit = isEncoded(data)
        ? decodedHit(match, data)
        : textHit(match, data.subarray(0, TEXT_BYTES_MAX));
      return hit ?? (body.query.includes(LAID_OUT) ? laidOutHit(match, data) : null);
    },
  };
}

function nestedKeyIn(text: string, { query, matchCase, orNestedKey }: SearchBody): number | null {
  return orNestedKey ? findNestedKey(text, query, matchCase) : null;
}

export interface MatchMasks {
  /** The values that this person may not search. */
  readonly unsearched: MaskPredicate;
  /** The values that nobody sees without asking for them. */
  readonly unshown: MaskPredicate;
}

/** Returns those of the given znodes that a search would find. */
export async function matchesAmong(
  tree: TreeReader,
  { paths, ...search }: MatchesBody,
  masks: MatchMasks,
): Promise<Match[]> {
  const { isNamed, excerptOf } = searchMatcher(search);
  const matchAt = async (path: string): Promise<Match | null> => {
    const read = await tree.data(path);
    if (read === 'NONODE') return null;
    if (read === 'NOAUTH') return isNamed(path) ? { path, what: 'name', detail: null, stat: null } : null;
    const { data } = read;
    const stat = statViewOf(read.stat);
    const preview = masks.unshown(path)
      ? { isMasked: true as const }
      : previewOf(data ?? new Uint8Array(), read.stat);
    if (data !== null && search.in.includes('data') && !masks.unsearched(path)) {
      // Unpacking can take long, so let other work in between two values.
      if (isEncoded(data)) await pause();
      const detail = excerptOf(data);
      if (detail !== null)
        return { path, what: 'data', detail, stat, ...preview, ...occurrencesIn(data, search) };
    }
    if (!isNamed(path)) return null;
    return { path, what: 'name', detail: masks.unshown(path) ? null : shortTextOf(data), stat, ...preview };
  };
  const within = paths.filter((path) => isWithin(path, search.under));
  return (await inParallel(within, READS_IN_FLIGHT, matchAt)).filter((match) => match !== null);
}

/** Says where and how often a value that is stored as text contains the query, literally or else as a nested key. */
function occurrencesIn(
  data: Uint8Array,
  search: SearchBody,
): Partial<Pick<Match, 'line' | 'times' | 'detail'>> {
  const { query, matchCase } = search;
  const text = utf8.decode(data) ?? '';
  const [lead = '', ...rest] = matchCase ? text.split(query) : text.toLowerCase().split(query.toLowerCase());
  if (rest.length === 0) {
    const at = nestedKeyIn(text, search);
    if (at === null) return {};
    // The lines before it may have the same name below another parent.
    return { line: text.slice(0, at).split('\n').length, detail: copyAround(text, at, 0) };
  }
  return { times: rest.length, ...(text.trimEnd().includes('\n') && { line: lead.split('\n').length }) };
}

function shortTextOf(data: Uint8Array | null): string | null {
  const text = data !== null && data.length <= PREVIEW_BYTES_MAX ? utf8.decode(data) : null;
  if (!text || /[^\P{Cc}\s]/u.test(text)) return null;
  const chars = [...text];
  return chars.length > PREVIEW_CHARS ? `${chars.slice(0, PREVIEW_CHARS).join('')}…` : text;
}

/** Returns the text around the first match; null if there is none. Invalid UTF-8 is replaced by �. */
function textHit(match: Matcher, data: Uint8Array): string | null {
  const text = Buffer.from(data.buffer, data.byteOffset, data.length).toString('utf8');
  const at = match(text);
  return at === null ? null : copyAround(text, at, AROUND);
}

/** Copies the text around a match: a slice would keep the whole text in memory. */
function copyAround(text: string, at: number, lead: number): string {
  return Buffer.from(text.slice(Math.max(0, at - lead), at + 2 * AROUND)).toString();
}

/** Searches what the Tree page shows of an encoded value, and then its stored form. */
export function decodedHit(match: Matcher, data: Uint8Array): string | null {
  const { steps, unsure, content, refusal } = decode(data as Bytes);
  const hit = textHit(match, refusal?.start ?? content);
  // The second byte of a GBK character can be that of an ASCII letter, which is not in the text.
  const isGbk = steps[0] === 'gbk' && unsure === null;
  return hit ?? (isGbk ? null : textHit(match, data.subarray(0, TEXT_BYTES_MAX)));
}

/** Searches JSON as the page lays it out, with a blank after each colon. */
function laidOutHit(match: Matcher, data: Uint8Array): string | null {
  const text = utf8.decode(contentOf(data) ?? data) ?? '';
  if (text.length > TEXT_BYTES_MAX || !/^\s*[[{]/.test(text) || !isJson(text)) return null;
  const laidOut = text.replace(JSON_STRING, (_, string, colon?: string) => (colon ? `${string}: ` : string));
  return textHit(match, Buffer.from(laidOut));
}
