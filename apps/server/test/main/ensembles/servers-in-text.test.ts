import { describe, expect, it } from 'vitest';
import { connectStringIn } from '../../../src/main/ensembles/servers-in-text.ts';

describe('connectStringIn', () => {
  it('keeps a connect string with its chroot', () => {
    expect(connectStringIn(' zk1:2181,zk2:2181/app\n', false)).toBe('zk1:2181,zk2:2181/app');
  });

  it('reads the servers of a zoo.cfg with their common client port', () => {
    const text = `tickTime=2000
# server.9=old:2888:3888
clientPort=2181
secureClientPort = 2281
server.1=zk1.example.com:2888:3888
server.2=zk2.example.com:2888:3888:observer`;
    expect(connectStringIn(text, false)).toBe('zk1.example.com:2181,zk2.example.com:2181');
    expect(connectStringIn(text, true)).toBe('zk1.example.com:2281,zk2.example.com:2281');
  });

  it('prefers the client address in the line of a server', () => {
    const text = `server.1=10.0.0.1:2888:3888:participant;2182
server.2=[fd00::2]:2888:3888;0.0.0.0:2183
server.3=inner:2888:3888;outer:2184`;
    expect(connectStringIn(text, false)).toBe('10.0.0.1:2182,[fd00::2]:2183,outer:2184');
  });

  it('returns null for a zoo.cfg without servers or without a port', () => {
    expect(connectStringIn('clientPort=2181\ndataDir=/data', false)).toBeNull();
    expect(connectStringIn('server.1=zk1:2888:3888', false)).toBeNull();
  });
});
