import { type EnsembleView, isEmbedded, type MemberFailure } from './ensemble-view.ts';
import type { Mode, TimelineEvent } from './event.ts';
import { timesOf } from './event-times.ts';

/**
 * When a member was asked, and since when it has said the same. Times are by the wall clock. Its first result counts
 * from 0, so that a single round, as `vivarium status` takes it, is judged like a state that has lasted.
 */
export interface Contact {
  readonly said: Mode | 'nothing';
  readonly sinceMs: number;
  /** Since when it has answered in any mode, or since when it has not. */
  readonly steadyMs: number;
  readonly askedMs: number;
  /** Set if its port was closed at some time since its last answer. */
  readonly wasClosed?: true;
  /** Set if it does not answer, and its last answer was that it leads. */
  readonly wasLeader?: true;
  /** When its metrics were read. */
  readonly countedMs?: number;
  /** The latest break of our session at this member, which happened between these two times. */
  readonly broken?: { readonly afterMs: number; readonly seenMs: number };
}

/** The latest round of requests to external members. What they answered is in their `MemberView`s. */
export interface Round {
  readonly contacts: Readonly<Record<number, Contact>>;
  /** When the epoch was seen to rise; 0 if it has not. */
  readonly epochRoseMs: number;
}

export const NO_ROUND: Round = { contacts: {}, epochRoseMs: 0 };

/** Whether a member has answered every request since `sinceMs`. */
export function hasAnsweredSince({ round, suspension }: EnsembleView, id: number, sinceMs: number): boolean {
  if (suspension !== undefined && suspension.sinceMs + suspension.forMs > sinceMs) return false;
  const contact = round?.contacts[id];
  return contact !== undefined && contact.said !== 'nothing' && contact.steadyMs <= sinceMs;
}

/** Whether a failure is a refused connection, at the member or at a tunnel to it. */
export function isClosedPort({ kind, reason }: Pick<MemberFailure, 'kind' | 'reason'>): boolean {
  return kind === 'refused' || reason.code === 'nothingListens' || reason.code === 'notForwarded';
}

export function foldRound(before: EnsembleView, after: EnsembleView, event: TimelineEvent): EnsembleView {
  if (isEmbedded(after)) return after;
  const { contacts, epochRoseMs } = after.round ?? NO_ROUND;
  const { [event.member]: known, ...others } = contacts;
  const next = isOtherServer(before, event) ? undefined : contactAfter(known, after, event);
  const hasRisen = before.epoch !== null && after.epoch !== before.epoch;
  if (next === known && !hasRisen) return after;
  const round = {
    contacts: next === undefined ? others : { ...others, [event.member]: next },
    epochRoseMs: hasRisen ? event.wallMs : epochRoseMs,
  };
  return { ...after, round };
}

/** Whether an id stops meaning the same server, as when ids are replaced by server ids. */
export function isOtherServer({ members }: EnsembleView, event: TimelineEvent): boolean {
  if (event.type !== 'memberListed') return event.type === 'memberUnlisted';
  return members.some(
    ({ id, address, thread }) => id === event.member && address !== event.address && thread === null,
  );
}

function contactAfter(
  known: Contact | undefined,
  view: EnsembleView,
  event: TimelineEvent,
): Contact | undefined {
  const { wallMs, atMs } = event;
  const { askedMs, earliestMs } = timesOf(event, view);
  const saying = (said: Contact['said']): Contact => {
    if (known === undefined) return { said, sinceMs: 0, steadyMs: 0, askedMs };
    if (known.said === said) return { ...known, askedMs };
    const isTurn = said === 'nothing' || known.said === 'nothing';
    return { ...(isTurn ? { steadyMs: wallMs } : known), said, sinceMs: wallMs, askedMs };
  };
  switch (event.type) {
    case 'statusPolled': {
      const { mode, figures } = event.status;
      return {
        ...saying(mode),
        ...(figures === undefined ? {} : { countedMs: wallMs - (atMs - figures.atMs) }),
      };
    }
    case 'statusUnavailable': {
      const { kind } = event;
      if (kind === 'not-whitelisted') return undefined;
      if (kind === 'not-serving') return saying('looking');
      return {
        ...saying('nothing'),
        ...(isClosedPort(event) ? { wasClosed: true } : {}),
        ...(known?.said === 'leader' ? { wasLeader: true } : {}),
      };
    }
    case 'sessionSilent':
      return known && { ...known, broken: { afterMs: earliestMs, seenMs: wallMs } };
    default:
      return known;
  }
}
