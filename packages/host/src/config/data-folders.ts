import { isAbsolute, resolve } from 'node:path';
import { parseProperties } from '@vivarium/config';

const KEYS = ['dataDir', 'dataLogDir'];
const QUOTE = /^["'\u201c\u2018]|["'\u201d\u2019]$/;
/** Escapes that Java's own `Properties.store` writes, and that are therefore meant. */
const MEANT_ESCAPES = /\\[\\u:=#! ]/g;

/**
 * Warns about a data folder that is probably not the one that was meant. A server starts on such a folder without an
 * error, and serves an empty tree.
 *
 * @param content the file `name` with one character per byte
 * @throws MalformedEscape
 */
export function folderWarnings(content: string, name: string): string[] {
  const lines = content.split(/\r\n?|\n/);
  const properties = parseProperties(content);
  return KEYS.flatMap((key) => {
    const property = properties.findLast((each) => each.key.trim() === key);
    const value = property?.value.trim() ?? '';
    if (property === undefined || value === '') return [];
    const written = lines[property.line - 1]?.trim() ?? '';
    const mistake = mistakeIn(written, value);
    if (mistake === null) return [];
    return `${name} line ${property.line}: ${written}: ${mistake.cause}, so the directory is ${resolve(value)}; ${mistake.fix}`;
  });
}

function mistakeIn(written: string, value: string): { cause: string; fix: string } | null {
  // The fix changes the folder, and a server that has already run would leave its data behind.
  const move = 'and move any data already stored there';
  if (written.replace(MEANT_ESCAPES, '').includes('\\'))
    return {
      cause: 'a backslash starts an escape sequence',
      fix: `if that is unintended, use / instead ${move}`,
    };
  if (QUOTE.test(Buffer.from(value, 'latin1').toString()))
    return { cause: 'quotes are part of the path', fix: `if that is unintended, remove them ${move}` };
  if (isAbsolute(value)) return null;
  return {
    cause: 'the path is relative to the working directory',
    fix: 'specify that same directory as an absolute path',
  };
}
