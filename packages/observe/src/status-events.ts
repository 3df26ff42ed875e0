import { epochOf, type Zxid } from '@vivarium/jute';
import type { EventBody, Mode, TimelineEvent } from '@vivarium/timeline';
import type { Clock } from './clock.ts';
import type { EstimatedStart } from './estimated-start.ts';
import type { Answer } from './four-letter-word.ts';
import { parseFaults, parseFullDisk } from './parse-faults.ts';
import { parseSrvr } from './parse-srvr.ts';
import type { PollState } from './watched-member.ts';

/**
 * Number of lines that a 3.4 server logs per four-letter command; later versions log one. To compensate, the poll
 * interval of a 3.4 server is multiplied by this number. That applies only if `busyIntervalMs` is set, and not during
 * fast polling.
 */
const LINES_OF_3_4 = 3;

interface StatusEventsOptions {
  readonly clock: Clock;
  readonly onEvent: (event: TimelineEvent) => void;
  readonly tellsFaults?: boolean;
}

/** Turns the members' answers to `srvr` into numbered events. */
export class StatusEvents {
  private readonly options: StatusEventsOptions;
  private seq = 0;
  /** The epoch that a leader showed last. A follower's zxid shows it only after a write. */
  private leaderEpoch = 0;

  constructor(options: StatusEventsOptions) {
    this.options = options;
  }

  emit(member: number, body: EventBody, since?: EstimatedStart): void {
    const { clock, onEvent } = this.options;
    this.seq += 1;
    onEvent({ seq: this.seq, atMs: clock.nowMs(), wallMs: clock.wallMs(), member, ...since, ...body });
  }

  tell(each: PollState, answer: Answer, answerMs: number, seen: EstimatedStart): void {
    const { id } = each.member;
    const nowMs = this.options.clock.nowMs();
    // The session's silence dates the end of the member's role, but not a later restart or loss of sight.
    const isDatedBySession = !isAbsent(each.last) || answer.outcome === 'refused';
    const unbroken =
      each.last === 'text' && each.session.signAt(nowMs) === 'held' ? { isUnbroken: true as const } : {};
    const refusal =
      each.last === 'text' && answer.outcome !== 'timeout' ? each.session.refusedAt(nowMs, seen) : null;
    each.last = answer.outcome;
    this.reportFaults(each, answer);
    if (answer.outcome !== 'text') {
      const since = isDatedBySession ? { ...seen, ...refusal, ...each.session.silence } : seen;
      if (isAbsent(answer.outcome)) each.session.absent(nowMs);
      if (answer.outcome === 'not-serving') this.changeMode(each, 'looking', since);
      if (this.reportFullDisk(each, answer.rest ?? '', since)) return;
      const { outcome: kind, reason } = answer;
      this.emit(id, { type: 'statusUnavailable', kind, reason }, since);
      return;
    }
    each.isDiskFull = false;
    const parsed = parseSrvr(answer.text);
    if (!parsed.ok) {
      each.last = 'not-zookeeper';
      const { reason } = parsed;
      this.emit(id, { type: 'statusUnavailable', kind: 'not-zookeeper', reason });
      return;
    }
    const epoch = epochOf(parsed.value.zxid as Zxid);
    if (parsed.value.mode === 'leader') this.leaderEpoch = epoch;
    const mayHaveRestarted = each.session.signAt(nowMs) === 'none' && each.mntrDueAtMs === null;
    each.mntr.noteEpoch(Math.max(epoch, this.leaderEpoch), mayHaveRestarted);
    // A shared address stands for "a member that serves", whichever role the server that answered has.
    const isAnyMember = each.isShared && (parsed.value.mode === 'leader' || parsed.value.mode === 'observer');
    const mode = isAnyMember ? 'follower' : parsed.value.mode;
    const status = { ...parsed.value, ...each.mntr.valuesAt(nowMs), mode, answerMs };
    each.linesPerCommand = parsed.value.version.startsWith('3.4.') ? LINES_OF_3_4 : 1;
    this.changeMode(each, mode, seen);
    this.emit(id, { type: 'statusPolled', status, ...unbroken }, seen);
  }

  /** Emits the member's configuration problems if they changed. If it did not answer, the previous list stays valid. */
  private reportFaults(each: PollState, answer: Answer): void {
    const text = answer.outcome === 'text' ? answer.text : answer.rest;
    if (this.options.tellsFaults === false || text === undefined) return;
    const faults = parseFaults(text);
    const reported = JSON.stringify(faults);
    if (reported === each.faults) return;
    each.faults = reported;
    this.emit(each.member.id, { type: 'faultsChanged', faults });
  }

  /** Reports a full disk once. Returns true while a full disk keeps the member from serving. */
  private reportFullDisk(each: PollState, rest: string, since: EstimatedStart): boolean {
    const reason = this.options.tellsFaults === false ? null : parseFullDisk(rest);
    if (reason !== null && !each.isDiskFull) this.emit(each.member.id, { type: 'diskFailed', reason }, since);
    each.isDiskFull = reason !== null;
    return each.isDiskFull;
  }

  private changeMode(each: PollState, mode: Mode, since: EstimatedStart): void {
    if (each.mode === mode) return;
    each.mode = mode;
    this.emit(each.member.id, { type: 'modeChanged', mode, reason: { code: 'statusPoll' } }, since);
  }
}

/** Whether an outcome proves that the member does not serve. */
export function isAbsent(outcome: Answer['outcome'] | null): boolean {
  return outcome === 'refused' || outcome === 'not-serving';
}
