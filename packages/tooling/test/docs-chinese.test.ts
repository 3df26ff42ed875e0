import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { files, text } from './sources.ts';

const linkFrom = (page: string, target: string): string => posix.relative(posix.dirname(page), target);

const pairs = files
  .filter((file) => file.startsWith('docs/zh/'))
  .map((chinese) => ({
    chinese,
    english: chinese.replace('docs/zh/README', 'README').replace('/zh/', '/guide/'),
  }));

it.each(pairs)('links $english and $chinese to each other', ({ chinese, english }) => {
  expect(text(english)).toContain(`[中文](${linkFrom(english, chinese)})`);
  expect(text(chinese)).toContain(`[English](${linkFrom(chinese, english)})`);
});

it('has no English page that changed after its Chinese page; translate the change, then run this file with --update', async () => {
  const stamps = pairs.map(({ english }) => {
    const digest = createHash('sha256').update(text(english).replaceAll('\r', '')).digest('hex');
    return `${english} ${digest.slice(0, 12)}\n`;
  });
  await expect(stamps.sort().join('')).toMatchFileSnapshot('docs-chinese.txt');
});
