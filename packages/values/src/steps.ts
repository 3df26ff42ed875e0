import { openBase64 } from './base64.ts';
import { type Charset, gbk, latin1, utf8, utf16be, utf16le } from './charsets.ts';
import { openGzip, openZlib } from './deflate.ts';
import { type Bytes, type DecodeFailure, exactLayer, isSame, joined, type Layer, OTHER } from './layer.ts';
import type { Problem } from './text/problem.ts';

/** Each step turns bytes into bytes. A charset turns them into UTF-8. */
export const STEPS = [
  'gzip',
  'zlib',
  'base64',
  'url',
  'hbase',
  'gbk',
  'latin1',
  'utf16le',
  'utf16be',
] as const;
export type Step = (typeof STEPS)[number];

const PBUF = new Uint8Array([0x50, 0x42, 0x55, 0x46]);

const url: Charset = {
  decode: (bytes) => {
    try {
      return decodeURIComponent(utf8.decode(bytes) ?? '%');
    } catch (error) {
      if (!(error instanceof URIError)) throw error;
      return null;
    }
  },
  encode: (text) => utf8.encode(encodeURIComponent(text)),
};

function openerOf(charset: Charset): (input: Bytes) => Layer | DecodeFailure {
  return (input) => {
    const text = charset.decode(input);
    const output = text === null ? null : utf8.encode(text);
    if (output === null) return OTHER;
    return exactLayer(input, output, (content) => {
      const edited = utf8.decode(content);
      return edited === null ? null : charset.encode(edited);
    });
  };
}

/**
 * Returns the length of what HBase puts before a value; 0 if there is nothing. ZKMetadata.java writes 0xFF, a length and
 * an id of the writer, and ProtobufMagic.java puts PBUF before a message. Either part can be missing.
 */
export function hbaseHeaderBytes(bytes: Uint8Array): number {
  const hasId = bytes[0] === 0xff && bytes[1] === 0 && bytes[2] === 0 && bytes.length >= 5;
  const end = hasId ? 5 + (bytes[3] ?? 0) * 256 + (bytes[4] ?? 0) : 0;
  if (end > bytes.length) return 0;
  return bytes[end] === PBUF[0] && isSame(bytes.subarray(end, end + 4), PBUF) ? end + 4 : end;
}

function openHbase(input: Bytes): Layer | DecodeFailure {
  const end = hbaseHeaderBytes(input);
  if (end === 0) return OTHER;
  return exactLayer(input, input.subarray(end), (content) => joined([input.subarray(0, end), content]));
}

export const OPENERS: Readonly<Record<Step, (input: Bytes, bytesMax: number) => Layer | DecodeFailure>> = {
  gzip: openGzip,
  zlib: openZlib,
  base64: openBase64,
  url: openerOf(url),
  hbase: openHbase,
  gbk: openerOf(gbk),
  latin1: openerOf(latin1),
  utf16le: openerOf(utf16le),
  utf16be: openerOf(utf16be),
};

const CHARSETS: Readonly<Partial<Record<Step, Charset>>> = { gbk, latin1 };

/** Returns the first character of a text that a step, or UTF-8 itself, cannot encode. */
export function lackedCharacter(step: Step | 'text', text: string): Problem {
  const { encode } = step === 'text' ? utf8 : (CHARSETS[step] ?? utf8);
  const char = [...new Set(text)].find((each) => encode(each) === null) ?? '';
  // An unpaired surrogate must not be found inside a pair.
  const at = step === 'text' ? text.search(/\p{Surrogate}/u) : text.indexOf(char);
  return { cause: 'character', step, at, detail: char };
}
