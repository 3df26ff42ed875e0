import { ShellError } from './shell-error.ts';

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
const ROW_BYTES = 16;
const BORDER = `+${'-'.repeat(8)}+${'-'.repeat(49)}+${'-'.repeat(16)}+`;

/** Formats data like zkCli.sh: as UTF-8, or "null" for a node without data. */
export const dataText = (data: Uint8Array | null): string => (data === null ? 'null' : utf8.decode(data));

/** Returns the lines of a hex dump in the layout of zkCli.sh, which is that of Netty. */
export function hexDump(data: Buffer): string[] {
  if (data.length === 0) return [''];
  const digits = [...'0123456789abcdef'].map((digit) => `  ${digit}`).join('');
  const lines = [`${' '.repeat(9)}+${'-'.repeat(49)}+`, `${' '.repeat(9)}|${digits} |`, BORDER];
  for (let at = 0; at < data.length; at += ROW_BYTES) {
    const row = data.subarray(at, at + ROW_BYTES);
    const hex = row.toString('hex').replace(/../g, ' $&');
    const text = row.toString('latin1').replace(/[^ -~]/g, '.');
    lines.push(`|${at.toString(16).padStart(8, '0')}|${hex.padEnd(49)}|${text.padEnd(ROW_BYTES)}|`);
  }
  return [...lines, BORDER];
}

/** Decodes Base64 as strictly as Java does; Node.js would skip what it does not know and store other bytes. */
export function fromBase64(text: string): Buffer {
  const digits = text.replace(/={1,2}$/, '');
  const wrong = /[^A-Za-z0-9+/]/u.exec(digits);
  if (wrong !== null)
    throw new ShellError(`Invalid base64: ${JSON.stringify(wrong[0])} at position ${wrong.index + 1}`);
  const isWhole = digits === text ? digits.length % 4 !== 1 : text.length % 4 === 0;
  if (!isWhole) throw new ShellError('Invalid base64: the last group of four characters is incomplete');
  return Buffer.from(digits, 'base64');
}
