import { type Facet, type IndexEntry, isList } from './entry.ts';

/** Bytes of a request and its reply, without the path and the content. */
const READ_BYTES = 110;
/** Assumed sizes of a content and of one name, until similar znodes have been read. */
const FIRST_GUESS = { contentBytes: 64 * 1024, nameBytes: 40 };
/** A guess is the largest recent size. It fades by this factor with each smaller one. */
const FADING = 0.9;
const LEVELS_MAX = 1_000;

/** Guesses the size of a reply from those of znodes at the same depth of the same top-level subtree. */
export class ReplySizes {
  readonly #guesses = new Map<string, typeof FIRST_GUESS>();

  expected({ path, stat }: IndexEntry, facet: Facet): number {
    const overhead = READ_BYTES + path.length;
    if (facet === 'stat' || facet === 'acl') return overhead;
    if (typeof stat !== 'object') return overhead + this.#guessFor(path, facet).contentBytes;
    return (
      overhead + (isList(facet) ? stat.numChildren * this.#guessFor(path, facet).nameBytes : stat.dataLength)
    );
  }

  /** Returns the size of the read that has just ended, and learns from it. */
  note(entry: IndexEntry, facet: Facet): number {
    const { path, stat, names } = entry;
    const bytes = facet === 'data' && typeof stat === 'object' ? stat.dataLength : entry.bytesOf(facet);
    const guess = this.#guessFor(path, facet);
    guess.contentBytes = Math.max(bytes, guess.contentBytes * FADING);
    if (isList(facet) && names?.length)
      guess.nameBytes = Math.max(bytes / names.length, guess.nameBytes * FADING);
    return READ_BYTES + path.length + bytes;
  }

  #guessFor(path: string, facet: Facet): typeof FIRST_GUESS {
    const topEnd = path.indexOf('/', 1);
    let depth = 0;
    for (let at = topEnd; at > 0; at = path.indexOf('/', at + 1)) depth += 1;
    const level = facet + depth + path.slice(0, topEnd + 1);
    let guess = this.#guesses.get(level);
    if (guess === undefined) {
      if (this.#guesses.size >= LEVELS_MAX) this.#guesses.clear();
      guess = { ...FIRST_GUESS };
      this.#guesses.set(level, guess);
    }
    return guess;
  }
}
