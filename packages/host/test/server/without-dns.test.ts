// @module-tag ci
import dns from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { freePort } from '../../../../e2e/harness/free-port.ts';
import { EnsembleFixture } from './ensemble-fixture.ts';

const SIDS = [1, 2, 3];
const nameOf = (sid: number): string => `zk-${sid}.test`;
/** The names that DNS knows. All of them mean this machine. */
const published = new Set<string>();
const lines: Record<string, string> = {};
let ensemble: EnsembleFixture;

async function resolve(host: string): Promise<dns.LookupAddress[]> {
  if (host === '127.0.0.1' || published.has(host)) return [{ address: '127.0.0.1', family: 4 }];
  throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' });
}

function lookup(host: string, ...rest: unknown[]): void {
  const done = rest.at(-1) as (...result: unknown[]) => void;
  const { all } = rest[0] as dns.LookupOptions;
  resolve(host).then((found) => (all ? done(null, found) : done(null, '127.0.0.1', 4)), done);
}

beforeEach(async () => {
  vi.spyOn(dns, 'lookup').mockImplementation(lookup);
  vi.spyOn(dns.promises, 'lookup').mockImplementation(resolve as never);
  syncBuiltinESMExports();
  ensemble = await EnsembleFixture.of();
  for (const sid of SIDS) lines[`server.${sid}`] = `${nameOf(sid)}:${await freePort()}:${await freePort()}`;
});

afterEach(async () => {
  await ensemble.end();
  published.clear();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

it.each([[[1, 2, 3]], [[3, 1, 2]], [[2, 3, 1]]])(
  'replaces a lost leader while DNS is down, after the members started in the order %j',
  async (order) => {
    for (const sid of order) {
      published.add(nameOf(sid));
      await ensemble.start(sid, lines);
    }
    await Promise.all(SIDS.map((sid) => ensemble.serving(sid)));
    published.clear();
    await ensemble.stop(await ensemble.leader());
    const client = await ensemble.client(await ensemble.leader());
    expect(await client.create('/after', '')).toBe(0);
    client.close();
  },
);

it('waits for its own name with electionPortBindRetry=0, and then joins', async () => {
  await ensemble.start(1, { ...lines, electionPortBindRetry: '0' });
  await ensemble.until(() => ensemble.log.find((line) => line.includes('trying again')) ?? null);
  published.add(nameOf(1)).add(nameOf(2));
  await ensemble.start(2, lines);
  expect(await ensemble.serving(1)).toBe('follower');
});

it('stops after as many attempts as electionPortBindRetry allows', async () => {
  const server = await ensemble.start(1, { ...lines, electionPortBindRetry: '4' });
  expect((await server.failed).message).toContain(
    '(the election port of server.1): the host name cannot be resolved: check its spelling',
  );
  expect(vi.mocked(dns.lookup).mock.calls.filter(([host]) => host === nameOf(1))).toHaveLength(4);
});
