import type { ZooKeeper } from '@vivarium/client';
import { type PolledMember, reachableMembers } from '@vivarium/observe';
import { configOf } from './config-of.ts';
import { named, pause, resolves } from './discover-members.ts';
import type { ServerIds } from './server-ids.ts';

/** Interval at which the configuration is read, ms. */
const FOLLOW_MS = 2_000;

export interface Followed {
  /** The observed members; `relist` changes this list in place. */
  readonly members: readonly PolledMember[];
  readonly relist: (members: readonly PolledMember[]) => void;
  /** Returns the ZooKeeper client; throws if it is not connected. */
  readonly client: () => ZooKeeper;
  readonly serverIds: ServerIds;
}

/**
 * Polls the ensemble's configuration, and updates the observed members when `reconfig` adds or removes a member.
 *
 * @returns a function that stops the polling
 */
export function followMembers(followed: Followed): () => void {
  const abort = new AbortController();
  void follow(followed, abort.signal);
  return () => abort.abort();
}

async function follow({ members, relist, client, serverIds }: Followed, signal: AbortSignal): Promise<void> {
  let seen: string | null = null;
  for (; !signal.aborted; await pause(FOLLOW_MS, signal)) {
    const text = await configOf(client);
    // Without `reconfigEnabled`, the configuration has version 0 and never changes.
    if (text !== null && /^version=0$/m.test(text)) return;
    if (text === null || text === seen) continue;
    const found = await serverIds.of(members, text);
    // Once a configuration has been processed (`seen` is set), each member's `id` is already its server id.
    const sids = seen === null ? found.sids : members.map(({ id }) => id);
    const reachable = await reachableMembers({ ...found, sids }, members, resolves);
    const next = named(members, { ...found, members: reachable, sids });
    // Retry at the next poll if the client port of any member is still unknown.
    if (signal.aborted || next.length === 0 || next.length < found.members.size) continue;
    seen = text;
    if (listOf(next) !== listOf(members)) relist(next);
  }
}

function listOf(members: readonly PolledMember[]): string {
  return members.map(({ id, host, port, role }) => `${id} ${host} ${port} ${role ?? 'voter'}`).join();
}
