import { describe, expect, it } from 'vitest';
import { readPasted } from '../../src/connections/pasted-text.ts';

describe.each(['0.0.0.0', '[::]', '[0:0:0:0:0:0:0:0]'])('the pasted wildcard %s', (host) => {
  it.each<[string, string | null]>([
    [`${host}:2181`, null],
    [`"${host}:2181"`, null],
    [`zookeeper://${host}:2181/app`, null],
    [`10.0.0.0:2181, ${host}:2181/app`, '10.0.0.0:2181/app'],
    [`zk1:2181\n${host}:2181`, 'zk1:2181'],
    [`zk1:2181，${host}:2181`, 'zk1:2181'],
    [`zookeeper://zk1:2181?backup=${host}:2181`, 'zk1:2181'],
    [`zookeeper://${host}:2181?backup=zk2:2181`, 'zk2:2181'],
  ])('is no host in %j', async (text, connect) => {
    expect(await readPasted(text, false)).toMatchObject({ connect, skipped: [{ why: 'noHost' }] });
  });
});
