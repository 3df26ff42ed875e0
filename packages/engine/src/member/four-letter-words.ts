/**
 * Four-letter commands, in the order of Apache's documentation. A client sends a command as the first four bytes of a
 * connection, in place of a frame length. Source: Apache's FourLetterCommands.
 */
export const FOUR_LETTER_COMMANDS = [
  'conf',
  'cons',
  'crst',
  'dirs',
  'dump',
  'envi',
  'gtmk',
  'ruok',
  'stmk',
  'srst',
  'srvr',
  'stat',
  'wchc',
  'wchp',
  'wchs',
  'mntr',
  'isro',
  'hash',
] as const;

/** The four bytes that a telnet client sends when it is interrupted. They are neither a command nor a frame length. */
export const TELNET_CLOSE = 0xfff4fffd | 0;

const byValue = new Map<number, string>(FOUR_LETTER_COMMANDS.map((word) => [asNumber(word), word]));

/** Returns the command whose four bytes form this number; undefined if the number is a frame length. */
export function fourLetterWord(value: number): string | undefined {
  return byValue.get(value);
}

function asNumber(word: string): number {
  let value = 0;
  for (let i = 0; i < 4; i++) value = (value << 8) | word.charCodeAt(i);
  return value;
}
