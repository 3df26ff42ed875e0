import {
  authPacket,
  buffer,
  type Codec,
  getAclResponse,
  i32,
  nullableString,
  OpCode,
  Perms,
  pathRecord,
  record,
  string,
  vector,
} from '@vivarium/jute';
import { expect, test } from 'vitest';
import { digestIdOf } from '../../src/tree/acl.ts';
import { Dialogue } from '../member/dialogue.ts';
import { multiBody, multiResults, ops, utf8 } from '../member/requests.ts';

// kazoo sends every empty string as null, including the id of `auth` in CREATOR_ALL_ACL.

const acl = vector(record('ACL', { perms: i32, scheme: nullableString, id: nullableString }));
const kazooCreate = record('CreateRequest', { path: string, data: buffer, acl, flags: i32 });
const kazooSetAcl = record('SetACLRequest', { path: string, acl, version: i32 });
const creatorAll = { perms: Perms.all, scheme: 'auth', id: null };

test("AC7 auth with a null id, as kazoo sends it, is replaced by the client's identities", () => {
  const client = new Dialogue().client(1);
  client.call(OpCode.auth, authPacket, { type: 0, scheme: 'digest', auth: utf8('ada:secret') }, -4);
  const request = { path: '/mine', data: null, acl: [creatorAll], flags: 0 };
  expect(client.call(OpCode.create, kazooCreate, request).err).toBe(0);
  expect(client.call(OpCode.setACL, kazooSetAcl, { path: '/mine', acl: [creatorAll], version: 0 }).err).toBe(
    0,
  );
  const { body } = client.call(OpCode.getACL, pathRecord, { path: '/mine' });
  const ada = { perms: Perms.all, scheme: 'digest', id: digestIdOf('ada:secret') };
  expect(getAclResponse.read(body).acl).toEqual([ada]);
});

test.each([
  [null, null, -114],
  [null, 'anyone', -114],
  ['other', null, -114],
  ['world', null, -5],
  ['digest', null, -5],
])('answers an ACL with scheme %s and id %s with %i', (scheme, id, err) => {
  const client = new Dialogue().client(1);
  const acl = [{ perms: Perms.all, scheme, id }];
  expect(client.call(OpCode.create, kazooCreate, { path: '/n', data: null, acl, flags: 0 }).err).toBe(err);
  expect(client.call(OpCode.setACL, kazooSetAcl, { path: '/', acl, version: -1 }).err).toBe(err);
});

test('fails only the operation of a multi whose ACL has a null scheme', () => {
  const request = { path: '/n', data: null, acl: [{ ...creatorAll, scheme: null }], flags: 0 };
  const body = multiBody([ops.create('/a'), [OpCode.create, kazooCreate as Codec<unknown>, request]]);
  const reply = new Dialogue().client(1).call(OpCode.multi, body, null);
  expect(multiResults(reply.body)).toEqual(['error 0', 'error -114']);
});

// The numbers follow the path: null data, an empty ACL, a version, a type or a mode.
test.each([
  ['setData', [-1, -1], -8],
  ['setACL', [0, -1], -8],
  ['delete', [-1], -5],
  ['getACL', [], -5],
  ['sync', [], 0],
  ['getEphemerals', [], 0],
  ['addWatch', [1], 0],
  ['removeWatches', [3], -121],
] as const)('answers %s with a null path as Apache does', (name, numbers, err) => {
  const fields = Object.fromEntries([-1, ...numbers].map((value, at) => [`field${at}`, value]));
  const codec = record('Request', Object.fromEntries(Object.keys(fields).map((key) => [key, i32])));
  expect(new Dialogue().client(1).call(OpCode[name], codec, fields).err).toBe(err);
});
