import { expect, test } from 'vitest';
import { Dialogue } from './dialogue.ts';
import { create, exists, getChildren, getData, remove, setData, utf8 } from './requests.ts';

/** Returns the count and the bytes of reads, then those of writes, by namespace. */
function counted({ member }: Dialogue): Record<string, number[]> {
  const rows = (member.view().namespaces ?? []).map(({ name, readBytes, writtenBytes }) => [
    name,
    [readBytes.count, readBytes.sum, writtenBytes.count, writtenBytes.sum],
  ]);
  return Object.fromEntries(rows);
}

test('counts reads and writes by top-level znode, with the bytes that Apache 3.9.6 reports', () => {
  const dialogue = new Dialogue();
  const client = dialogue.client(1);
  create(client, '/flags');
  create(client, '/flags/all', { data: new Uint8Array(2_000) });
  getData(client, '/flags/all');
  expect(counted(dialogue)).toEqual({ flags: [1, 2_078, 2, 2_016] });
  getChildren(client, '/flags');
  exists(client, '/flags');
  remove(client, '/flags/all');
  dialogue.member.resetStatistics();
  expect(counted(dialogue)).toEqual({ flags: [3, 2_078 + 77 + 74, 3, 2_026] });
});

test('counts neither the root nor failed requests, and keeps names that are not ASCII', () => {
  const dialogue = new Dialogue();
  const client = dialogue.client(1);
  getChildren(client, '/');
  getData(client, '/missing');
  setData(client, '/missing');
  create(client, '/店');
  create(client, '/店/a', { data: utf8('x') });
  exists(client, '/店/a');
  expect(counted(dialogue)).toEqual({ 店: [1, expect.any(Number), 2, 7] });
});

test('counts at most 500 namespaces, and short-lived ones leave room for others', () => {
  const dialogue = new Dialogue();
  const client = dialogue.client(1);
  for (let at = 0; at < 600; at++) {
    create(client, `/lock-${at}`);
    remove(client, `/lock-${at}`);
  }
  for (let at = 0; at < 300; at++) create(client, `/app-${at}`);
  expect(Object.keys(counted(dialogue))).toHaveLength(500);
  expect(counted(dialogue)['app-0']).toEqual([0, 0, 1, 6]);
});
