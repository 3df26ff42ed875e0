import { findConflictMarker } from '@vivarium/values';
import { syntaxFault } from './syntax-fault.ts';

/** Only this much of an unfinished line is kept for the next piece. */
const LINE_START_CHARS = 256;
const LF = 0x0a;

/**
 * Passes a text on, unless it has a merge conflict. Some readers would accept both of its sides.
 * @throws BAD_UPLOAD
 */
export async function* withoutConflict(pieces: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let line = 1;
  let rest = '';
  const check = (text: string): void => {
    const marker = findConflictMarker(text);
    const end = marker < 0 ? text.length : marker;
    for (let at = text.indexOf('\n'); at >= 0 && at < end; at = text.indexOf('\n', at + 1)) line += 1;
    if (marker >= 0) throw syntaxFault(line, 'CONFLICT');
  };
  for await (const piece of pieces) {
    const end = piece.lastIndexOf(LF) + 1;
    if (end > 0) {
      check(rest + piece.toString('latin1', 0, end));
      rest = '';
    }
    rest += piece.toString('latin1', end, end + LINE_START_CHARS - rest.length);
    yield piece;
  }
  check(rest);
}
