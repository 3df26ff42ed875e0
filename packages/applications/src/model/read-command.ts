import { parentOf, quoteWord } from '@vivarium/jute';

/** Returns a command of zkCli.sh. It cannot quote a path with a blank and both kinds of quotes, so list the parent then. */
export function readCommand(command: 'get' | 'ls' | 'stat', path: string): string {
  const word = quoteWord(path);
  return word === null ? readCommand('ls', parentOf(path)) : `${command} ${word}`;
}
