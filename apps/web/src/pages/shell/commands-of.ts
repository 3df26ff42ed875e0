import { wordOf } from './four-letter.ts';

const isSpace = (char: string | undefined): boolean => char !== undefined && ' \t\v\f'.includes(char);
const endsLine = (char: string | undefined): boolean => char === '\n' || char === '\r';

/**
 * Splits text into commands, one per line, and skips lines that begin with `#`.
 * A line break inside quotes does not end the command.
 */
export function commandsOf(text: string): string[] {
  const commands: string[] = [];
  let start = 0;
  let index = 0;
  while (index < text.length) {
    const char = text[index];
    if (endsLine(char)) {
      commands.push(text.slice(start, index));
      index += 1;
      start = index;
    } else if (isSpace(char)) index += 1;
    else if (char === '#' && text.slice(start, index).trim() === '') {
      while (index < text.length && !endsLine(text[index])) index += 1;
      start = index;
    } else if (char === '"' || char === "'") {
      const end = text.indexOf(char, index + 1);
      index = end < 0 ? index + 1 : end + 1;
    } else while (index < text.length && !isSpace(text[index]) && !endsLine(text[index])) index += 1;
  }
  return [...commands, text.slice(start)].filter((command) => command.trim() !== '');
}

/** Commands that do not change the tree. */
const READING: ReadonlySet<string> = new Set([
  'addWatch',
  'addauth',
  'close',
  'config',
  'connect',
  'du',
  'exit',
  'find',
  'get',
  'getAcl',
  'getAllChildrenNumber',
  'getEphemerals',
  'grep',
  'help',
  'history',
  'listquota',
  'ls',
  'printwatches',
  'quit',
  'removewatches',
  'stat',
  'sync',
  'tree',
  'version',
  'whoami',
]);

/**
 * Returns whether a command may write. True for unknown commands and for `redo`, which may repeat a write.
 */
export function mayWrite(command: string): boolean {
  return wordOf(command) === undefined && !READING.has(/^\s*(\S*)/.exec(command)?.[1] ?? '');
}
