import { int, long, openToWorld, text } from '../../harness/raw-session.ts';

/** A request with a null or empty string: its name, opcode and body. */
export type OddRequest = readonly [name: string, op: number, body: Buffer];

const NULL = int(-1);
const ANY_VERSION = int(-1);
const NO = Buffer.of(0);
const all = (...parts: Buffer[]): Buffer => Buffer.concat(parts);
const list = (...items: Buffer[]): Buffer => all(int(items.length), ...items);
const create = (path: Buffer, acl: Buffer): Buffer => all(path, NULL, acl, int(0));

function multi(...ops: readonly (readonly [op: number, body: Buffer])[]): Buffer {
  return all(...ops.flatMap(([op, body]) => [int(op), NO, int(-1), body]), int(-1), Buffer.of(1), int(-1));
}

/** Returns a write as a request of its own, and as the second operation of a multi. */
function aloneAndInMulti(name: string, op: number, body: Buffer): OddRequest[] {
  return [
    [name, op, body],
    [`multi with ${name}`, 14, multi([13, all(text('/'), ANY_VERSION)], [op, body])],
  ];
}

function withPath(path: Buffer): OddRequest[] {
  const watched = all(path, NO);
  const lists = (count: number, at: number): Buffer[] =>
    Array.from({ length: count }, (_, index) => (index === at ? list(path) : list()));
  return [
    ...aloneAndInMulti('create', 1, create(path, openToWorld)),
    ...aloneAndInMulti('create2', 15, create(path, openToWorld)),
    ...aloneAndInMulti('createContainer', 19, all(path, NULL, openToWorld, int(4))),
    ...aloneAndInMulti('createTTL', 21, all(path, NULL, openToWorld, int(5), long(1000n))),
    ...aloneAndInMulti('delete', 2, all(path, ANY_VERSION)),
    ...aloneAndInMulti('setData', 5, all(path, NULL, ANY_VERSION)),
    ['multi with check', 14, multi([13, all(path, ANY_VERSION)])],
    ['setACL', 7, all(path, openToWorld, ANY_VERSION)],
    ['exists', 3, watched],
    ['getData', 4, watched],
    ['getACL', 6, path],
    ['getChildren', 8, watched],
    ['getChildren2', 12, watched],
    ['multiRead with getData', 22, multi([4, watched])],
    ['multiRead with getChildren', 22, multi([8, watched])],
    ['sync', 9, path],
    ['getEphemerals', 103, path],
    ['getAllChildrenNumber', 104, path],
    ...[1, 2, 3, 4, 5].flatMap((type): OddRequest[] => [
      [`checkWatches of type ${type}`, 17, all(path, int(type))],
      [`removeWatches of type ${type}`, 18, all(path, int(type))],
    ]),
    ...[0, 1].map((mode): OddRequest => [`addWatch in mode ${mode}`, 106, all(path, int(mode))]),
    ...[0, 1, 2].map((at): OddRequest => [`setWatches in list ${at}`, 101, all(long(0n), ...lists(3, at))]),
    ...[0, 1, 2, 3, 4].map(
      (at): OddRequest => [`setWatches2 in list ${at}`, 105, all(long(0n), ...lists(5, at))],
    ),
  ];
}

function withAcl(scheme: string | null, id: string | null): OddRequest[] {
  const acl = list(all(int(31), ...[scheme, id].map((each) => (each === null ? NULL : text(each)))));
  const name = `the ACL ${scheme}:${id}`;
  return [
    ...aloneAndInMulti(`create with ${name}`, 1, create(text('/n'), acl)),
    [`create of an invalid path with ${name}`, 1, create(text('n'), acl)],
    [`setACL with ${name}`, 7, all(text('/'), acl, ANY_VERSION)],
  ];
}

const named = (suffix: string, requests: OddRequest[]): OddRequest[] =>
  requests.map(([name, op, body]) => [`${name}, ${suffix}`, op, body]);

/** Every string of every request as null, which is how kazoo sends empty strings, and every path as "". */
export const ODD_REQUESTS: readonly OddRequest[] = [
  ...named('null path', withPath(NULL)),
  ...named('empty path', withPath(text(''))),
  ...withAcl(null, 'anyone'),
  ...[null, 'world', 'auth', 'digest', 'ip', 'sasl', 'ensemble', 'other'].flatMap((scheme) =>
    withAcl(scheme, null),
  ),
  ['auth with a null scheme', 100, all(int(0), NULL, text('a:b'))],
  ['auth by digest with null data', 100, all(int(0), text('digest'), NULL)],
  ['auth by ip with null data', 100, all(int(0), text('ip'), NULL)],
  ['reconfig with null lists', 16, all(NULL, NULL, NULL, long(-1n))],
];
