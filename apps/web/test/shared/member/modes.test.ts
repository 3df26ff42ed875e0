import type { MemberView, StandingView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { glyphOf, modeLine, ringMember } from '../../../src/shared/member/appearance.ts';
import { english } from '../../english.ts';
import { ensemble, member } from '../../pages/ensemble/members.ts';

const { standing } = ensemble();

it('the ring draws the mode, the vote and the leadership of each member', () => {
  const shown = ensemble();
  expect(shown.members.map((each) => ringMember(each, shown, english))).toMatchObject([
    { glyph: 'follower', isVoter: true, leads: false },
    { glyph: 'leader', isVoter: true, leads: true },
    { glyph: 'follower', isVoter: true, leads: false },
    { glyph: 'observer', isVoter: false, leads: false },
  ]);
});

it.each<[string, Partial<MemberView>, string]>([
  ['a deposed leader', { mode: 'leader' }, 'notServing'],
  [
    'a leader whose answer is older than the election',
    { mode: 'leader', condition: { state: 'serving', reason: 'sessionBroke', sinceMs: null } },
    'unknown',
  ],
  ['a killed member that was isolated', { thread: 'killed', isolated: true }, 'down'],
  [
    'a member that was never polled',
    { condition: { state: 'unknown', reason: 'notAsked', sinceMs: null } },
    'unknown',
  ],
])('does not draw %s in its last mode', (_, facts, glyph) => {
  expect(glyphOf(member(1, facts), standing)).toBe(glyph);
});

it('does not say that a member is out of service if it may be the unseen leader', () => {
  const unseen: StandingView = {
    ...standing,
    leader: null,
    verdict: { kind: 'leaderUnseen', inStep: 2, unobserved: 1, voters: 3, needed: 2, silent: [] },
  };
  const quiet = member(1, { mode: 'looking', phase: null, thread: null });
  expect([glyphOf(quiet, standing), glyphOf(quiet, unseen)]).toEqual(['notServing', 'unknown']);
});

it('gives a follower that is behind the mode that it reports', () => {
  const behind = member(1, { condition: { state: 'serving', reason: 'stalled', sinceMs: 0 } });
  expect([glyphOf(behind, standing), modeLine(behind, english)]).toEqual(['behind', 'Mode: follower']);
});

it('gives the address of a load balancer no mode', () => {
  expect(modeLine(member(1, { isShared: true }), english)).toBe(english('member.shared'));
});
