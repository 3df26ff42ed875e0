import type { PlanWarning } from '@vivarium/contract';
import {
  type Bytes,
  brokenBy,
  checkOf,
  editableText,
  type Language,
  languageOf,
  openValue,
} from '@vivarium/values';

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

/**
 * Checks a planned value as the editor checks a draft. The format is that of the znode's name, or else of its old value.
 * @param before null for a new znode. A `masked` value is not read, and counts as valid.
 */
export async function syntaxWarningOf(
  path: string,
  before: Uint8Array | null | 'masked',
  after: Uint8Array | null,
): Promise<PlanWarning[]> {
  if (after === null) return [];
  const old = before === 'masked' || !before?.length ? null : openValue(before as Bytes);
  const isNew = old === null && before !== 'masked';
  const language =
    BY_ENDING[ENDING.exec(path)?.[1]?.toLowerCase() ?? ''] ??
    (old === null ? languageOfStart(after) : languageOf(old.format));
  if (language === null || (isNew && after.length === 0)) return [];
  const oldText = old === null ? '' : editableText(old);
  const text = editableText(openValue(after as Bytes));
  if (oldText === null || text === null) return [];
  // The key of a setting can end in `.xml` too, and then its value only names such a file.
  if (language === 'xml' && !`${oldText}${text}`.includes('<')) return [];
  const isSlow = language === 'yaml' || language === 'xml';
  if (isSlow && Math.max(text.length, oldText.length) > PARSED_CHARS_MAX) return [];
  const check = await checkOf(language);
  try {
    if (brokenBy(check, oldText, text) === null) return [];
  } catch (error) {
    // The text is nested too deeply for the parser.
    if (error instanceof RangeError) return [];
    throw error;
  }
  if (isNew) return ['badSyntax'];
  return [language === 'json' ? 'breaksJson' : 'breaksSyntax'];
}

function languageOfStart(data: Uint8Array): Language | null {
  return JSON_START.test(String.fromCharCode(...data.subarray(0, START_BYTES))) ? 'json' : null;
}
