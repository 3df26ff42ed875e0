/**
 * Matches session ids in hexadecimal. The ids that server 1 assigns are 0x1 followed by 14 digits. No zxid in the tests
 * is that long.
 */
const sessionId = /\b(?:0x)?1[0-9a-f]{14}\b/g;
const date = /\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) [A-Z][a-z]{2} +\d+ [\d:]{8} (?:[A-Z]{3,4} )?\d{4}\b/g;

/** Replaces values that differ between two identical runs: session ids, dates, ports and measured times. */
export function mask(text: string, port: number): string {
  return text
    .replaceAll(`127.0.0.1:${port}`, '<server>')
    .replace(sessionId, '<session>')
    .replace(date, '<date>')
    .replace(/time = -?\d+ msec/g, 'time = <n> msec');
}
