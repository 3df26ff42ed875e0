import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { type Rendered, render } from './markdown.ts';

export type Language = 'en' | 'zh';

export interface Page extends Rendered {
  /** The file's name without folder, language and extension. A page and its translation share it. */
  readonly topic: string;
  readonly language: Language;
  readonly address: string;
  /** The file's path inside docs/. */
  readonly path: string;
  readonly title: string;
}

/** Derives a page's address from its name and language alone, so that moving it to another folder breaks no link. */
function identityOf(path: string): Pick<Page, 'topic' | 'language' | 'address'> {
  const topic = posix.basename(path, '.md');
  return path.startsWith('zh/')
    ? { topic, language: 'zh', address: `${topic}.zh.html` }
    : { topic, language: 'en', address: `${topic}.html` };
}

/** Returns the address for a link in a sub-folder of docs/. Files outside docs/, such as sources, are not served. */
export function addressOf(target: string, folder = '.'): string | null {
  if (/^(https?:|#)/.test(target)) return target;
  const path = posix.join(folder, target);
  return path.startsWith('../') ? null : path.replace(/^[^#]*\.md/, (file) => identityOf(file).address);
}

export function readPages(docs: string): Page[] {
  return readdirSync(docs, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => path.replaceAll(sep, '/'))
    .sort()
    .map((path) => {
      const markdown = readFileSync(join(docs, path), 'utf8');
      const rendered = render(markdown, (target) => addressOf(target, posix.dirname(path)));
      return { ...identityOf(path), ...rendered, path, title: rendered.sections[0]?.heading ?? path };
    });
}
