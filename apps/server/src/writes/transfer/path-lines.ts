import { LineReader } from './line-reader.ts';
import type { Findings, FormatReader } from './parsed-node.ts';
import { childPath } from './plain-tree.ts';
import { addValue } from './properties-file.ts';

/**
 * Reads lines of the form `/path=value`. The first `=` ends the path, and the value is kept as written. In
 * `/path = value`, the blanks on both sides belong to the separator.
 */
export function pathLines(into: Findings): FormatReader {
  return new LineReader((written, line) => {
    const text = written.trimStart();
    if (text.startsWith('#')) return;
    const equals = text.indexOf('=');
    if (equals < 0 || !text.startsWith('/')) {
      into.found('SYNTAX', line);
      return;
    }
    const path = text.slice(0, equals).trimEnd();
    const value = text.slice(equals + 1);
    addValue(childPath('/', path), path.length < equals ? value.trimStart() : value, line, into);
  });
}
