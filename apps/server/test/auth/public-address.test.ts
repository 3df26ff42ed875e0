import { describe, expect, it } from 'vitest';
import type { AddressSettings } from '../../src/auth/public-address.ts';
import { addressOf, checkedHost, originRefusal, ownOrigin } from '../../src/auth/public-address.ts';
import { FaultError } from '../../src/base/faults.ts';

const at = (publicUrl: string | null): Pick<AddressSettings, 'team' | 'port'> => ({
  port: () => 8080,
  team:
    publicUrl === null
      ? null
      : ({
          current: () => ({ server: { publicUrl: new URL(publicUrl) } }),
          onChange: () => undefined,
        } as unknown as AddressSettings['team']),
});

/** Returns the code of the refusal; null if the host is accepted. */
function refusalOf(publicUrl: string | null, host: string): string | null {
  try {
    checkedHost(at(publicUrl), { host });
    return null;
  } catch (error) {
    return error instanceof FaultError ? error.fault.code : String(error);
  }
}

describe('the host of a request', () => {
  it.each([
    [null, 'localhost:9000', null],
    [null, 'zk.example.com', 'BAD_HOST'],
    ['http://127.0.0.1:8080/', 'localhost:9000', null],
    ['http://127.0.0.1:8080/', 'zk.example.com:8080', 'OTHER_HOST'],
    ['https://zk.example.com/', 'zk.example.com', null],
    ['https://zk.example.com/', 'ZK.example.com:443', null],
    ['https://zk.example.com/', 'zk.example.com:8443', 'OTHER_HOST'],
    ['https://zk.example.com/', 'localhost:8080', 'OTHER_HOST'],
    ['https://zk.example.com/', 'a@zk.example.com', 'OTHER_HOST'],
    ['https://zk.example.com/', '', 'OTHER_HOST'],
  ])('at %s may be %s: %s', (publicUrl, host, code) => {
    expect(refusalOf(publicUrl, host)).toBe(code);
  });
});

describe('the origin of a request', () => {
  it('is that of the public address, or of the end of a tunnel', () => {
    expect(ownOrigin(at('https://zk.example.com/zk/'), 'zk.example.com:443')).toBe('https://zk.example.com');
    expect(ownOrigin(at(null), 'localhost:9000')).toBe('http://localhost:9000');
  });

  it('names the mistake in the file if only the protocol differs', () => {
    const refusal = (origin: string) =>
      originRefusal(at('http://zk.example.com/'), 'zk.example.com', { origin }).fault.code;
    expect(refusal('https://zk.example.com')).toBe('OTHER_ORIGIN');
    expect(refusal('https://evil.example')).toBe('BAD_ORIGIN');
  });
});

it('an address has the port that the system chose', () => {
  expect(addressOf(at('http://127.0.0.1:0/'))).toBe('http://127.0.0.1:8080');
  expect(addressOf(at('https://example.com/zk/'))).toBe('https://example.com/zk');
});
