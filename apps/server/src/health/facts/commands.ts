import type { Word } from '@vivarium/contract';
import { answerPairs } from '../../source/four-letter/answer-pairs.ts';
import type { ListReader } from '../../source/four-letter/ask-members.ts';
import { pauseAfter } from '../../source/sessions/dump-pause.ts';
import { commandCollector, parsedBy } from './command.ts';

const S = 1_000;
const MIN = 60 * S;

/** Each member's connections that have a session. The history covers at least a minute, or the run of `doctor`. */
export const cons = commandCollector({
  word: 'cons',
  ask: ({ sessions }, timing) => sessions.connections(timing),
  everyMs: { rest: MIN, watched: 15 * S, hurried: 3 * S },
  maxSamples: 6,
  apartMs: 14 * S,
});

/** The `dump` of each member, or of two if it is large (up to 16 MiB). Rules use `sessions`, which merges them. */
export const dump = commandCollector({
  word: 'dump',
  ask: ({ sessions }, timing) => sessions.dumps(timing),
  pauseAfter,
  everyMs: { rest: 5 * MIN, watched: 15 * S, hurried: 3 * S },
});

/** Each member's settings, by the names that the command `conf` prints: `tickTime`, `server.1`. */
export const conf = commandCollector({
  ...parsedBy(pairs('conf', (name) => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()))),
  everyMs: { rest: 10 * MIN, watched: 5 * MIN, hurried: MIN },
  changesWithRestart: true,
});

/** Each member's environment: `java.version`, `os.memory.max`. When hurried, it is also read without a quorum. */
export const envi = commandCollector({
  ...parsedBy(pairs('envi', (name) => name)),
  everyMs: { rest: 30 * MIN, watched: 10 * MIN, hurried: MIN },
  changesWithRestart: true,
});

/** The sizes of each member's `datadir_size` and `logdir_size` in bytes, with a history of up to a day. */
export const dirs = commandCollector({
  ...parsedBy<Readonly<Record<'dataBytes' | 'logBytes', number | null>>>({
    word: 'dirs',
    text: (text) => sizesOf((name) => new RegExp(`^${name}: (\\d+)`, 'm').exec(text)?.[1]),
    json: (json) => sizesOf((name) => json[name]),
  }),
  everyMs: { rest: 5 * MIN, watched: 2 * MIN, hurried: 3 * S },
  maxSamples: 288,
  apartMs: 5 * MIN,
});

/** The digests of each member's tree at every 128th zxid, by zxid in hexadecimal. Empty if the member prints none. */
export const hash = commandCollector({
  ...parsedBy<ReadonlyMap<string, string>>({
    word: 'hash',
    text: (text) =>
      new Map(
        [...text.matchAll(/^([0-9a-f]+): (-?\d+)\s*$/gm)].map(([, zxid = '', digest = '']) => [zxid, digest]),
      ),
    // The AdminServer is not asked for this command.
    json: () => new Map(),
  }),
  everyMs: { rest: 5 * MIN, watched: 2 * MIN, hurried: 5 * S },
});

/** @param rename converts a name of the AdminServer to that of the four-letter command */
function pairs(word: Word, rename: (name: string) => string): ListReader<ReadonlyMap<string, string>> {
  return {
    word,
    text: (text) => new Map(answerPairs(word, text)),
    json: (json) =>
      new Map(
        Object.entries(json).flatMap(([name, value]) =>
          name === 'command' || typeof value === 'object' ? [] : [[rename(name), String(value)]],
        ),
      ),
  };
}

function sizesOf(field: (name: string) => unknown): Record<'dataBytes' | 'logBytes', number | null> {
  const size = (name: string): number | null =>
    /^\d+$/.test(String(field(name))) ? Number(field(name)) : null;
  return { dataBytes: size('datadir_size'), logBytes: size('logdir_size') };
}
