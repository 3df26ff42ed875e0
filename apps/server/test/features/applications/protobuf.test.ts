import { expect, it } from 'vitest';
import { protobufFields } from '../../../src/features/applications/protobuf.ts';

it.each([
  ['fixed32', '0d01020304'],
  ['fixed64', '090102030405060708'],
])('the protobuf reader skips a %s field, and rejects a truncated one', (_, field) => {
  expect(protobufFields(Buffer.from(`${field}12026869`, 'hex'))).toEqual(new Map([[2, Buffer.from('hi')]]));
  expect(protobufFields(Buffer.from(field.slice(0, -2), 'hex'))).toBeNull();
});
