import { readFileSync } from 'node:fs';
import type { ZooKeeper } from '@vivarium/client';

interface RecordedZnode {
  readonly text?: string;
  readonly base64?: string;
  readonly session?: unknown;
}

/** Creates the znodes that were recorded from a real application below `/NAME`. The client owns the ephemeral ones. */
export async function createRecordedTree(client: ZooKeeper, name: string): Promise<void> {
  const file = new URL(`../../packages/applications/test/trees/${name}.json`, import.meta.url);
  const znodes: Record<string, RecordedZnode> = JSON.parse(readFileSync(file, 'utf8'));
  await client.create(`/${name}`);
  for (const [path, { text = null, base64, session }] of Object.entries(znodes)) {
    if (path === '/') continue;
    const data = base64 === undefined ? text : Buffer.from(base64, 'base64');
    await client.create(`/${name}${path}`, data, {
      mode: session === undefined ? 'persistent' : 'ephemeral',
    });
  }
}
