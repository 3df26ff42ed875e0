import { expect, it } from 'vitest';
import { MemberResolver } from '../../../src/source/connection/member-resolver.ts';

const GIVEN = [{ host: 'zk', port: 2181 }];
const at = (address: string) => [{ address, family: 4 }];

it('keeps the last address while DNS is down, but sends no session to that of a withdrawn name', async () => {
  let answer = '192.0.2.1';
  const resolver = new MemberResolver(GIVEN, [], async () => {
    if (answer.startsWith('E')) throw Object.assign(new Error(answer), { code: answer });
    return at(answer);
  });
  await resolver.forStatus('zk');
  answer = 'EAI_AGAIN';
  expect(await resolver.forSessions('zk')).toEqual(at('192.0.2.1'));
  for (answer of ['ENOTFOUND', 'EAI_AGAIN']) {
    expect(await resolver.forStatus('zk')).toEqual(at('192.0.2.1'));
    await expect(resolver.forSessions('zk')).rejects.toThrow('ENOTFOUND');
  }
  answer = '192.0.2.2';
  expect(await resolver.forSessions('zk')).toEqual(at('192.0.2.2'));
});

it('applies the limits on addresses to the hosts that an ensemble names', async () => {
  const resolver = new MemberResolver(GIVEN, [8080], async (host) => {
    if (host === '198.51.100.1') throw new Error("outside the team's networks");
    return at(host === 'reserved' ? '240.0.0.1' : host);
  });
  expect(await resolver.allows({ host: '192.0.2.1', port: 2181 })).toBe(true);
  expect(await resolver.allows({ host: '198.51.100.1', port: 2181 })).toBe(false);
  expect(await resolver.allows({ host: '240.0.0.1', port: 2181 })).toBe(false);
  expect(await resolver.allows({ host: '127.0.0.1', port: 8080 })).toBe(false);
  await expect(resolver.forStatus('reserved')).rejects.toThrow('does not resolve to an allowed address');
});

it("keeps found members within a team's networks, also when their names move", async () => {
  const names: Record<string, string> = { zk: '203.0.113.1', found: '198.51.100.1' };
  const resolver = new MemberResolver(GIVEN, [], async (host) => at(names[host] ?? host), ['192.0.2.0/24']);
  const allows = (host: string) => resolver.allows({ host, port: 2181 });
  await expect(resolver.forSessions('found')).rejects.toThrow('does not resolve to an allowed address');
  expect(await Promise.all(['zk', '203.0.113.1', '192.0.2.1'].map(allows))).toEqual([true, true, true]);
  expect(await Promise.all(['found', '198.51.100.1'].map(allows))).toEqual([false, false]);
  names.found = '192.0.2.2';
  expect(await allows('found')).toBe(true);
});
