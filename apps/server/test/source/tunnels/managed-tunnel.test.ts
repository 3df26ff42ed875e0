import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type TunnelFaultCode, tunnelFailure } from '../../../src/source/tunnels/faults.ts';
import { ManagedTunnel, type TunnelAttempt } from '../../../src/source/tunnels/managed-tunnel.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns a tunnel whose starts end as `world.fault` says. */
function rig(fault: TunnelFaultCode | 'hangs' | null) {
  const world = { fault };
  const attempts: (TunnelAttempt & { second: number })[] = [];
  const firstMs = Date.now();
  const tunnel = new ManagedTunnel({
    kind: 'ssh',
    name: 'jump',
    async start(attempt) {
      attempts.push({ ...attempt, second: (Date.now() - firstMs) / 1_000 });
      if (world.fault === 'hangs') return new Promise(() => undefined);
      if (world.fault !== null) throw tunnelFailure(world.fault, 'jump');
      return { connect: async () => ({ connection: new PassThrough() }) };
    },
  });
  /** Dials once a second, and returns the last outcome. */
  const poll = async (seconds: number): Promise<string | undefined> => {
    const outcomes: string[] = [];
    for (let second = 0; second < seconds; second += 1) {
      const stream = tunnel.dial({ host: 'zk1', port: 2181 });
      stream.on('error', ({ message }) => outcomes.push(message));
      stream.on('connect', () => outcomes.push('connected') && stream.removeAllListeners().destroy());
      await vi.advanceTimersByTimeAsync(1_000);
    }
    return outcomes.at(-1);
  };
  return { world, attempts, tunnel, poll };
}

it.each<[TunnelFaultCode, number[]]>([
  ['sshUnreachable', [0, 1, 3, 7, 11, 15, 19]],
  ['sshUnknownKey', [0, 1, 3, 7, 15]],
])('backs off after %s, and comes back by itself', async (fault, seconds) => {
  const { world, attempts, poll } = rig(fault);
  await poll(20);
  expect(attempts.map(({ second }) => second)).toEqual(seconds);
  world.fault = null;
  expect(await poll(15)).toBe('connected');
});

it.each<TunnelFaultCode>(['sshLogin', 'kubeLogin'])(
  'repeats %s only when asked, also after a time without use',
  async (fault) => {
    const { world, attempts, tunnel, poll } = rig(fault);
    await poll(40);
    await vi.advanceTimersByTimeAsync(3_600_000);
    world.fault = null;
    expect(await poll(1)).toContain('login');
    expect(attempts).toHaveLength(1);
    tunnel.reset();
    expect(await poll(1)).toBe('connected');
  },
);

it('blames a start that hangs on the tunnel, before a caller times out', async () => {
  expect(await rig('hangs').poll(3)).toContain('look for a prompt');
});

it('ends the programs of an unused tunnel, and ignores their end after the next start', async () => {
  const { attempts, poll } = rig(null);
  await poll(20);
  await vi.advanceTimersByTimeAsync(20_000);
  await poll(1);
  attempts[0]?.fail(tunnelFailure('sshOther', 'jump'));
  expect(attempts.map(({ signal }) => signal.aborted)).toEqual([true, false]);
});

it('stops trying when a failing tunnel is no longer used', async () => {
  const { attempts, poll } = rig('sshUnreachable');
  await poll(1);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(attempts.at(-1)?.second).toBeLessThan(20);
});
