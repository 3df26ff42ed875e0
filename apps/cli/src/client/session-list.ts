import { blindText, FOUR_LETTER_EN, joinBlind, translate } from '@vivarium/base';
import type { BlindSpot, SessionPage, SessionPageBody } from '@vivarium/contract';
import { englishReason } from '@vivarium/timeline';
import type { CommandApi } from './command-api.ts';

/** The most sessions that the route returns at once. */
const SESSIONS_MAX = 100_000;

export const readSessions = (api: CommandApi, body: SessionPageBody): Promise<SessionPage> =>
  api.post('POST /api/sessions/page', { limit: SESSIONS_MAX, ...body });

export const memberName = ({ members = [] }: SessionPage, id: number): string =>
  members.find((each) => each.id === id)?.name ?? String(id);

/** Names the four-letter commands that members did not answer, and the setting that would allow them, or else the lost quorum. */
export function blindNotes(list: SessionPage, blind: readonly BlindSpot[]): string[] {
  if (list.isQuorumLost && !list.hasSource)
    return ['The ensemble has no quorum. Run "vivarium status" to see the state of each member.'];
  const t = translate(FOUR_LETTER_EN);
  const joined = joinBlind(blind);
  const notes = joined.map((each) => {
    const member = each.ids.map((id) => memberName(list, id)).join(', ');
    return blindText(each, { member, word: each.words.join(', '), cause: englishReason(each.reason) }, t);
  });
  const blocked = new Set(joined.flatMap(({ isBlocked, words }) => (isBlocked ? words : [])));
  if (blocked.size > 0) notes.push(`Add ${[...blocked].join(' and ')} to 4lw.commands.whitelist in zoo.cfg.`);
  return notes;
}
