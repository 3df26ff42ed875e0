import type { ZooKeeper } from '@vivarium/client';

const CONFIG_DEADLINE_MS = 2_000;

/** Returns the text of /zookeeper/config; null if the client is disconnected or the znode is unreadable or missing. */
export async function configOf(client: () => ZooKeeper): Promise<string | null> {
  try {
    const { data } = await client().getConfig({ deadlineMs: CONFIG_DEADLINE_MS });
    return Buffer.from(data ?? []).toString('utf8');
  } catch {
    return null;
  }
}
