import { type NameOf, shortNames } from '@vivarium/base';
import type { FailoverMark, FailoverView } from '@vivarium/contract';
import type { Explain, MessageKey, Translate } from '../i18n/language.ts';
import type { GlyphKind } from '../ui/notes/glyph.tsx';
import { isPolledEnd } from './key-marks.ts';

/** Names the members of a record. One that was just added can win before it has a lane. */
export function namesOf(view: FailoverView): NameOf {
  const short = shortNames(view.lanes.map(({ name }) => name));
  const names = new Map(view.lanes.map(({ member }, index) => [member, short[index]]));
  return (id) => names.get(id) ?? `server.${id}`;
}

/** States of an embedded member's thread. */
const THREADS: ReadonlyMap<string, MessageKey> = new Map([
  ['starting', 'mark.thread.starting'],
  ['running', 'mark.thread.running'],
  ['paused', 'mark.thread.paused'],
  ['killed', 'mark.thread.killed'],
]);

/** Describes an event in one sentence. */
export function markSentence(mark: FailoverMark, name: NameOf, t: Translate, explain: Explain): string {
  const member = name(mark.member);
  switch (mark.kind) {
    case 'looking':
      return t('mark.looking', { member, round: mark.round });
    case 'voteSent':
      return mark.vote === null
        ? t('mark.asks', { member, to: name(mark.to) })
        : t('mark.voteSent', {
            member,
            to: name(mark.to),
            candidate: name(mark.vote.leader),
            round: mark.round,
          });
    case 'voteReceived':
      return receivedSentence(mark, name, t);
    case 'voteSeen':
      return mark.vote === null
        ? t('mark.looking', { member, round: mark.round })
        : t('mark.voteSeen', { member, candidate: name(mark.vote.leader), round: mark.round });
    case 'firstCommit':
      return t('mark.firstCommit', { member, zxid: mark.zxid });
    case 'elected':
      return t('mark.elected', { member, leader: name(mark.leader), round: mark.round });
    case 'epochProposed':
      return t('mark.epochProposed', { member, epoch: mark.epoch });
    case 'epochAccepted':
      return t('mark.epochAccepted', { member, epoch: mark.epoch });
    case 'syncing':
      return mark.how === 'snap'
        ? t('mark.syncingSnap', { member, learner: name(mark.learner) })
        : t('mark.syncing', {
            member,
            learner: name(mark.learner),
            how: mark.how.toUpperCase(),
            n: mark.txns,
          });
    case 'synced':
      return t('mark.synced', { member, learner: name(mark.learner) });
    case 'learnerLost':
      return t('mark.learnerLost', {
        member,
        learner: name(mark.learner),
        cause: explain(mark.reason),
      });
    case 'established':
      return t('mark.established', { epoch: mark.epoch });
    case 'serving':
      return t('mark.serving', { member, mode: mark.mode });
    case 'roleEnded':
      return isPolledEnd(mark)
        ? t(mark.reason.code === 'notServing' ? 'mark.notServing' : 'mark.refuses', { member })
        : t('mark.roleEnded', { member, cause: explain(mark.reason) });
    case 'thread':
      return t(THREADS.get(mark.state) ?? 'mark.thread', { member, state: mark.state });
    case 'link':
      // Up to 0.7.0, a single link was stored with only one of its ends.
      if (mark.member === 0) return t(`mark.linkOf.${mark.state}`, { member: name(mark.to) });
      return t(mark.state === 'cut' ? 'mark.linkCut' : 'mark.linkHealed', { member, to: name(mark.to) });
    case 'sessionBack':
      return t('mark.sessionBack', { member, session: mark.session });
    case 'sessionExpired':
      return t('mark.sessionExpired', { session: mark.session });
    case 'gapOpened':
      return t('mark.gapOpened');
    case 'gapClosed':
      return t('mark.gapClosed');
  }
}

function receivedSentence(
  mark: Extract<FailoverMark, { kind: 'voteReceived' }>,
  name: NameOf,
  t: Translate,
): string {
  const { vote, against, by, won } = mark;
  const member = name(mark.member);
  const from = name(mark.from);
  // There is no vote if the sender is an observer that has just started and only asks who the leader is.
  if (vote === null) return t('mark.asks', { member: from, to: member });
  const names = { member, from, candidate: name(vote.leader) };
  if (against === null || by === 'equal') return t('mark.voteReceived', names);
  if (by === 'round') return t('mark.voteOutdated', names);
  const field = by === 'sid' ? 'leader' : by;
  const compared = { by: t(`decision.by.${by}`), received: vote[field], own: against[field] };
  return t(won ? 'mark.voteAdopted' : 'mark.voteRejected', { ...names, ...compared });
}

/** Returns the icon for the member's role after a failover event. */
export function markGlyph(mark: FailoverMark): GlyphKind {
  switch (mark.kind) {
    case 'looking':
    case 'voteSent':
    case 'voteReceived':
    case 'voteSeen':
    case 'epochProposed':
    case 'epochAccepted':
      return 'looking';
    case 'elected':
      return mark.leader === mark.member ? 'leader' : 'looking';
    case 'syncing':
    case 'synced':
      return 'syncing';
    case 'established':
      return 'leader';
    case 'serving':
      return mark.mode === 'leader' || mark.mode === 'observer' ? mark.mode : 'follower';
    case 'thread':
      return mark.state === 'killed' ? 'down' : mark.state === 'paused' ? 'paused' : 'looking';
    case 'roleEnded':
      return mark.reason.code === 'notServing' ? 'notServing' : 'down';
    case 'gapClosed':
    case 'sessionBack':
      return 'standalone';
    default:
      return 'silent';
  }
}
