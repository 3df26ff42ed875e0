import { latin1, utf8 } from './charsets.ts';
import { type Bytes, type DecodeFailure, exactLayer, type Layer, OTHER } from './layer.ts';

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const STANDARD = `${LETTERS}+/`;
const URL_SAFE = `${LETTERS}-_`;
const PAD = 0x3d;
const VALUES = new Uint8Array(128);
for (const alphabet of [STANDARD, URL_SAFE]) {
  for (let value = 0; value < 64; value += 1) VALUES[alphabet.charCodeAt(value)] = value;
}

/** Decodes base64. The way back keeps the alphabet, the padding, the line breaks and the blanks around the text. */
export function openBase64(input: Bytes): Layer | DecodeFailure {
  const text = utf8.decode(input) ?? '';
  const body = text.trim();
  const whole = body.replace(/\r?\n/g, '');
  const digits = whole.replace(/==?$/, '');
  if (digits === '' || (/[^A-Za-z0-9+/]/.test(digits) && /[^\w-]/.test(digits))) return OTHER;
  if (digits.length % 4 === 1 || (digits !== whole && whole.length % 4 !== 0)) return { cause: 'cut' };
  const isPadded = whole.length % 4 === 0;
  // If the digits fit both alphabets, missing padding indicates the URL-safe one.
  const isUrlSafe = /[-_]/.test(digits) || (!isPadded && !/[+/]/.test(digits));
  const lineBreak = /\r?\n/.exec(body);
  const before = text.slice(0, text.length - text.trimStart().length);
  const after = text.slice(before.length + body.length);
  return exactLayer(input, decoded(digits), (content) => {
    const line = encoded(content, isUrlSafe ? URL_SAFE : STANDARD, isPadded);
    const lines = lineBreak === null ? null : line.match(new RegExp(`.{1,${lineBreak.index}}`, 'g'));
    return utf8.encode(before + (lines?.join(lineBreak?.[0]) ?? line) + after);
  });
}

function decoded(digits: string): Bytes {
  const bytes = new Uint8Array(Math.floor((digits.length * 3) / 4));
  for (let at = 0, to = 0, bits = 0, held = 0; at < digits.length; at += 1) {
    held = (held << 6) | (VALUES[digits.charCodeAt(at)] ?? 0);
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes[to++] = held >> bits;
  }
  return bytes;
}

function encoded(bytes: Bytes, alphabet: string, isPadded: boolean): string {
  const count = Math.ceil((bytes.length * 4) / 3);
  const digits = new Uint8Array(isPadded ? Math.ceil(count / 4) * 4 : count).fill(PAD);
  for (let at = 0; at < count; at += 1) {
    const bit = at * 6;
    const pair = ((bytes[bit >> 3] ?? 0) << 8) | (bytes[(bit >> 3) + 1] ?? 0);
    digits[at] = alphabet.charCodeAt((pair >> (10 - (bit & 7))) & 63);
  }
  return latin1.decode(digits) ?? '';
}
