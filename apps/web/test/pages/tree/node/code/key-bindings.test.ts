import { expect, it } from 'vitest';
import { KEY_BINDINGS } from '../../../../../src/pages/tree/node/code/key-bindings.ts';

it('leaves the shortcuts of the editor and the palette to the page, also on macOS', () => {
  const keys = KEY_BINDINGS.flatMap(({ key, mac, win, linux }) => [key, mac, win, linux]);
  expect(keys).toContain('Mod-z');
  expect(keys.filter((key) => /^(Shift-)?(Mod|Ctrl|Cmd)-(Enter|s|k)$/.test(key ?? ''))).toEqual([]);
});
