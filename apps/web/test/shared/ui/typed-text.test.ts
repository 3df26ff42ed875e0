import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  applyTyped,
  NOTHING_TYPED,
  withKey,
  withText,
  withUndo,
} from '../../../src/shared/ui/keyboard/typed-text.ts';

interface Field {
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

/** Presses a key in a field of one line, as a browser does. `^` stands for Ctrl. */
function press({ value, start, end }: Field, key: string): Field {
  const at = (caret: number, text = value): Field => ({ value: text, start: caret, end: caret });
  const replace = (from: number, to: number, text = '') =>
    at(from + text.length, value.slice(0, from) + text + value.slice(to));
  const left = start === end ? Math.max(0, start - 1) : start;
  const right = start === end ? Math.min(value.length, end + 1) : end;
  if (key === '^a') return { value, start: 0, end: value.length };
  if (key.endsWith('Home')) return at(0);
  if (key.endsWith('End')) return at(value.length);
  if (key.startsWith('Arrow')) return at(key === 'ArrowLeft' ? left : right);
  if (key === 'Backspace') return replace(left, end);
  return key === 'Delete' ? replace(start, right) : replace(start, end, key);
}

/** Types into an empty hold, and returns the text that a field gets from it; null if it is offered for copying. */
function typeAhead(keys: readonly string[], { value, start, end }: Field): string | null {
  let typed = NOTHING_TYPED;
  let held: Field = { value: '', start: 0, end: 0 };
  for (const key of keys) {
    const event = {
      key: key.replace('^', ''),
      ctrlKey: key.startsWith('^'),
      metaKey: false,
      altKey: false,
      shiftKey: false,
    };
    typed = withKey(typed, event, held.start === held.end ? held.start : null);
    const next = press(held, key);
    if (next.value !== held.value || key.length === 1) typed = withText(typed, next.value);
    held = next;
  }
  return typed.isEdit ? (applyTyped(value, [start, end], typed)?.value ?? null) : value;
}

const POOL: Field = { value: '/a/pool', start: 3, end: 7 };

it.each([
  ['x y', '/a/xy'],
  ['^a x', 'x'],
  ['x ^a y', 'y'],
  ['End Backspace r', '/a/poor'],
  ['Home x', 'x/a/pool'],
  ['Delete', '/a/'],
  ['x z ArrowLeft y', '/a/xyz'],
  ['ArrowLeft x', null],
  ['x Backspace Backspace y', null],
])('applies the early keys %s to a field with a selection', (keys, expected) => {
  expect(typeAhead(keys.split(' '), POOL)).toBe(expected);
});

it('gives a field the text that the keys would have given it, or none', async () => {
  const key = fc.constantFrom(
    ...'x y ^a Home End ^Home ^End ArrowLeft ArrowRight Backspace Delete'.split(' '),
  );
  const field = fc.constantFrom(POOL, { ...POOL, start: 0 }, { ...POOL, start: 7 }, { ...POOL, end: 5 });
  await fc.assert(
    fc.property(fc.array(key, { maxLength: 7 }), field, (keys, first) => {
      expect([null, keys.reduce(press, first).value]).toContain(typeAhead(keys, first));
    }),
    { numRuns: 20_000 },
  );
});

it('finds no position in an unseen value of several lines, except its ends and all of it', () => {
  const places = ['selection', 'lineStart', 'lineEnd', 'unknown', 'start', 'end', 'all'] as const;
  const values = places.map((place) => applyTyped('a\nb', null, { text: 'x', place, erased: 0 })?.value);
  expect(values).toEqual([undefined, undefined, undefined, undefined, 'xa\nb', 'a\nbx', 'x']);
});

it('places no text after Shift has selected unseen text, or after an undo', () => {
  const shiftEnd = { key: 'End', ctrlKey: false, metaKey: false, altKey: false, shiftKey: true };
  expect(applyTyped('old', null, withText(withKey(NOTHING_TYPED, shiftEnd, 0), 'new'))).toBeNull();
  expect(withUndo('').isEdit).toBe(false);
  expect(applyTyped('old', null, withUndo('x'))).toBeNull();
});
