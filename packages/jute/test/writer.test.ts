import { ByteWriter } from '@vivarium/jute';
import { expect, it } from 'vitest';

it('grows a ByteWriter that starts with a capacity of 0', () => {
  const writer = new ByteWriter(0);
  writer.i32(7);
  expect([...writer.view()]).toEqual([0, 0, 0, 7]);
});
