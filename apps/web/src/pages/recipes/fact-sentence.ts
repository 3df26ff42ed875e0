import type { DemoFact } from '@vivarium/contract';
import type { DemoTranslate } from '../../shared/demo/en.ts';
import { escapeInvisible, nameOf } from '../../shared/path.ts';

/** Describes an event of a demo scenario in one sentence. */
export function factSentence({ client, what, path, about }: DemoFact, t: DemoTranslate): string {
  return t(`fact.${what}`, { client, node: nodeText(path), about: nodeText(about) });
}

/** Shortens a path to its last segment. A text that is not a path, such as a version or a member name, stays whole. */
function nodeText(text: string | null): string {
  if (text === null) return '';
  const name = text.startsWith('/') ? nameOf(text) : text;
  return escapeInvisible(name)
    .replace(/^_c_[0-9a-f-]{36}-/, '')
    .replace(/\d{6}(\d{4})$/, '$1');
}
