import { latin1, utf8 } from './charsets.ts';
import { type Bytes, type DecodeFailure, exactLayer, type Layer, OTHER } from './layer.ts';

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
  const output = latin1.encode(atob(digits.replaceAll('-', '+').replaceAll('_', '/'))) as Bytes;
  return exactLayer(input, output, (content) => {
    let line = btoa(latin1.decode(content) as string);
    if (isUrlSafe) line = line.replaceAll('+', '-').replaceAll('/', '_');
    if (!isPadded) line = line.replaceAll('=', '');
    const lines = lineBreak === null ? null : line.match(new RegExp(`.{1,${lineBreak.index}}`, 'g'));
    return utf8.encode(before + (lines?.join(lineBreak?.[0]) ?? line) + after);
  });
}
