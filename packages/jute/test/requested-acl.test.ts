import { describe, expect, test } from 'vitest';
import { ByteReader, createRequest, setAclRequest } from '../src/index.ts';

// These are the bytes of kazoo's CREATOR_ALL_ACL: scheme `auth` with an empty id. kazoo sends every empty string as
// null (length -1).

const AUTH_WITH_NULL_ID = [0, 0, 0, 31, 0, 0, 0, 4, 0x61, 0x75, 0x74, 0x68, 0xff, 0xff, 0xff, 0xff];
const PATH = [0, 0, 0, 2, 0x2f, 0x61];
const ONE = [0, 0, 0, 1];
const ZERO = [0, 0, 0, 0];

function read<T>(record: { read(reader: ByteReader): T }, bytes: number[]): T {
  return record.read(new ByteReader(Uint8Array.from(bytes)));
}

describe('the ACL of a request', () => {
  test('accepts a null id as an empty one', () => {
    const acl = [{ perms: 31, scheme: 'auth', id: '' }];
    expect(read(createRequest, [...PATH, ...ZERO, ...ONE, ...AUTH_WITH_NULL_ID, ...ZERO]).acl).toEqual(acl);
    expect(read(setAclRequest, [...PATH, ...ONE, ...AUTH_WITH_NULL_ID, ...ZERO]).acl).toEqual(acl);
  });

  test('does not accept a null path', () => {
    const nothing = [0xff, 0xff, 0xff, 0xff];
    expect(() => read(setAclRequest, [...nothing, ...ONE, ...AUTH_WITH_NULL_ID, ...ZERO])).toThrow(
      'null found',
    );
  });
});
