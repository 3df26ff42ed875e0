import { utf8 } from './charsets.ts';
import { isText } from './detect.ts';
import { isJson } from './json/json-layout.ts';
import { readProtobuf } from './protobuf/fields.ts';

const LANGUAGES = ['json', 'yaml', 'xml', 'properties'] as const;
export type Language = (typeof LANGUAGES)[number];

/** The ways to show what the steps have decoded. */
export const FORMATS = ['text', ...LANGUAGES, 'protobuf', 'java', 'hex'] as const;
export type Format = (typeof FORMATS)[number];

/** Number of characters that are checked for the lines of YAML or properties. */
const LOOKED_AT_MAX = 262_144;

/** Returns the language for syntax highlighting; null for plain text. */
export const languageOf = (format: Format): Language | null =>
  LANGUAGES.find((each) => each === format) ?? null;

export function guessFormat(bytes: Uint8Array): Format {
  if (bytes[0] === 0xac && bytes[1] === 0xed) return 'java';
  if (!isText(bytes)) {
    if (readProtobuf(bytes) !== null) return 'protobuf';
    return textWithControlsOf(bytes) === null ? 'hex' : 'text';
  }
  const text = utf8.decode(bytes) ?? '';
  const start = text.trimStart();
  if (/^[[{"]/.test(start) && isJson(text)) return 'json';
  if (/^<(\?xml|!--|!DOCTYPE|[A-Za-z_][\w:.-]*[\s/>])/.test(start) && /<\/|\/>/.test(text)) return 'xml';
  return text.length > LOOKED_AT_MAX ? 'text' : ofLines(text);
}

/** Returns a value that is text apart from a few control characters, such as separators; null for any other. */
export function textWithControlsOf(bytes: Uint8Array): string | null {
  // A NUL or a leading control character is typical of a length or a type field.
  if (bytes.includes(0) || (bytes[0] ?? 0) < 9) return null;
  const controls = bytes.reduce(
    (n, byte) => n + Number(byte < 32 && byte !== 9 && byte !== 10 && byte !== 13),
    0,
  );
  return 2 * controls > bytes.length || readProtobuf(bytes) !== null ? null : utf8.decode(bytes);
}

function ofLines(text: string): Format {
  // In properties, a backslash continues the line.
  const unfolded = text.replace(/\\\r?\n/g, '');
  const lines = unfolded.split(/\r?\n/).filter((line) => line.trim() !== '' && !/^\s*[#!]/.test(line));
  if (lines.length === 0) return 'text';
  if (lines.every((line) => /^[\w.\-[\]]+\s*=/.test(line))) return 'properties';
  const isYamlLine = (line: string) => /^(---|\.{3}$|\s*- |\s*[\w."'/-]+:(\s|$)|\s{2,}\S)/.test(line);
  if (lines.every(isYamlLine) && /^(---|\s*- |[\w."'/-]+:(\s|$))/.test(lines[0] ?? '')) return 'yaml';
  return 'text';
}
