import { decodedName, escapeInvisible } from '../../shared/path.ts';

export interface MemberLabel {
  /** Short form for drawings. If the name is a URL, this is only its host and port. */
  readonly short: string;
  /** The complete name, URL-decoded. */
  readonly full: string;
}

/** Returns a readable name for a group member. Dubbo and others use an encoded URL as the name. */
export function memberName(id: string): MemberLabel {
  const text = decodedName(id) ?? id;
  const host = /^[a-z][a-z0-9+.-]*:\/\/([^/?#]+)/i.exec(text)?.[1];
  return { short: escapeInvisible(host ?? text), full: escapeInvisible(text) };
}
