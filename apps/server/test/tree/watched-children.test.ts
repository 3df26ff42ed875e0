import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { PAGE_ROWS } from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { TreeObserver } from '@vivarium/observe';
import { expect, it, onTestFinished, vi } from 'vitest';
import { clientTree } from '../../src/tree/client-tree.ts';
import { ZnodeReader } from '../../src/tree/znode-reader.ts';

it('transfers the names once for each page of children while it has only one-shot watches', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'watched-children-'));
  const config = zooConfigFrom({ dataDir, clientPort: '0', clientPortAddress: '127.0.0.1' });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  const client = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  const observer = new TreeObserver({ open: () => client, onChange: () => undefined });
  onTestFinished(async () => {
    await observer.stop();
    await server.stop();
    rmSync(dataDir, { recursive: true });
  });
  const total = PAGE_ROWS + 2;
  const names = Array.from({ length: total }, (_, index) => `n${1_000 + index}`);
  await client.create('/many');
  await Promise.all(names.map((name) => client.create(`/many/${name}`)));
  vi.spyOn(observer, 'watching', 'get').mockReturnValue('one-shot');
  const getChildren = vi.spyOn(client, 'getChildren');
  const tree = clientTree(() => client);
  const reader = new ZnodeReader({ tree, observer, replica: () => null, wallMs: Date.now });

  const first = await reader.children('/many', undefined);
  const second = await reader.children('/many', first.rows.at(-1)?.name);
  expect([...first.rows, ...second.rows].map(({ name }) => name)).toEqual(names);
  expect(first).toMatchObject({ total, more: true, stat: { numChildren: total } });
  expect(second).toMatchObject({ total, more: false });
  expect(await reader.children('/many', 'z')).toMatchObject({ rows: [], more: false });
  expect(getChildren).toHaveBeenCalledTimes(3);
});
