import { sayIn } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';
import { type MemberName, namesOf } from '../engine/subjects.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';

export const say = sayIn({ en, zh });

/** Stands for all members of an ensemble whose names are unknown, as when only some files were opened. */
export const EVERY_MEMBER: readonly MemberName[] = [];

/** Stands for a member that serves, whose address files do not show. */
export const SERVING: MemberName = { id: 0, name: 'HOST:PORT', address: 'HOST:PORT' };

/** Returns a text that names members. */
export function sayOf(
  members: readonly MemberName[],
  pick: (t: typeof en) => (names: string) => string,
): LocalText {
  if (members !== EVERY_MEMBER) return say((t) => pick(t)(namesOf(members)));
  // Chinese has spaces around Latin names only.
  const spaced = new RegExp(` ?${zh.everyMember} ?`, 'g');
  return { en: pick(en)(en.everyMember), zh: pick(zh)(zh.everyMember).replace(spaced, zh.everyMember) };
}
