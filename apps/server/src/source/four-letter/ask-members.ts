import type { Route } from '@vivarium/client';
import { type BlindSpot, type WhitelistView, WORDS, type Word } from '@vivarium/contract';
import { type Answer, type Ask, fourLetterWord, type PolledMember } from '@vivarium/observe';
import type { MemberView } from '@vivarium/timeline';
import type { AdminAnswer, AdminServers } from './admin-server.ts';
import { emptyAnswer, isEmpty, isRefusal, keeperAllows, keeperLine } from './refusals.ts';

const LIMITS = { timeoutMs: 5_000, maxBytes: 1_048_576 };
/** Timeout and response size limit, chosen to fit the session and watch lists of a large ensemble. */
const LIST_LIMITS = { timeoutMs: 5_000, maxBytes: 16 * 1_048_576 };
/**
 * Time to wait before retrying a four-letter command that a member refused, ms. The member logs each attempt, and its
 * whitelist changes only with a restart.
 */
const REFUSAL_TTL_MS = 20_000;
/** A member that has left the status poll unanswered for this long is asked for no lists until it answers, ms. */
const SPARED_AFTER_MS = 2_000;

/**
 * The commands that Vivarium sends by itself, and `ruok`, without which the usual liveness probes would restart a member.
 * `wchc` and `wchp` can stall a member, so they are suggested only once a page has needed them.
 */
const SUGGESTED: readonly Word[] = WORDS.filter((word) => !['stat', 'gtmk', 'wchc', 'wchp'].includes(word));

/** The versions that lack a command. They take it for the length of a huge request, and log a warning. */
const UNKNOWN_IN: Partial<Record<Word, RegExp>> = { hash: /^3\.[0-5]\./, dirs: /^3\.([0-4]\.|5\.0\b)/ };

/** `enqueue` waits to replace a status poll, which can take a minute but adds no line to the member's log. */
export type CommandTiming = 'atOnce' | 'inTurn';

/** The answers of all members to one command. */
export interface MemberReplies<T> {
  readonly replies: MemberReply<T>[];
  readonly blind: BlindSpot[];
  /** One entry for each answer of which anything arrived. */
  readonly costs?: readonly AnswerCost[];
}

export interface AnswerCost {
  readonly bytes: number;
  /** Without the wait for a turn. */
  readonly tookMs: number;
  readonly isCutOff: boolean;
}

/** A command that returns a list, with parsers for its four-letter text and its AdminServer JSON. */
export interface ListReader<T> {
  readonly word: Word;
  readonly text: (text: string) => T;
  readonly json: (json: AdminAnswer['json']) => T;
}

/** One member's parsed answer to a command that returns a list, such as `cons`. */
export interface MemberReply<T> {
  readonly member: number;
  readonly list: T;
  /** When the answer arrived, by our wall clock. */
  readonly atMs: number;
  readonly source: 'fourLetter' | 'adminServer';
}

/**
 * A member's answer to a four-letter command. If the command was refused, `line` is the configuration line that would
 * allow it, or null if no setting would.
 */
export interface CommandReply {
  readonly answer: Answer;
  readonly line: string | null;
}

export interface FourLetterClientOptions {
  readonly members: readonly PolledMember[];
  /** Access to the members' AdminServers, the fallback when a four-letter command is refused. Null: no fallback. */
  readonly admin?: AdminServers | null;
  /** Whether a member reported that it is a ClickHouse Keeper, which refuses commands differently from ZooKeeper. */
  readonly isKeeper?: (id: number) => boolean;
  /** Returns the version that a member has reported, such as `3.4.14`. Default: every member knows every command. */
  readonly versionOf?: (id: number) => string | null | undefined;
  /** Returns why the status polls of a member fail. */
  readonly failureOf?: (id: number) => MemberView['failure'] | undefined;
  readonly route?: Route;
  /** See `Status.inTurn`. Default: commands never wait. */
  readonly inTurn?: (member: PolledMember, word: string, ask: Ask) => Promise<Answer>;
}

/**
 * Sends four-letter commands to members. If a member refuses a command, asks that member's AdminServer instead. Only a
 * fixed set of commands can be sent.
 */
