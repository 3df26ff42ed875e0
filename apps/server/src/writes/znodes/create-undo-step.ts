import { sequenceCounterOf } from '@vivarium/base';
import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { CreateBody } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import { apiError } from '../../base/faults.ts';
import { sessionHash, type UnheardCreate } from '../undo/undo-step.ts';

const COUNTER_DIGITS = 10;

/** Returns what recognizes the znode of a sequential or ephemeral create whose reply is lost. @throws CONNECTIONLOSS */
export async function createFacts(
  client: ZooKeeper,
  { path, kind }: CreateBody,
): Promise<Partial<UnheardCreate>> {
  const step = kind.includes('sequential')
    ? { path: await nextSequential(client, path), isGuessed: true }
    : {};
  if (!kind.includes('ephemeral')) return step;
  const { state } = client;
  if (!('sessionId' in state) || state.sessionId === null) throw apiError('CONNECTIONLOSS');
  return { ...step, ownerSha256: sessionHash(BigInt(state.sessionId)) };
}

/** Whether a guessed name may belong to another client, because later numbers were given out too. */
export async function isInDoubt(client: ZooKeeper, { path, isGuessed }: UnheardCreate): Promise<boolean> {
  if (isGuessed !== true) return false;
  const parent = await client.exists(parentOf(path));
  return parent === null || sequenceCounterOf(parent) !== Number(path.slice(-COUNTER_DIGITS)) + 1;
}

/** Returns the path that a sequential create gets, unless another client creates a sibling first. */
async function nextSequential(client: ZooKeeper, prefix: string): Promise<string> {
  // An ACL can allow the create without allowing this read. The create itself reports any other obstacle.
  const parent = await client.exists(parentOf(`${prefix}0`)).catch(nullIf(ZooKeeperError));
  return prefix + String(parent === null ? 0 : sequenceCounterOf(parent)).padStart(COUNTER_DIGITS, '0');
}
