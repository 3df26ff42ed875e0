import { shellWord } from '@vivarium/jute';
import { isWindows } from '@vivarium/platform';

function quoted(word: string): string {
  if (isWindows()) return /^[\w:./\\-]+$/.test(word) ? word : `"${word}"`;
  return shellWord(word);
}

/** Returns the command that undoes a write. @param naming see `Target` */
export function undoCommand(id: string, naming: readonly string[] = []): string {
  return ['vivarium', 'undo', id, ...naming].map(quoted).join(' ');
}

/** Returns the line with which a write ends if it has an undo record. */
export const undoAdvice = (id: string, naming?: readonly string[]): string =>
  `To undo this, run: ${undoCommand(id, naming)}`;
