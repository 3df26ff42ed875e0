import { describe, expect, it } from 'vitest';
import { isPublicSearch, readSessionSearch } from '../src/clients/session-search.ts';

const ID = '0x100000f01170011';

describe('search for sessions', () => {
  it.each([
    ['/kafka/brokers/ids/3', '/kafka/brokers/ids/3'],
    ['/with space/', '/with space'],
    ['/', '/'],
    ['KeeperErrorCode = NodeExists for /kafka/brokers/ids/3', '/kafka/brokers/ids/3'],
    ['connection from /10.0.0.7:40100 lost', null],
    ['/10.0.0.7:40100', null],
    ['10.0.0.7', null],
  ])('reads the path in %j', (text, path) => {
    expect(readSessionSearch(text).path).toBe(path);
  });

  it.each([
    ['zk-1 10.0.0.7', true],
    ['/kafka/brokers/ids/3', true],
    ['s-0a1b2c3d', true],
    [ID, false],
    ['0x10', false],
    ['100000f01', false],
    ['authenticated: id=72057658480721937', false],
    [`/app/${ID}`, false],
  ])('allows %j in the address of the page: %s', (text, isAllowed) => {
    expect(isPublicSearch(text)).toBe(isAllowed);
  });
});