export class FourLetterClient {
  readonly members: readonly PolledMember[];
  /** The suggested commands, and any other that a member has answered or a user has asked for. */
  readonly #whitelist = new Set(SUGGESTED);
  /** By member, the commands that it last refused and that its AdminServer did not answer either. */
  readonly #blocked = new Map<number, Set<Word>>();
  readonly #enqueue: FourLetterClientOptions['inTurn'];
  /** The line that the last refusal of a ClickHouse Keeper suggested. */
  #keeperLine: string | null = null;
  #hasProbed = false;
  readonly #admin: AdminServers | null;
  readonly #isKeeper: (id: number) => boolean;
  readonly #versionOf: FourLetterClientOptions['versionOf'];
  readonly #failureOf: FourLetterClientOptions['failureOf'];
  readonly #ask: Ask;
  readonly #askList: Ask;
  readonly #refusals = new Map<string, { readonly heard: CommandReply; readonly untilMs: number }>();

  constructor({
    members,
    admin = null,
    isKeeper = () => false,
    versionOf,
    failureOf,
    route,
    inTurn,
  }: FourLetterClientOptions) {
    this.members = members;
    this.#enqueue = inTurn;
    this.#admin = admin;
    this.#ask = fourLetterWord(LIMITS, route);
    this.#askList = fourLetterWord(LIST_LIMITS, route);
    this.#isKeeper = isKeeper;
    this.#versionOf = versionOf;
    this.#failureOf = failureOf;
  }

  /**
   * Returns a member's answer to a command. If the member refuses it, `admin` holds the AdminServer's answer. Returns
   * null if there is no such member.
   */
  async ask(id: number, word: Word): Promise<(CommandReply & { readonly admin: AdminAnswer | null }) | null> {
    const member = this.members.find((each) => each.id === id);
    if (member === undefined) return null;
    this.#whitelist.add(word);
    const reply = await this.#request(this.#ask, member, word);
    return this.#fallBack(member, word, reply);
  }

