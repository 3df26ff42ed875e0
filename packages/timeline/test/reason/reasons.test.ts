import { describe, expect, it } from 'vitest';
import { englishReason, type Reason } from '../../src/index.ts';
import { readReason } from '../../src/stored/read-reason.ts';
import { RELEASED_TEXTS } from './released-texts.ts';

const samples = Object.entries(RELEASED_TEXTS).flatMap(([code, texts]) =>
  texts.map(([facts, text]) => ({ reason: { code, ...facts } as Reason, text })),
);

describe('English texts of reasons', () => {
  it.each(samples)('have every number and the current terms for $reason.code', ({ reason, text }) => {
    const english = englishReason(reason);
    for (const number of text.match(/\d+/g) ?? []) expect(english).toContain(number);
    expect(english).not.toMatch(/undefined|\[object|\banswer|listens at|demand|\bour\b/);
  });

  it('include a reason inside another one', () => {
    expect(englishReason({ code: 'leaderLinkClosed', why: { code: 'linkSilent' } })).toBe(
      'lost the connection to the leader: the connection was idle for too long',
    );
  });

  it('name a code that only a later release knows', () => {
    expect(englishReason({ code: 'later' } as unknown as Reason)).toBe('later');
  });
});

describe('texts of the first release, parsed', () => {
  const KNOWN: readonly Reason['code'][] = [
    'leaderSilent',
    'noQuorumInSync',
    'tooFewVoters',
    'learnerAhead',
    'leaderGone',
    'leaderUnknown',
    'leaderLinkClosed',
    'leaderUnreachable',
    'epochTooLow',
    'truncBeyondLog',
    'cannotTruncate',
    'learnerSilent',
    'linkCut',
    'noQuorumSupport',
    'closedByOther',
    'tlsMissing',
    'tlsClosed',
    'tlsFailed',
    'certificateMissing',
    'certificateExpired',
    'certificateNotYetValid',
    'certificateRejected',
    'certificateUntrusted',
    'certificateOfOther',
    'loginMissing',
    'loginRefused',
    'loginFailed',
  ];
  const known = samples.filter(({ reason }) => KNOWN.includes(reason.code));

  it.each(known)('give their reason: $text', ({ reason, text }) => {
    expect(readReason(text)).toEqual(reason);
  });

  it('are kept as quoted text if no reason is known for them', () => {
    for (const text of ['', 'read ECONNRESET', 'silent for initLimit or so', 'the moon is full'])
      expect(readReason(text)).toEqual({ code: 'quoted', text });
  });

  it('give the reason of a full disk', () => {
    const text =
      'cannot write the snapshot /my data/version-2/snapshot.5: the disk quota is used up: free some space (EDQUOT)';
    expect(readReason(text)).toMatchObject({
      code: 'storageFailed',
      action: 'writeSnapshot',
      path: '/my data/version-2/snapshot.5',
      errno: 'EDQUOT',
    });
  });
});
