import { parseXml, XmlElement, XmlError, type XmlNode, XmlText } from '@rgrove/parse-xml';
import { lineBreakOf } from './line-breaks.ts';

/** Elements below this depth stay as they are, because indentation grows with the square of the depth. */
const DEPTH_MAX = 64;
const BLANK = /^[ \t\r\n]*$/;

/**
 * Indents XML; returns null if it cannot be parsed. Only the blanks between the children of an element change. An element
 * that has text, CDATA or `xml:space="preserve"` is copied as it is, and so are tags and everything outside the root.
 */
export function layOutXml(text: string): string | null {
  const root = rootOf(text);
  if (root === null) return null;
  const lineBreak = lineBreakOf(text);
  const sourceOf = ({ start, end }: XmlNode): string => text.slice(start, end);
  const layOut = (node: XmlNode, depth: number): string => {
    if (!(node instanceof XmlElement) || node.preserveWhitespace || depth === DEPTH_MAX)
      return sourceOf(node);
    const parts = node.children.filter((child) => !BLANK.test(sourceOf(child)));
    if (parts.some((part) => part instanceof XmlText) || !parts.some((part) => part instanceof XmlElement))
      return sourceOf(node);
    return [
      text.slice(node.start, node.children[0]?.start),
      ...parts.map((part) => `  ${layOut(part, depth + 1)}`),
      text.slice(node.children.at(-1)?.end, node.end),
    ].join(lineBreak + '  '.repeat(depth));
  };
  return text.slice(0, root.start) + layOut(root, 0) + text.slice(root.end);
}

function rootOf(text: string): XmlElement | null {
  const options = { includeOffsets: true, preserveCdata: true, preserveComments: true };
  try {
    return parseXml(text, { ...options, ignoreUndefinedEntities: true }).root;
  } catch (error) {
    // The parser overflows the stack on very deep nesting.
    if (error instanceof XmlError || error instanceof RangeError) return null;
    throw error;
  }
}
