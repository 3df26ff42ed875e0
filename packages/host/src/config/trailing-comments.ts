import { ConfigError } from '@vivarium/config';
import { SECRET } from './settings.ts';

/** A `#` in a value. Java's properties have no comments at the ends of lines, so it is part of the value. */
export interface TrailingComment {
  /** For example "zoo.cfg line 3". */
  readonly place: string;
  /** The `#` and the rest of the line, with one character per byte. */
  readonly text: string;
  /** False if the `#` may be meant as part of the value, as in `/data/zk#1`. */
  readonly isLikely: boolean;
  readonly message: string;
}

const ADVICE = 'a comment needs its own line; here "#" and the text after it are part of the value';

/** Finds the values with a `#` in the file `name`, whose `content` has one character per byte. */
export function trailingComments(content: string, name: string): TrailingComment[] {
  return content.split(/\r\n?|\n/).flatMap((line, at) => {
    const [, key, text] = /^[ \t]*([\w.-]+)[ \t=:][^#]*(#.*)$/.exec(line) ?? [];
    if (key === undefined || text === undefined) return [];
    const place = `${name} line ${at + 1}`;
    const written = Buffer.from(line, 'latin1').toString().trim();
    const shown = SECRET.test(key) ? `${key}=(hidden)` : written;
    const isLikely = /\s#|#.*[^!-~]/.test(written);
    return [{ place, text: text.trim(), isLikely, message: `${place}: ${shown}: ${ADVICE}` }];
  });
}

/** Returns an error that names the comment if `error` is about its line or quotes it, and otherwise `error`. */
export function blameComment(error: ConfigError, comments: readonly TrailingComment[]): ConfigError {
  const comment =
    comments.find(({ place }) => error.message.startsWith(`${place}:`)) ??
    comments.find(({ isLikely, text }) => isLikely && error.message.includes(text));
  if (comment === undefined) return error;
  const message = comment.isLikely ? comment.message : `${error.message} (${ADVICE})`;
  return new ConfigError(message, { cause: error });
}
