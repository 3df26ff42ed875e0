import { ByteWriter } from '@vivarium/jute';
import { expect, it } from 'vitest';

it('grows a ByteWriter that starts with a capacity of 0', () => {
  const writer = new ByteWriter(0);
  writer.i32(7);
  expect([...writer.view()]).toEqual([0, 0, 0, 7]);
});

it.each([0, 3, 4, 7, 160, 161])('copies %i bytes from the middle of a view', (length) => {
  const source = Uint8Array.from({ length: 200 }, (_, at) => at);
  const writer = new ByteWriter(1);
  writer.u8(255);
  writer.rawFrom(new DataView(source.buffer, 2), 3, length);
  expect([...writer.view()]).toEqual([255, ...source.subarray(5, 5 + length)]);
});

it('writes numbers into an array that replaced its own', () => {
  const writer = new ByteWriter();
  const whole = new Uint8Array(6);
  writer.bytes = whole.subarray(2);
  writer.i32(7);
  expect([...whole]).toEqual([0, 0, 0, 0, 0, 7]);
});
