import { XmlElement as ParsedElement, parseXml as parseDocument, XmlError, XmlText } from '@rgrove/parse-xml';
import { ConfigError } from '../config-error.ts';

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly place: string;
  readonly children: readonly XmlElement[];
  readonly text: string;
}

/** CDATA, which stays; markup that carries no setting; or an `&` that begins no reference, as in a typed URL. */
const LOOSE =
  /(<!\[CDATA\[[\s\S]*?(?:\]\]>|$))|<!--[\s\S]*?(?:-->|$)|<\?[\s\S]*?(?:\?>|$)|<!DOCTYPE[^<>[]*>|&(?!#?\w+;)/g;

/**
 * Returns the top elements of a document or a fragment. Declarations of entities are refused.
 *
 * @throws ConfigError with the line
 */
export function parseXml(text: string, source: string): readonly XmlElement[] {
  const document = asDocument(text);
  let [line, offset] = [1, 0];
  const convert = ({ name, attributes, children, start }: ParsedElement): XmlElement => {
    for (; offset < start; offset += 1) if (document[offset] === '\n') line += 1;
    return {
      name,
      attributes,
      place: `${source} line ${line}`,
      children: children.filter((child) => child instanceof ParsedElement).map(convert),
      text: children.map((child) => (child instanceof XmlText ? child.text : '')).join(''),
    };
  };
  try {
    const { root } = parseDocument(document, { ignoreUndefinedEntities: true, includeOffsets: true });
    return root === null ? [] : convert(root).children;
  } catch (error) {
    if (error instanceof RangeError) throw new ConfigError(`${source}: this XML is nested too deeply`);
    if (!(error instanceof XmlError)) throw error;
    // The parser's message quotes the text, which may hold a password.
    const open = /^Missing end tag for element (?!_ )(\S+)/.exec(error.message)?.[1];
    const cause = open === undefined ? 'invalid XML' : `<${open}> is not closed`;
    throw new ConfigError(`${source} line ${error.line}: ${cause}`);
  }
}

/** Puts pasted XML below one root, and keeps its line numbers. */
function asDocument(text: string): string {
  const strict = (loose: string, data?: string): string =>
    data ?? (loose === '&' ? '&amp;' : loose.replace(/[^\n]/g, ''));
  return `<_>${text.replace(LOOSE, strict)}</_>`;
}

export function childOf({ children }: XmlElement, name: string): XmlElement | undefined {
  return children.findLast((child) => child.name === name);
}
