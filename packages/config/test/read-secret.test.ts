import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { readSecret, secretWarning } from '../src/read-secret.ts';

const SECRET = 'shop:密 码';
const folder = mkdtempSync(join(tmpdir(), 'secrets-'));
const file = join(folder, 'secret');
afterAll(() => rmSync(folder, { recursive: true }));

it.each(['', '\n', '\r\n', '\r', '\n\n'])(
  'reads a secret that ends with %j from a variable and in every encoding',
  (end) => {
    const text = SECRET + end;
    expect(readSecret({ env: 'A' }, 'auth', { A: text })).toBe(SECRET);
    const utf16 = (): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
    for (const content of [text, `\ufeff${text}`, utf16(), utf16().swap16()]) {
      writeFileSync(file, content);
      expect([readSecret({ file }, 'auth'), secretWarning({ file })]).toEqual([SECRET, null]);
    }
  },
);

it.each([
  ['a:b \r\n', 'ends with whitespace'],
  ['"a:b"\n', 'is in quotes'],
  ['a\nb\n', 'contains multiple lines'],
  ['a:\ufffd', 'is not saved as UTF-8'],
])('warns that the secret %j %s', (text, cause) => {
  writeFileSync(file, text);
  expect(secretWarning({ file })).toContain(cause);
});

it.each([
  ['latin1', ':1:3: this character is not UTF-8'],
  ['utf16le', ':1:2: the file is binary, or UTF-16 text without a byte-order mark'],
] as const)('refuses a secret in %s without a byte order mark', (encoding, cause) => {
  writeFileSync(file, 'a:é', encoding);
  expect(() => readSecret({ file }, 'auth')).toThrow(`auth: ${file}${cause}`);
});

it.each([
  { env: 'shop:hunter2' },
  { env: 'hunter2' },
  { file: resolve('shop:hunter2') },
  { file: resolve('hunter2') },
])('does not repeat a secret that stands in the place of its name (case %#)', (source) => {
  const env = { VIVARIUM_ADMIN_PASSWORD_FILE: 'hunter2' };
  expect(() => readSecret(source, 'auth', env)).toThrow(/^auth: (?!.*hunter2).*may be the secret itself/);
});

it('does not use up a secret in a pipe by checking it', { tags: ['needs-posix'] }, () => {
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const writer = spawn('sh', ['-c', 'echo "once " > "$0"', pipe]);
  onTestFinished(() => void writer.kill());
  expect(secretWarning({ file: pipe })).toBeNull();
  expect(readSecret({ file: pipe }, 'auth')).toBe('once ');
});
