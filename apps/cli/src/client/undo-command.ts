import { isWindows } from '@vivarium/platform';

const PLAIN_WORD = /^[\w@%+=:,./-]+$/;

function quoted(word: string): string {
  if (isWindows()) return /^[\w:./\\-]+$/.test(word) ? word : `"${word}"`;
  return PLAIN_WORD.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Returns the command that undoes a write. @param naming see `Target` */
export function undoCommand(id: string, naming: readonly string[] = []): string {
  return ['vivarium', 'undo', id, ...naming].map(quoted).join(' ');
}

/** Returns the line with which a write ends if it has an undo record. */
export const undoAdvice = (id: string, naming?: readonly string[]): string =>
  `To undo this, run: ${undoCommand(id, naming)}`;
