import { parseXml, XmlElement, XmlError } from '@rgrove/parse-xml';

/** Returns the root element of an answer; null if it is no complete XML document, such as a proxy's error page. */
export function rootOf(body: Buffer): XmlElement | null {
  try {
    // S3 sends blanks to keep the connection open while it joins parts.
    return parseXml(body.toString().trimStart()).root;
  } catch (error) {
    if (error instanceof XmlError) return null;
    throw error;
  }
}

/** Returns the elements with this name at any depth below `parent`. */
export function elements(parent: XmlElement | null, name: string): XmlElement[] {
  const children = parent?.children.filter((child) => child instanceof XmlElement) ?? [];
  return children.flatMap((child) => (child.name === name ? child : elements(child, name)));
}

export function textIn(parent: XmlElement | null, name: string): string | null {
  return elements(parent, name)[0]?.text ?? null;
}
