import { expect, it } from 'vitest';
import {
  type JudgedEnsemble,
  type JudgedMember,
  judgeStop,
  knownMarginOf,
} from '../src/judgement/stop-safety.ts';

const STALE = { state: 'serving', reason: 'sessionBroke' } as const;
const DOWN = { state: 'down', reason: 'refused' } as const;

const FACTS = {
  leader: { mode: 'leader' },
  follower: {},
  observer: { role: 'observer', mode: 'observer' },
  looking: { mode: 'looking' },
  stale: { condition: STALE },
  staleLeader: { mode: 'leader', condition: STALE },
  noMode: { mode: null },
  down: { condition: DOWN },
  unseen: { condition: { state: 'unknown', reason: 'notAsked' } },
  missing: { condition: { state: 'silent', reason: 'noAnswer' } },
  stray: { server: null },
  doubted: { condition: DOWN, isDoubted: true },
} satisfies Record<string, Partial<JudgedMember>>;

/** Creates members that are known only from polls. Without a leader among them, followers follow an unseen one. */
function polled(words: string): JudgedEnsemble {
  const usual = {
    role: 'voter',
    mode: 'follower',
    condition: { state: 'serving', reason: 'answers' },
    thread: null,
  } as const;
  const kinds = words.split(' ') as (keyof typeof FACTS)[];
  const members = kinds.map((kind, at): JudgedMember => ({ id: at + 1, ...usual, ...FACTS[kind] }));
  const leader = members.find(({ mode }) => mode === 'leader')?.id ?? null;
  return { members, cuts: [], leader, isLeaderUnseen: leader === null && kinds.includes('follower') };
}

it.each([
  ['leader follower follower', 'newElection safe safe'],
  ['leader follower down observer', 'quorumLost quorumLost - safe'],
  ['leader follower looking', 'quorumLost quorumLost safe'],
  ['leader follower missing', 'quorumLost quorumLost -'],
  ['leader follower unseen', 'unknown unknown -'],
  ['leader follower stale', 'unknown unknown safe'],
  ['leader follower noMode', 'unknown unknown safe'],
  ['staleLeader follower follower', 'unknown unknown unknown'],
  ['leader follower follower stray', 'newElection safe safe unknown'],
  ['leader follower follower doubted', 'unknown unknown unknown -'],
  ['leader follower follower down', 'quorumLost quorumLost quorumLost -'],
  ['leader follower follower follower down', 'newElection safe safe safe -'],
  ['looking follower follower follower follower', 'unknown safe safe safe safe'],
  ['unseen follower follower', '- unknown unknown'],
  ['looking down unseen', 'noQuorum - -'],
  ['looking unseen unseen', 'unknown - -'],
])('stopping each of the polled members "%s" is "%s"', (members, outcomes) => {
  const ensemble = polled(members);
  expect(ensemble.members.map(({ id }) => judgeStop(ensemble, id)?.outcome ?? '-').join(' ')).toBe(outcomes);
});

it.each([
  ['leader follower follower observer', 1],
  ['leader follower down observer', 0],
  ['leader follower unseen', null],
  ['leader follower stale', null],
  ['leader follower follower doubted', null],
  ['leader follower follower follower unseen', 1],
])('the polled members "%s" can surely lose this many voters: %s', (members, margin) => {
  expect(knownMarginOf(polled(members))).toBe(margin);
});
