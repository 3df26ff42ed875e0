import { expect, it } from 'vitest';
import { files, text } from './sources.ts';

const SIZE = String.raw`var\(--text-(label|body|title|heading|figure)\)`;
const FAMILY = String.raw`var\(--(sans|mono)\)`;
const ALLOWED = {
  // A size of 0 hides a text from sight.
  size: new RegExp(`^(${SIZE}|inherit|0)$`),
  family: new RegExp(`^(${FAMILY}|inherit)$`),
  shorthand: new RegExp(`^(inherit|(\\d00 )?${SIZE}( / .+)? ${FAMILY})$`),
};

/** Returns the font declarations of a style sheet, a style object or an SVG element that do not use the tokens. */
function findLooseFonts(code: string): string[] {
  const declarations = code
    .replace(/@font-face \{[^}]*\}/g, '')
    .matchAll(/(?<![\w.-])font-?(size|family)?(?::\s*|=\{?)['"]?([^;'"\n}]+)/gi);
  return [...declarations].flatMap(([whole, part = 'shorthand', value = '']) => {
    const isParameter = value.startsWith('string');
    return isParameter || ALLOWED[part.toLowerCase() as keyof typeof ALLOWED].test(value.trim()) ? [] : whole;
  });
}

it.each([
  'font-size: 11px;',
  'font-size: 0.9em;',
  'font-size: var(--row);',
  'font-family: Georgia, serif;',
  'font: 600 15px / 20px var(--sans);',
  'font: italic var(--text-body) serif;',
  "{ fontSize: '18px' }",
  '<text fontSize={9}>',
])('rejects %s', (code) => {
  expect(findLooseFonts(code)).toHaveLength(1);
});

it('takes every font size and font family of the page and the manual from the tokens', () => {
  const styled = files.filter((file) => /^apps\/web\/(src|manual)\/.*\.(css|tsx?)$/.test(file));
  expect(styled.length).toBeGreaterThan(100);
  expect(styled.flatMap((file) => findLooseFonts(text(file)).map((each) => `${file}: ${each}`))).toEqual([]);
});
