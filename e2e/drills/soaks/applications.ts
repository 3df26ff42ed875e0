import { readFileSync } from 'node:fs';
import { ZooKeeper } from '@vivarium/client';
import { createRecordedTree } from '../../browser/recorded-tree.ts';
import { LOGIN } from '../drill-client.ts';
import type { Scene } from '../scene.ts';

const RECORDED = ['solr', 'hbase', 'dubbo', 'kafka'];

interface ExportedZnode {
  readonly path: string;
  readonly kind: string;
  readonly text?: string;
  readonly base64?: string;
}

/**
 * Creates the trees of healthy applications, whose ephemeral znodes stay until the scene ends. `VIVARIUM_TREES` replaces
 * the recorded trees with a comma-separated list of export files.
 */
export async function createApplications(scene: Scene): Promise<void> {
  const client = new ZooKeeper(scene.addresses.join());
  scene.atEnd(() => client.close());
  await client.addAuth('digest', LOGIN);
  const files = process.env.VIVARIUM_TREES?.split(',');
  if (files === undefined) for (const name of RECORDED) await createRecordedTree(client, name);
  else for (const file of files) await createExportedTree(client, file);
}

/** Unlike an import, this also creates the ephemeral znodes. */
async function createExportedTree(client: ZooKeeper, file: string): Promise<void> {
  // The first and the last line describe the export.
  const lines = readFileSync(file, 'utf8').trim().split('\n').slice(1, -1);
  for (const line of lines) {
    const { path, kind, text = '', base64 }: ExportedZnode = JSON.parse(line);
    if (path === '/') continue;
    const data = base64 === undefined ? text : Buffer.from(base64, 'base64');
    await client.create(path, data, { mode: kind === 'ephemeral' ? 'ephemeral' : 'persistent' });
  }
}
