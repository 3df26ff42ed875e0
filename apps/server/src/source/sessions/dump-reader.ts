import type { MemberView } from '@vivarium/contract';
import type { PolledMember } from '@vivarium/observe';
import type {
  CommandTiming,
  FourLetterClient,
  ListReader,
  MemberReplies,
} from '../four-letter/ask-members.ts';
import type { Dump } from '../four-letter/parse-dump.ts';

const LARGE_BYTES = 1024 * 1024;

/**
 * Sends `dump` to all members, or to two if the answer is large. Each member lists the same ephemeral nodes, to which
 * the leader adds the expiry times of the sessions, and any follower their timeouts. The sides of a split have
 * different sessions, so all their members are asked.
 */
export class DumpReader {
  readonly #fourLetter: FourLetterClient;
  readonly #reader: ListReader<Dump>;
  readonly #views: () => readonly MemberView[];
  #mayBeLarge = true;

  constructor(fourLetter: FourLetterClient, reader: ListReader<Dump>, views: () => readonly MemberView[]) {
    this.#fourLetter = fourLetter;
    this.#reader = reader;
    this.#views = views;
  }

  async read(timing: CommandTiming): Promise<MemberReplies<Dump>> {
    const ask = (members: readonly PolledMember[]) => this.#fourLetter.askAll(this.#reader, timing, members);
    const queried = this.#mayBeLarge ? this.#leaderFirst().slice(0, 1) : [];
    const first = await ask(queried);
    // Sort again, because at the start the leader may become known only during the first answer.
    const others = this.#leaderFirst().filter(({ id }) => id !== queried[0]?.id);
    const rounds = [first];
    if (isLarge(first) && !this.#isSplit()) {
      for (const other of others) {
        const next = await ask([other]);
        rounds.push(next);
        // An answer that was cut off for its size would be cut off on every member.
        if (next.replies.length > 0 || isLarge(next)) break;
      }
    } else rounds.push(await ask(others));
    const answers = {
      replies: rounds.flatMap(({ replies }) => replies).sort((a, b) => a.member - b.member),
      blind: rounds.flatMap(({ blind }) => blind).sort((a, b) => a.member - b.member),
      costs: rounds.flatMap(({ costs = [] }) => costs),
    };
    this.#mayBeLarge = isLarge(answers);
    return answers;
  }

  #isSplit(): boolean {
    return this.#views().filter(({ mode }) => mode === 'leader' || mode === 'standalone').length > 1;
  }

  #leaderFirst(): PolledMember[] {
    const modes = new Map(this.#views().map(({ id, mode }) => [id, mode]));
    const rankOf = ({ id }: PolledMember): number => ['follower', 'leader'].indexOf(modes.get(id) ?? '');
    return this.#fourLetter.members.toSorted((a, b) => rankOf(b) - rankOf(a));
  }
}

function isLarge({ costs = [] }: MemberReplies<Dump>): boolean {
  return costs.some(({ bytes }) => bytes >= LARGE_BYTES);
}
