import type { Word } from '@vivarium/contract';
import { get } from '../wire/call.ts';

/** Sends a four-letter command to a member. Rejects with `ApiFault`. */
export const askWord = (member: number, word: Word, signal?: AbortSignal) =>
  get('/api/words', { member: String(member), word }, signal);
