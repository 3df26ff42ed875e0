import { type Language, languageOf } from '../formats.ts';
import type { Bytes } from '../layer.ts';
import { editableText, openValue } from '../view.ts';
import { brokenBy, type Check, checkOf } from './check.ts';
import type { Problem } from './problem.ts';

/** Parsing more YAML or XML than this would block the server. */
const PARSED_CHARS_MAX = 262_144;
const BY_ENDING: Readonly<Record<string, Language>> = {
  json: 'json',
  yaml: 'yaml',
  yml: 'yaml',
  xml: 'xml',
  properties: 'properties',
};
const ENDING = /\.(json|ya?ml|xml|properties)$/i;
const JSON_START = /^\s*(?:\[\s*)?\{\s*"/;
const START_BYTES = 64;

export interface ValueProblem {
  readonly language: Language;
  /** The decoded value, to which the offset of `problem` refers. */
  readonly text: string;
  readonly problem: Problem;
}

/**
 * Checks a whole value as the editor checks a draft. The format is that of the znode's name, or else of its old value.
 * Returns a promise only if the check needs a parser that is loaded on demand.
 *
 * @param before null for a new znode. A `masked` value is not read, and counts as valid.
 */
export function checkValue(
  path: string,
  before: Uint8Array | null | 'masked',
  after: Uint8Array,
): ValueProblem | null | Promise<ValueProblem | null> {
  const old = before === 'masked' || !before?.length ? null : openValue(before as Bytes);
  const language =
    BY_ENDING[ENDING.exec(path)?.[1]?.toLowerCase() ?? ''] ??
    (old === null ? languageOfStart(after) : languageOf(old.format));
  if (language === null || (old === null && before !== 'masked' && after.length === 0)) return null;
  const oldText = old === null ? '' : editableText(old);
  const text = editableText(openValue(after as Bytes));
  if (oldText === null || text === null) return null;
  // The key of a setting can end in `.xml` too, and then its value only names such a file.
  if (language === 'xml' && !`${oldText}${text}`.includes('<')) return null;
  const isSlow = language === 'yaml' || language === 'xml';
  if (isSlow && Math.max(text.length, oldText.length) > PARSED_CHARS_MAX) return null;
  const run = (check: Check): ValueProblem | null => {
    try {
      const problem = brokenBy(check, oldText, text);
      return problem && { language, text, problem };
    } catch (error) {
      // The text is nested too deeply for the parser.
      if (error instanceof RangeError) return null;
      throw error;
    }
  };
  const check = checkOf(language);
  return check instanceof Promise ? check.then(run) : run(check);
}

function languageOfStart(data: Uint8Array): Language | null {
  // Most values are ruled out by their first byte. Of the bytes above a space, only 0xa0 is white space.
  const first = data[0] ?? 0;
  if (first > 0x20 && first !== 0x5b && first !== 0x7b && first !== 0xa0) return null;
  return JSON_START.test(String.fromCharCode(...data.subarray(0, START_BYTES))) ? 'json' : null;
}
