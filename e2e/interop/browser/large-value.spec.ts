import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ZooKeeper } from '@vivarium/client';
import { editor, treeUrl } from '../../browser/vivarium.ts';
import { NEWEST_APACHE } from '../../harness/apache-versions.ts';
import { startServer } from '../../harness/server.ts';
import { vivariumCommand } from '../../harness/server-command.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { expect, test } from './test.ts';

const PATH = '/configs/synonyms.txt';
const TEXT = Array.from({ length: 200_000 }, (_, at) => `word${100_000 + at} => 同义词\r\n`).join('');

const hashOf = (data: Uint8Array | string): string => createHash('sha256').update(data).digest('hex');

test('a value of 5 MB is opened, edited, deleted, undone and restored, byte for byte @release', async ({
  page,
}) => {
  test.setTimeout(600_000);
  const server = await startServer({ kind: `apache-${NEWEST_APACHE}`, flags: ['-Djute.maxbuffer=10000000'] });
  const zk = new ZooKeeper(server.address);
  await zk.connect();
  await zk.create(PATH, '', { parents: true });
  const stored = async (): Promise<string | null> =>
    (await zk.exists(PATH)) && hashOf((await zk.getData(PATH)).data ?? '');
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();

  await test.step('vivarium cli writes it, within the limits of the client and of the server', async () => {
    const set = (text: string, flags: string) => {
      const file = join(server.dir, 'value');
      writeFileSync(file, text);
      const args = [...vivariumCommand.args, 'cli', '-server', server.address, '--input', file, 'set', PATH];
      return promisify(execFile)(vivariumCommand.file, args, {
        env: { ...process.env, CLIENT_JVMFLAGS: flags },
      });
    };
    await expect(set(TEXT, '-Djute.maxbuffer=0x400000')).rejects.toThrow(/jute\.maxbuffer/);
    await expect(set(TEXT.repeat(3), '')).rejects.toThrow(/jute\.maxbuffer/);
    expect((await set(TEXT, '-Djute.maxbuffer=10000000')).stderr).toBe('');
    expect([Buffer.byteLength(TEXT), await stored()]).toEqual([5_000_000, hashOf(TEXT)]);
  });

  const vivarium = await Vivarium.connectedTo(server.address, '--safe-mode', 'open');
  await vivarium.open(page, '/c/local/backups');
  await press('Back up now');
  await expect(page.getByTestId('backups-headline')).toContainText('verified');

  await page.goto(await vivarium.pageUrl(treeUrl(PATH)));
  await expect(editor(page)).toContainText('word100000 => 同义词');
  await editor(page).focus();
  await page.keyboard.press('Control+End');
  await page.keyboard.insertText('last');
  await press('Save all');
  await press('Save');
  await expect.poll(stored).toBe(hashOf(`${TEXT}last`));
  await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');

  await page.goto(await vivarium.pageUrl(treeUrl('/configs')));
  await page.getByRole('treeitem', { name: /configs/ }).click();
  await page.keyboard.press('Delete');
  await expect(page.getByRole('dialog')).toContainText('You can undo this.');
  await press(/^Delete/);
  await expect.poll(() => zk.exists('/configs')).toBeNull();
  await press('Undo');
  await expect.poll(stored).toBe(hashOf(`${TEXT}last`));

  await zk.delete(PATH);
  await page.goto(await vivarium.pageUrl('/c/local/backups'));
  await press('Restore…');
  await press('A subtree');
  await page.getByLabel('Subtree path').fill('/configs');
  await page.keyboard.press('Enter');
  await press('Restore 1 znode');
  await expect.poll(stored).toBe(hashOf(TEXT));
  await zk.close();
  await vivarium.discard();
  await server.stop();
});
