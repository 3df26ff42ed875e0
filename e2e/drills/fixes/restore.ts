import assert from 'node:assert/strict';
import { shell, withFolders, withLogin } from '../follow-steps.ts';
import { followTexts, type Step } from '../follow-texts.ts';
import type { Scene, Setup } from '../scene.ts';
import { withDrill } from '../with-drill.ts';
import { expectWrites, startWriters, stopClients, writeOrders } from './writes.ts';

async function stage(scene: Scene): Promise<{ subjects: [] }> {
  await scene.start();
  await writeOrders(scene, scene.member(1), 200);
  const backup = `vivarium backup --connect ${scene.member(1).address} --source walk --to old`;
  await shell(withLogin(scene, backup), scene.dir);
  return { subjects: [] };
}

/**
 * Restores an old backup over a serving ensemble by the printed steps. The preview must list every later write, and the
 * comparison at the end must lead to their return.
 */
export function followRestore(setup: Setup, note: (line: string) => void): Promise<string> {
  return withDrill({ name: 'restore', members: 3, stage }, setup, async ({ scene }) => {
    const earlier = scene.clients.length;
    const later = (): string[] => scene.clients.slice(earlier).flatMap(({ created }) => [...created]);
    startWriters(scene);
    await scene.until('clients have written since the backup', () => later().length >= 10);
    const printed = await shell('vivarium restore old --to restored', scene.dir);
    note(printed);
    const steps = stepsIn(printed).flatMap((step) => forEachServing(step, scene));
    const at = steps.findIndex(({ command }) => command?.includes('--with'));
    assert.match(steps[0]?.text ?? '', /^Stop every application/);
    stopClients(scene);
    await followTexts(scene, steps.slice(0, at));
    for (const member of scene.members) {
      const preview = withFolders(`${steps[at]?.command}; test $? = 1`, scene, member);
      const listed = (await shell(preview, scene.dir)).split(/\s+/);
      assert.deepEqual(
        later().filter((path) => !listed.includes(path)),
        [],
        'the preview omits writes',
      );
    }
    await followTexts(scene, steps.slice(at + 1), { ifMissing: 'restore' });
    return `the preview lists all ${later().length} later writes; all ${await expectWrites(scene)} acknowledged writes are served`;
  });
}

function stepsIn(printed: string): Step[] {
  const matches = printed.matchAll(/^ {2}\d+\. (.*)(?:\n {7}(.*))?/gm);
  return [...matches].map(([, text = '', command = null]) => ({ text, command }));
}

function forEachServing({ text, command }: Step, { members }: Scene): Step[] {
  if (command === null || !text.includes('that still serves')) return [{ text, command }];
  return members.map(({ id, address }) => ({
    text,
    command: command.replace('HOST:PORT', address).replace('HOST-PORT', `${id}`),
  }));
}
