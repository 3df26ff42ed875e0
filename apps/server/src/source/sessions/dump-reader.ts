import type { MemberView } from '@vivarium/contract';
import type { PolledMember } from '@vivarium/observe';
import type { Answers, FourLetterClient, ListReader, Timing } from '../four-letter/ask-members.ts';
import type { Dump } from '../four-letter/parse-dump.ts';

const LARGE_BYTES = 1024 * 1024;

/**
 * Sends `dump` to all members, or to two if the answer is large. Each member lists the same ephemeral nodes, to which
 * the leader adds the expiry times of the sessions, and any follower their timeouts.
 */
export class DumpReader {
  readonly #words: FourLetterClient;
  readonly #reader: ListReader<Dump>;
  readonly #views: () => readonly MemberView[];
  #mayBeLarge = true;

  constructor(words: FourLetterClient, reader: ListReader<Dump>, views: () => readonly MemberView[]) {
    this.#words = words;
    this.#reader = reader;
    this.#views = views;
  }

  async read(timing: Timing): Promise<Answers<Dump>> {
    const ask = (members: readonly PolledMember[]) => this.#words.askAll(this.#reader, timing, members);
    const asked = this.#mayBeLarge ? this.#leaderFirst().slice(0, 1) : [];
    const first = await ask(asked);
    // Sort again, because at the start the leader may become known only during the first answer.
    const others = this.#leaderFirst().filter(({ id }) => id !== asked[0]?.id);
    const rest = await ask(isLarge(first) ? others.slice(0, 1) : others);
    const answers = {
      told: [...first.told, ...rest.told].sort((a, b) => a.member - b.member),
      blind: [...first.blind, ...rest.blind].sort((a, b) => a.member - b.member),
      costs: [first, rest].flatMap(({ costs = [] }) => costs),
    };
    this.#mayBeLarge = isLarge(answers);
    return answers;
  }

  #leaderFirst(): PolledMember[] {
    const modes = new Map(this.#views().map(({ id, mode }) => [id, mode]));
    const rankOf = ({ id }: PolledMember): number => ['follower', 'leader'].indexOf(modes.get(id) ?? '');
    return this.#words.members.toSorted((a, b) => rankOf(b) - rankOf(a));
  }
}

function isLarge({ costs = [] }: Answers<Dump>): boolean {
  return costs.some(({ bytes }) => bytes >= LARGE_BYTES);
}
