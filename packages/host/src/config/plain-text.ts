import { readFileSync } from 'node:fs';
import { ConfigError } from '@vivarium/config';

/**
 * The bytes of UTF-8's byte-order mark decoded as ISO 8859-1, the encoding in which Java reads properties.
 */
const MARK = '\u00ef\u00bb\u00bf';

/** Advice in messages about a file whose encoding Java would misread. */
export const SAVE_PLAIN = 'save the file as UTF-8 without BOM';

export interface PlainText {
  /** The file's content with one character per byte. A leading byte-order mark is removed. */
  readonly text: string;
  readonly hasByteOrderMark: boolean;
}

/**
 * Reads a file as Apache's server does: each byte becomes one character (ISO 8859-1).
 *
 * @throws ConfigError if the file is UTF-16, or the system's error if the file is unreadable
 */
export function readPlainText(path: string): PlainText {
  const text = readFileSync(path, 'latin1');
  if (/^(?:\u00ff\u00fe|\u00fe\u00ff|\0[^\0]|[^\0]\0)/.test(text))
    throw new ConfigError(
      `${path} is UTF-16 text, which ZooKeeper cannot read: save it as UTF-8 without BOM`,
    );
  const hasByteOrderMark = text.startsWith(MARK);
  return { text: hasByteOrderMark ? text.slice(MARK.length) : text, hasByteOrderMark };
}
