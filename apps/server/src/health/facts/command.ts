import { reasonText, type SampleRetention, Samples } from '@vivarium/base';
import type { Word } from '@vivarium/contract';
import type {
  AnswerCost,
  CommandTiming,
  FourLetterClient,
  ListReader,
  MemberReplies,
} from '../../source/four-letter/ask-members.ts';
import type { LiveSource } from '../../source/source.ts';
import type { CollectionPace, Collector, MissingData } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';
import { type MemberIdentity, namesOf } from '../engine/subjects.ts';
import { type MemberAnswer, withHistory } from './member-history.ts';
import { hasStartedSince, isServing, unansweredGaps } from './status.ts';

/** For this long after a page was opened, commands skip the queue, so that rates are known soon. It may stay open for weeks. */
const AT_ONCE_MS = 35_000;

export interface CommandCollectorOptions<T> extends Pick<SampleRetention, 'maxSamples' | 'apartMs'> {
  readonly word: Word;
  /** Unless hurried, all commands together get at most five turns of the status poll a minute. */
  readonly everyMs: Readonly<Record<CollectionPace, number>>;
  readonly ask: (source: LiveSource, timing: CommandTiming) => Promise<MemberReplies<T>>;
  /** Set if the answer changes when a member restarts, so that the members are asked again then. */
  readonly changesWithRestart?: true;
  /** Returns the least time until the command is sent again, ms. Default: only `everyMs` applies. */
  readonly pauseAfter?: (costs?: readonly AnswerCost[]) => number;
}

/** Returns `word` and `ask` for a command that needs nothing but its parsers. */
export function parsedBy<T>(reader: ListReader<T>): Pick<CommandCollectorOptions<T>, 'word' | 'ask'> {
  return { word: reader.word, ask: ({ sessions }, timing) => sessions.fourLetter.askAll(reader, timing) };
}

/** Returns a collector that sends a four-letter command to every member, or asks its AdminServer instead. */
export function commandCollector<T>(
  options: CommandCollectorOptions<T>,
): Collector<readonly MemberAnswer<T>[]> {
  const { word, everyMs, maxSamples = 1, apartMs = 0 } = options;
  return {
    name: word,
    cost: 'commands',
    open({ source }) {
      const samples = new Samples<T>({ maxSamples, apartMs });
      const { fourLetter } = source.sessions;
      let watchedSinceMs: number | null = null;
      let refusing: readonly MemberIdentity[] = [];
      // A start seems to lie in the future after the clock was set back.
      const hasRestarted = (readMs: number, nowMs: number): boolean =>
        source.status.viewModel
          .view()
          .members.some((member) => hasStartedSince(member, readMs) && !hasStartedSince(member, nowMs));
      return {
        everyMs,
        isOutdated: (readMs, nowMs) =>
          refusing.some(({ id }) => !fourLetter.isBlocked(id, word)) ||
          (options.changesWithRestart === true && hasRestarted(readMs, nowMs)),
        async read({ pace, nowMs }) {
          refusing = [];
          watchedSinceMs = pace === 'rest' ? null : (watchedSinceMs ?? nowMs);
          const isAtOnce = pace === 'hurried' || nowMs - (watchedSinceMs ?? -Infinity) < AT_ONCE_MS;
          const { replies, blind, costs } = await options.ask(source, isAtOnce ? 'atOnce' : 'inTurn');
          const { members } = source.status.viewModel.view();
          const withId = (id: number) => members.filter((each) => each.id === id);
          const value = replies.flatMap(({ member, list, atMs }) =>
            withId(member).map((each) => withHistory(samples, each, { atMs, value: list })),
          );
          refusing = blind.flatMap(({ member, line }) => (line === null ? [] : withId(member)));
          const failed = blind.flatMap(({ member, line, reason }) =>
            line === null ? withId(member).map((each) => ({ member: each, reason })) : [],
          );
          // A command is dropped from the queue of a member that stops, which may have returned by now.
          const serving = failed.filter(
            ({ member, reason }) => isServing(member) && reason.code !== 'notAsked',
          );
          const gaps = [
            ...blockedCommandGap(word, refusing, fourLetter, pace),
            ...unansweredGaps(
              word,
              members.filter(({ isPolled }) => isPolled === false),
            ),
            ...unansweredGaps(
              word,
              failed.flatMap((each) => (serving.includes(each) ? [] : each.member)),
            ).map((gap) => ({ ...gap, wasOut: gap.code === 'unanswered' })),
            ...slowAdmin(
              serving.flatMap(({ member, reason }) => (reason.code === 'slowAdmin' ? member : [])),
            ),
            ...serving.flatMap(({ member, reason }) =>
              reason.code === 'slowAdmin' ? [] : explained(word, member, reason),
            ),
          ];
          const pauseMs = options.pauseAfter?.(costs) ?? 0;
          return value.length === 0 ? { gaps, pauseMs } : { value, gaps, pauseMs };
        },
      };
    },
  };
}

/** Returns the gap for members whose whitelist blocks a command, with the line that allows it. */
export function blockedCommandGap(
  word: Word,
  members: readonly MemberIdentity[],
  fourLetter: FourLetterClient,
  pace: CollectionPace,
): MissingData[] {
  const [first] = members;
  if (first === undefined) return [];
  fourLetter.probeWhitelist(first.id, pace === 'hurried' ? 'atOnce' : 'inTurn');
  return [
    {
      code: 'blocked',
      about: word,
      reason: localizeCommon((t) => t.blocked([word], namesOf(members))),
      members: members.map(({ name }) => name),
      // Computed when it is read, because the probe may add to it.
      get setting() {
        return fourLetter.lineFor(first.id);
      },
    },
  ];
}

/** Returns the gap for members whose AdminServer has not answered in time. */
export function slowAdmin(members: readonly MemberIdentity[]): MissingData[] {
  if (members.length === 0) return [];
  const reason = localizeCommon((t) => t.slowAdmin(namesOf(members)));
  return [{ code: 'slowAdmin', reason, members: members.map(({ name }) => name) }];
}

function explained(
  word: Word,
  { name }: MemberIdentity,
  reason: Parameters<typeof reasonText>[0],
): MissingData {
  const { en, zh } = reasonText(reason);
  return {
    code: 'commandFailed',
    about: word,
    reason: { en: `${word} on ${name}: ${en}.`, zh: `${name} 的 ${word}：${zh}。` },
    members: [name],
  };
}
