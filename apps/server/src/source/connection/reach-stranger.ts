import { setTimeout as delay } from 'node:timers/promises';
import type { Endpoint } from '@vivarium/client';
import type { ReachStep } from '@vivarium/contract';
import { type Answer, fourLetterWord } from '@vivarium/observe';
import { checkedAddress } from '../../base/address-policy.ts';

/**
 * A failed connection test is always reported after exactly this time. Its real duration would reveal whether the port
 * is closed, filtered or used by another service.
 */
const FAILURE_MS = 2_000;
const PLAIN_MS = 1_000;
const MAX_BYTES = 65_536;

/**
 * Tests whether ZooKeeper answers, with or without TLS, at an address that was not configured at startup. A closed
 * port, a filtered port and another service all give the same result, so this cannot be used as a port scanner.
 */
export async function reachStranger(
  { host, port }: Endpoint,
  ownPorts: readonly number[],
  isAllowed: (address: string) => boolean = () => true,
): Promise<ReachStep[]> {
  const startMs = performance.now();
  const tookMs = (): number => Math.round(performance.now() - startMs);
  const checked = await checkedAddress(host, port, ownPorts);
  if (checked === null || !isAllowed(checked.address)) {
    await delay(Math.max(0, FAILURE_MS - tookMs()));
    return [{ step: 'resolve', ok: false, tookMs: FAILURE_MS, text: null }];
  }
  const { address } = checked;
  const resolved: ReachStep = { step: 'resolve', ok: true, tookMs: tookMs(), text: address };
  const ask = (timeoutMs: number) => fourLetterWord({ timeoutMs, maxBytes: MAX_BYTES });
  const plain = await ask(PLAIN_MS)({ host: address, port }, 'srvr');
  if (isZooKeeper(plain)) return [resolved, { step: 'srvr', ok: true, tookMs: tookMs(), text: plain.text }];
  // Try again over TLS. Any certificate is accepted, because no secret is sent.
  const leftMs = Math.max(1, FAILURE_MS - tookMs());
  const secure = await ask(leftMs)({ host: address, port, tls: { rejectUnauthorized: false } }, 'srvr');
  if (isZooKeeper(secure)) {
    const tls = { step: 'tls', ok: true, tookMs: tookMs(), text: null } as const;
    return [resolved, tls, { step: 'srvr', ok: true, tookMs: tookMs(), text: secure.text }];
  }
  await delay(Math.max(0, FAILURE_MS - tookMs()));
  return [resolved, { step: 'srvr', ok: false, tookMs: FAILURE_MS, text: null }];
}

function isZooKeeper(answer: Answer): answer is Extract<Answer, { outcome: 'text' }> {
  return answer.outcome === 'text' && answer.text.startsWith('Zookeeper version:');
}
