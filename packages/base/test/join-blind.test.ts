import { describe, expect, it } from 'vitest';
import { joinBlind } from '../src/messages/four-letter.ts';

const refused = (member: number, word: string) => ({
  member,
  word,
  reason: { code: 'quoted' as const, text: 'not in the whitelist' },
  line: `4lw.commands.whitelist=srvr, ${word}`,
});

describe('commands that members refused', () => {
  it('are joined into one sentence for all commands of the same members', () => {
    const blind = [refused(1, 'cons'), refused(2, 'cons'), refused(1, 'dump'), refused(2, 'dump')];
    expect(joinBlind(blind)).toEqual([
      {
        words: ['cons', 'dump'],
        ids: [1, 2],
        reason: { code: 'quoted' as const, text: 'not in the whitelist' },
        isBlocked: true,
      },
    ]);
  });

  it('are separate for members with different commands, and for members that do not answer', () => {
    const silent = {
      member: 3,
      word: 'cons',
      reason: { code: 'quoted' as const, text: 'timed out' },
      line: null,
    };
    const joined = joinBlind([refused(1, 'cons'), refused(2, 'dump'), silent]);
    expect(joined.map(({ words, ids }) => [words, ids])).toEqual([
      [['cons'], [1]],
      [['dump'], [2]],
      [['cons'], [3]],
    ]);
    expect(joined[2]?.isBlocked).toBe(false);
  });

  it('have one cause for a member that answered none of them', () => {
    const silent = (member: number, word: string) => ({
      member,
      word,
      reason: { code: 'quoted' as const, text: `${member} is off` },
      line: null,
    });
    const joined = joinBlind([silent(1, 'cons'), silent(2, 'cons'), silent(1, 'dump'), silent(2, 'dump')]);
    expect(joined.map(({ words, ids }) => [words, ids])).toEqual([
      [['cons', 'dump'], [1]],
      [['cons', 'dump'], [2]],
    ]);
  });
});
