import { expect, it } from 'vitest';
import { sources, text } from './sources.ts';

const CATALOG = /[/-](?:en|zh)\.ts$/;
const COMMENT = /^\s*(?:\/\/|\/?\*)/;

it.each([
  ['curly apostrophes', /[a-z]\\?'[st] /i],
  ['no space before a percent sign', /[\d}] %(?! [\d(])/],
])('message catalogs use %s', (_, mistake) => {
  const lines = sources
    .filter((file) => CATALOG.test(file))
    .flatMap((file) =>
      text(file)
        .split('\n')
        .filter((line) => !COMMENT.test(line))
        .map((line) => `${file}: ${line.trim()}`),
    );
  expect(lines.length).toBeGreaterThan(1_000);
  expect(lines.filter((line) => mistake.test(line))).toEqual([]);
});