  /**
   * Asks the members in parallel. A member that does not answer is listed in `blind`. It delays the result only until
   * its request times out.
   */
  async askAll<T>(
    { word, text, json }: ListReader<T>,
    timing: CommandTiming = 'atOnce',
    members = this.members,
  ): Promise<MemberReplies<T>> {
    const replies: MemberReply<T>[] = [];
    const blind: BlindSpot[] = [];
    const costs: AnswerCost[] = [];
    const send = measured(this.#askList, costs);
    await Promise.all(
      members.map(async (member) => {
        const { id } = member;
        const reply = await this.#requestList(member, word, timing, send);
        const { answer, line, admin } = await this.#fallBack(member, word, reply, costs);
        const atMs = Date.now();
        if (answer.outcome === 'text')
          replies.push({ member: id, list: text(answer.text), atMs, source: 'fourLetter' });
        else if (admin !== null)
          replies.push({ member: id, list: json(admin.json), atMs, source: 'adminServer' });
        else blind.push({ member: id, word, reason: answer.reason, line });
      }),
    );
    return {
      replies: replies.sort((a, b) => a.member - b.member),
      blind: blind.sort((a, b) => a.member - b.member),
      costs,
    };
  }

  /** Finds out, once, whether a member allows `stat`, which operators' scripts often use, so that `lineFor` keeps it. */
  probeWhitelist(id: number, timing: CommandTiming): void {
    const member = this.members.find((each) => each.id === id);
    if (this.#hasProbed || member === undefined || this.#isKeeper(id)) return;
    this.#hasProbed = true;
    void this.#requestList(member, 'stat', timing);
  }

  /** Returns the line of a member's configuration that allows every command that Vivarium uses. */
  lineFor(id: number): string {
    const line = this.#isKeeper(id) ? (this.#keeperLine ?? keeperLine('mntr', null)) : null;
    return line ?? `4lw.commands.whitelist=${WORDS.filter((word) => this.#whitelist.has(word)).join(', ')}`;
  }

  /** Whether a member refused a command, and has not shown since that its configuration has changed. */
  isBlocked(id: number, word: Word): boolean {
    return this.#blocked.get(id)?.has(word) === true;
  }

  /** Returns the commands that are known to be blocked, and the line that allows them. It sends nothing. */
  whitelist(): WhitelistView {
    const blocked = this.members.flatMap(({ id }) =>
      [...(this.#blocked.get(id) ?? [])].map((word) => ({ id, word })),
    );
    return { blocked, line: this.lineFor((blocked[0] ?? this.members[0])?.id ?? 0) };
  }

  /** Asks the AdminServer if the member has refused a command, and notes whether the command stays blocked. */
  async #fallBack(
    member: PolledMember,
    word: Word,
    { answer, line }: CommandReply,
    costs?: AnswerCost[],
  ): Promise<CommandReply & { readonly admin: AdminAnswer | null }> {
    const isRequested = isRefusal(answer) && !this.#isKeeper(member.id);
    const admin = isRequested ? ((await this.#admin?.ask(member, word, costs)) ?? null) : null;
    const late = isRequested && admin === null ? this.#admin?.lateAnswer(member, word) : null;
    if (late) return { answer: late, line: null, admin };
    const blocked = this.#blocked.get(member.id) ?? new Set();
    if (line !== null && admin === null) {
      this.#blocked.set(member.id, blocked.add(word));
      this.#whitelist.add(word);
      return { answer, line: isRequested ? this.lineFor(member.id) : line, admin };
    }
    // The member has another configuration, so its other refusals are outdated too.
    if (blocked.has(word) && (answer.outcome === 'text' || admin !== null)) {
      for (const each of blocked) if (each !== word) this.#refusals.delete(refusalKey(member, each));
      blocked.clear();
    }
    return { answer, line, admin };
  }

  async #requestList(
    member: PolledMember,
    word: Word,
    timing: CommandTiming,
    send = this.#askList,
  ): Promise<CommandReply> {
    const key = refusalKey(member, word);
    const cached = this.#refusals.get(key);
    if (cached !== undefined && performance.now() < cached.untilMs) return cached.heard;
    const instead = this.#unlessAnswering(member) ?? (await this.#unlessKnown(member, word));
    if (instead !== null) return { answer: instead, line: null };
    const inTurn = timing === 'inTurn' ? this.#enqueue : undefined;
    const ask: Ask = inTurn === undefined ? send : (_, each) => inTurn(member, each, send);
    const reply = await this.#request(ask, member, word);
    if (reply.answer.outcome === 'text') this.#whitelist.add(word);
    if (isRefusal(reply.answer))
      this.#refusals.set(key, { heard: reply, untilMs: performance.now() + REFUSAL_TTL_MS });
    else this.#refusals.delete(key);
    return reply;
  }

  /** Returns the failure of the status poll as the answer of a member that is spared; null for any other. */
  #unlessAnswering({ id }: PolledMember): Answer | null {
    const failure = this.#failureOf?.(id);
    if (!failure || Date.now() - failure.sinceMs < SPARED_AFTER_MS) return null;
    const { kind, reason } = failure;
    return kind === 'timeout' || kind === 'unreachable' ? { outcome: kind, reason } : null;
  }

  /** Returns the answer to use instead of sending a command that the member may not know; null if it knows it. */
  async #unlessKnown(member: PolledMember, word: Word): Promise<Answer | null> {
    const unknownIn = UNKNOWN_IN[word];
    if (unknownIn === undefined || this.#versionOf === undefined) return null;
    let version = this.#versionOf(member.id);
    if (version === null || version === undefined) {
      const answer = await this.#ask(member, 'srvr');
      if (answer.outcome !== 'text') return isRefusal(answer) ? null : answer;
      version = /^Zookeeper version: (\S+)/.exec(answer.text)?.[1] ?? '';
    }
    return unknownIn.test(version) ? { outcome: 'text', text: '' } : null;
  }

  async #request(ask: Ask, member: PolledMember, word: Word): Promise<CommandReply> {
    const answer = await ask(member, word);
    if (!this.#isKeeper(member.id)) {
      // A member without digests prints nothing, not even a line end.
      if (word === 'hash' && isEmpty(answer)) return { answer: { outcome: 'text', text: '' }, line: null };
      return { answer, line: isRefusal(answer) ? this.lineFor(member.id) : null };
    }
    if (!isEmpty(answer)) return { answer, line: null };
    const allowed = word === 'conf' ? null : keeperAllows(await ask(member, 'conf'));
    const meant = emptyAnswer(word, member, allowed);
    const line = isRefusal(meant) ? keeperLine(word, allowed) : null;
    this.#keeperLine = line ?? this.#keeperLine;
    return { answer: meant, line };
  }
}

const refusalKey = ({ host, port }: PolledMember, word: Word): string => `${word} ${host} ${port}`;

/** Wraps `ask` so that it adds the cost of each answer to `costs`. */
function measured(ask: Ask, costs: AnswerCost[]): Ask {
  return async (where, word) => {
    const startedMs = performance.now();
    const answer = await ask(where, word);
    const isCutOff = answer.outcome !== 'text';
    const bytes = isCutOff ? (answer.cutOffAt ?? 0) : answer.text.length;
    if (bytes > 0) costs.push({ bytes, tookMs: performance.now() - startedMs, isCutOff });
    return answer;
  };
}
