import { expect, it, vi } from 'vitest';
import { checkedAddress } from '../../src/base/address-policy.ts';

const FOUND = { address: '10.0.0.1', family: 4 };

it.each(['db1', 'dc2', 'cafe.de', 'CAFE.DE.', 'x', '1.db', '0xdb.de', '3f2a9c1b7d4e', '10.0.0.1'])(
  'resolves the host %s',
  async (host) => {
    expect(await checkedAddress(host, 2181, [], async () => [FOUND])).toEqual(FOUND);
  },
);

it.each(['0x7f.1', '0X7F000001', '2130706433', '0177.0.0.1', '127.1', '127.0.0.1.', '0x', '0', '383.0.0.1'])(
  'refuses the numeric notation %s without resolving it',
  async (host) => {
    const resolve = vi.fn(async () => [FOUND]);
    expect(await checkedAddress(host, 2181, [], resolve)).toBeNull();
    expect(resolve).not.toHaveBeenCalled();
  },
);
