import { expect, it } from 'vitest';
import { firstEdit, nameBelow, targetOf, typedNameOf } from '../../../../src/pages/tree/node/typed-paths.ts';

it.each([
  ['/', '/app/x/y', 'app/x/y'],
  ['/app', '/app/x', 'x'],
  ['/app', 'app/x', 'app/x'],
  ['/app', '/apple', 'apple'],
  ['/app', 'x//y/', 'x/y'],
])('below %s, the typed name %s means %s', (parent, typed, name) => {
  expect(nameBelow(parent, typed)).toBe(name);
});

it.each([
  ['/a/b', '/c/', '/c/b'],
  ['/a/b', '/', '/b'],
  ['/a/b', '//c', '/c'],
  ['/', '/', '/'],
  ['/a/b', 'c', '/a/c'],
  ['/a/b', 'old/', '/a/old/b'],
  ['/', 'c', '/c'],
])('a copy of %s to %s gets the path %s', (source, typed, target) => {
  expect(targetOf(source, typed)).toBe(target);
});

it('encodes a URL as one name, with the bytes of Java’s URLEncoder', () => {
  const url = "override://10.0.0.1:20880/a.B?x=1&y=a b+*-_~!'()%配/";
  const name =
    'override%3A%2F%2F10.0.0.1%3A20880%2Fa.B%3Fx%3D1%26y%3Da+b%2B*-_%7E%21%27%28%29%25%E9%85%8D%2F';
  for (const typed of [url, ` ${url}\n`, `/p/${url}`, name]) expect(nameBelow('/p', typed)).toBe(name);
  expect(nameBelow('/p', `configurators/${url}`)).toBe(`configurators/${name}`);
  expect(targetOf('/a', `/p/${url}`)).toBe(`/p/${name}`);
});

it('offers a name as its URL only if that gives the same name again', () => {
  expect(typedNameOf('dubbo%3A%2F%2Fh%2Fa')).toBe('dubbo://h/a');
  for (const name of ['dubbo%3a%2f%2fh', 'dubbo%3A%2F%2Fh+i', 'a%2Fb', 'plain'])
    expect(typedNameOf(name)).toBe(name);
});

it('replaces a suggested path if a whole one is typed over its last name', () => {
  expect(['/a//', '/a//c/d', '/a/c'].map((text) => firstEdit('/a/b-copy', text))).toEqual([
    '/',
    '/c/d',
    '/a/c',
  ]);
});
