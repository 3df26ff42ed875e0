import { expect, it } from 'vitest';
import { files, sources, text } from './sources.ts';

const FOR_DEVELOPERS = /(architecture|contributing|performance)\.md$/;
const pages = files.filter((file) => /^docs\/.*\.md$/.test(file) && !FOR_DEVELOPERS.test(file));

const PLACEHOLDER = /\$?\{[^{}]*\}/;
/** Returns a pattern for each text of the page in a language. The server words findings and the sign-in page. */
function textsIn(language: string): RegExp[] {
  const isTexts = new RegExp(
    `^apps/(web|server)/src/(.*[/-]${language}(-\\w+)?|.*(sign-in|texts)[^/]*)\\.ts$`,
  );
  const states = `packages/timeline/src/readers/${language === 'zh' ? 'chinese' : 'english'}-states.ts`;
  // The dashboard shares these English texts with the commands.
  const isShared = (file: string): boolean =>
    language === 'en' && /^packages\/base\/src\/.*messages\.ts$/.test(file);
  return (
    sources
      .filter((file) => isTexts.test(file) || file === states || isShared(file))
      .flatMap((file) => [...text(file).matchAll(/(['"`])((?:\\.|(?!\1).)*)\1(:?)/g)])
      .filter(([, , , colonOfKey]) => colonOfKey === '')
      .map(([, , content = '']) => content.replaceAll('\\', '').split(PLACEHOLDER))
      // A text that is nearly all placeholders would match any label.
      .filter((parts) => parts.length === 1 || /[a-z]{3}|\p{Script=Han}{2}/iu.test(parts.join('')))
      .map((parts) => new RegExp(`^${parts.map(RegExp.escape).join('.*')}$`))
  );
}

it.each(['en', 'zh'])('prints in bold only labels that the page has, in %s', (language) => {
  const texts = textsIn(language);
  const unknown = pages
    .filter((page) => page.startsWith('docs/zh/') === (language === 'zh'))
    .flatMap((page) =>
      [
        ...text(page)
          .replace(/^ *```[\s\S]*?^ *```|`[^`\n]*`/gm, '')
          .matchAll(/\*\*([^*]+)\*\*/g),
      ]
        .map(([, label = '']) => label.replace(/\s+/g, ' '))
        .filter((label) => !texts.some((each) => each.test(label)))
        .map((label) => `${page}: ${label}`),
    );
  expect([...new Set(unknown)]).toEqual([]);
});
