import { createInterface } from 'node:readline';
import { type Readable, Transform } from 'node:stream';
import { type EncodingError, TextFileDecoder } from '@vivarium/platform';
import type { Plan } from '@vivarium/shell';

/** How many arguments a command writes, searches for or connects with, if that is not just the path of a write. */
const USED_ARGUMENTS: Readonly<Record<string, number>> = {
  create: 3,
  set: 2,
  setAcl: 2,
  addauth: 2,
  find: 2,
  grep: 1,
  connect: 1,
};

export interface ScriptLine {
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
  /** Set if the line is in another encoding, so that `text` has lost characters or has zero bytes. */
  readonly error: EncodingError | null;
}

/** Yields the lines of a script as they arrive. */
export async function* scriptLines(script: Readable): AsyncGenerator<ScriptLine> {
  const errors: { zero?: EncodingError; invalid?: EncodingError } = {};
  const decoder = new TextFileDecoder((error) => {
    errors[error.problem === 'zero' ? 'zero' : 'invalid'] = error;
  });
  const input = script.pipe(
    new Transform({
      transform: (chunk: Buffer, _, done) => done(null, decoder.write(chunk)),
      flush: (done) => done(null, decoder.end()),
    }),
  );
  let number = 0;
  try {
    for await (const line of createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) {
      number += 1;
      const error =
        (line.includes('\0') && errors.zero) || (line.includes('\ufffd') && errors.invalid) || null;
      // Each of several joined files may begin with a byte order mark.
      yield { number, text: line.replace(/^\ufeff/, ''), error };
    }
  } finally {
    script.unpipe(input);
  }
}

/** Whether a garbled line would use its lost characters. Like zkCli.sh, commands ignore further words, such as a remark. */
export function usesLostCharacters(plan: Plan | null): boolean {
  if (plan === null) return false;
  const count = USED_ARGUMENTS[plan.command] ?? (plan.right === 'view' ? 0 : 1);
  return [...plan.words.slice(1, 1 + count), ...plan.options.values()].some((word) =>
    word.includes('\ufffd'),
  );
}
