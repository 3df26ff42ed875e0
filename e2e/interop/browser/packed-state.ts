import { deflateSync, inflateSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { treeUrl, type Vivarium } from '../../browser/vivarium.ts';

const PATH = '/state.json';
/** Has what a parser would lose: odd spacing, a long number, an escape and a repeated key. */
const STATE =
  '{"products":{ "znodeVersion":12345678901234567890,"router":{"name":"composite\\u0049d"},"a":1.0,"a":2,\r\n' +
  '  "shards":{"shard1":{"replicas":{"core_node7":{"state":"active" , "type":"NRT"}}}}}}\n';

/** Returns what Solr's ZLibCompressor appends: the size, and the size XOR a constant. */
function trailerOf(text: string): Buffer {
  const trailer = Buffer.alloc(8);
  trailer.writeInt32BE(text.length);
  trailer.writeInt32BE(text.length ^ 2_018_370_979, 4);
  return trailer;
}

/** Changes one field of a state.json that is packed as Solr packs it, and reads it back with `other`. */
export async function editPackedState(page: Page, vivarium: Vivarium, other: ZooKeeper): Promise<void> {
  await other.create(PATH, Buffer.concat([deflateSync(STATE, { level: 1 }), trailerOf(STATE)]));
  await vivarium.open(page, treeUrl(PATH));
  await expect(page.getByTestId('chain')).toHaveAttribute('data-view', 'zlib,json');
  const line = page.locator('.cm-line', { hasText: '"state": "active",' });
  await expect(line).toBeVisible();
  await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');
  await line.click();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft', 'Control+Backspace']) await page.keyboard.press(key);
  await page.keyboard.type('down');
  await page.getByRole('button', { name: 'Save all', exact: true }).click();
  await expect(page.getByTestId('diff').locator('mark').last()).toHaveText('down');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  await other.sync(PATH);
  const saved = Buffer.from((await other.getData(PATH)).data ?? []);
  const edited = STATE.replace('active', 'down');
  expect(inflateSync(saved).toString()).toBe(edited);
  expect([saved.toString('hex', 0, 2), saved.subarray(-8)]).toEqual(['7801', trailerOf(edited)]);
}
