import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { files, root, text } from './sources.ts';

const pages = files.filter((file) => /^(README\.md|docs\/.*\.md|packages\/README\.md)$/.test(file));
/** Returns the text of a Markdown page without code blocks and inline code. */
const prose = (page: string): string => text(page).replace(/^```[\s\S]*?^```|`[^`]*`/gm, '');

describe('the manual', () => {
  it('links only to files that exist', () => {
    const broken = pages.flatMap((page) =>
      [...prose(page).matchAll(/\]\((?!https?:)([^)#]+)(?:#[^)]*)?\)/g)]
        .map((match) => match[1] as string)
        .filter((target) => !existsSync(join(root, dirname(page), target)))
        .map((target) => `${page}: ${target}`),
    );
    expect(broken).toEqual([]);
  });

  it('names only source files that exist', () => {
    const broken = pages.flatMap((page) =>
      [...text(page).matchAll(/`((?:apps|packages|e2e)\/[\w./-]+)`/g)]
        .map((match) => match[1] as string)
        .filter((path) => !/AREA/.test(path) && !existsSync(join(root, path)))
        .map((path) => `${page}: ${path}`),
    );
    expect(broken).toEqual([]);
  });
});
