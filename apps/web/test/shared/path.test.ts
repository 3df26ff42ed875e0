import { describe, expect, it } from 'vitest';
import {
  decodedName,
  escapeInvisible,
  nameOf,
  parentOf,
  pathsFromRoot,
  shortPath,
} from '../../src/shared/path.ts';

describe('znode paths', () => {
  it('have parents, names and ancestors', () => {
    expect([parentOf('/a/b'), parentOf('/a'), parentOf('/')]).toEqual(['/a', '/', '/']);
    expect([nameOf('/a/b'), nameOf('/')]).toEqual(['b', '/']);
    expect(pathsFromRoot('/a/b/c')).toEqual(['/', '/a', '/a/b', '/a/b/c']);
    expect(pathsFromRoot('/')).toEqual(['/']);
  });

  it('show decoded names only if these are URL-encoded', () => {
    expect(decodedName('dubbo%3A%2F%2F10.0.0.1')).toBe('dubbo://10.0.0.1');
    for (const name of ['plain', '100%', '%zz', '%ff']) expect(decodedName(name)).toBeNull();
  });

  it('escape hidden characters and those that change the text direction', () => {
    expect(escapeInvisible('a\u202eb\u200bc\u0007')).toBe('a\\u{202e}b\\u{200b}c\\u{7}');
    expect(escapeInvisible('中文 plain')).toBe('中文 plain');
  });

  it('are shortened in the middle', () => {
    expect(shortPath('/short', 10)).toBe('/short');
    expect(shortPath('/kafka/brokers/topics/orders', 15)).toBe('/kafk…cs/orders');
  });
});
