import { expect, it } from 'vitest';
import { brokenBy, checkOf, editableText, openValue, replaceText } from '../src/index.ts';

const bytesOf = (text: string) => new TextEncoder().encode(text);

it.each([
  [
    '{\n  "timeout": 5,\n  "a": 1,\n  "timeout": 50,\n  "b": 2\n}',
    { cause: 'duplicate', at: 30, detail: 'timeout' },
  ],
  ['[{"a": {"b": 1, "\\u0062": 2}}]', { cause: 'duplicate', at: 16, detail: 'b' }],
  ['{"a": {"a": 1}, "b": [{"a": "a"}, {"a": "{"}]}', null],
])('warns only about a key that one JSON object repeats: %s', async (text, problem) => {
  expect(brokenBy(await checkOf('json'), '{}', text)).toEqual(problem);
});

it.each(['red green\u0001blue', 'a\u001fb\u001fc', '\u001b[31m红色\u001b[0m'])(
  'opens %j as text, which Replace leaves alone',
  (text) => {
    const opened = openValue(bytesOf(text));
    expect([opened.format, editableText(opened)]).toEqual(['text', text]);
    expect(replaceText(bytesOf(text), { query: 'e', replacement: 'x', matchCase: true })).toBe('BINARY');
  },
);

it.each([
  ['\0\0\0\u0005hello', 'hex'],
  ['\u0005hello', 'hex'],
  ['g\u0001\u0002\u0003', 'hex'],
  ['\n\u0005hello\u0010\u0001', 'protobuf'],
])('keeps opening %j as %s', (text, format) => {
  expect(openValue(bytesOf(text)).format).toBe(format);
});
