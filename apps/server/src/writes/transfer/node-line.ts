import { isUtf8 } from 'node:buffer';
import type { AclView, TextExportedNode } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { permissionsText } from '@vivarium/shell';

const SCHEMES = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'];
/** Most znodes have only this ACL entry. */
const OPEN_TEXT = 'world:anyone:cdrwa';
const PERMISSIONS: Readonly<Record<string, number>> = { r: 1, w: 2, c: 4, d: 8, a: 16 };
/** Control characters that do not occur in text. Data that contains one counts as binary, even if it is valid UTF-8. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern searches for them.
const LOW_CONTROLS = /[\0-\x08\x0b\x0c\x0e-\x1f]/;

/** With DEL in the same pattern, a large value would take four times as long. */
export const hasControl = (text: string): boolean => LOW_CONTROLS.test(text) || text.includes('\x7f');

/** Returns the data field of an export line: `text` if possible, so that people can read and diff it, else `base64`. */
export function dataField(data: Uint8Array | null): Pick<TextExportedNode, 'text' | 'base64'> {
  if (data === null) return {};
  const bytes = Buffer.isBuffer(data) ? data : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  const text = isUtf8(bytes) ? bytes.toString('utf8') : null;
  return text === null || hasControl(text) ? { base64: bytes.toString('base64') } : { text };
}

export function aclText({ scheme, id, perms }: AclView): string {
  if (scheme === 'world' && id === 'anyone' && perms === Perms.all) return OPEN_TEXT;
  return `${scheme}:${id}:${permissionsText(perms)}`;
}

/** Parses `scheme:id:permissions`; the id may contain colons. Null if it is invalid. */
export function aclOf(text: string): AclView | null {
  if (text === OPEN_TEXT) return { scheme: 'world', id: 'anyone', perms: Perms.all };
  const [, scheme = '', id = '', letters = ''] = /^([^:]+):(.*):\s*(?:([cdrwa]+)\s*)?$/is.exec(text) ?? [];
  let perms = 0;
  for (const letter of letters.toLowerCase()) perms |= PERMISSIONS[letter] ?? 0;
  return aclEntry(scheme, id, perms);
}

/**
 * Builds an ACL entry from user input; null if it is invalid. Built-in scheme names and the id `anyone` may have any
 * letter case and surrounding spaces.
 */
export function aclEntry(scheme: unknown, id: unknown, perms: unknown): AclView | null {
  const bits = typeof perms === 'string' && /^\d+$/.test(perms) ? Number(perms) : perms;
  if (typeof scheme !== 'string' || typeof id !== 'string' || typeof bits !== 'number') return null;
  if (!Number.isInteger(bits) || bits < 0 || bits > Perms.all) return null;
  const name = SCHEMES.find((each) => each === scheme.trim().toLowerCase()) ?? scheme;
  if (name !== 'world') return name === '' ? null : { scheme: name, id, perms: bits };
  return id.trim().toLowerCase() === 'anyone' ? { scheme: name, id: 'anyone', perms: bits } : null;
}

/** Decodes base64, with or without padding. Returns null if the input is not canonical base64. */
export function bytesOf(base64: string): Buffer | null {
  const bytes = Buffer.from(base64, 'base64');
  return bytes.toString('base64').replace(/=+$/, '') === base64.replace(/={1,2}$/, '') ? bytes : null;
}
