import type { Word } from '@vivarium/contract';

const SEPARATORS: { readonly [W in Word]?: RegExp } = {
  mntr: /\t/,
  conf: /=/,
  envi: /=/,
  srvr: /: /,
  stat: /: /,
  gtmk: /: /,
};

/** Splits the output of a four-letter command into name-value pairs. Returns [] if the command has another format. */
export function answerPairs(word: Word, text: string): [string, string][] {
  const separator = SEPARATORS[word];
  if (separator === undefined) return [];
  const pairs: [string, string][] = [];
  for (const line of text.split('\n')) {
    const match = separator.exec(line);
    // Skip headings and the indented lines in which `stat` lists client connections: they are not name-value pairs.
    if (match === null || line.startsWith(' ')) continue;
    pairs.push([line.slice(0, match.index), line.slice(match.index + match[0].length).trim()]);
  }
  return pairs;
}
