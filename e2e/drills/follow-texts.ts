import assert from 'node:assert/strict';
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { FixAction } from '@vivarium/contract';
import type { DrillMember } from './drill-member.ts';
import { type Following, followSteps } from './follow-steps.ts';
import type { Scene } from './scene.ts';

/** A step as the Files page or `vivarium restore` shows it. */
export interface Step {
  readonly text: string;
  readonly command: string | null;
}

const VERBS: Readonly<Record<string, 'stop' | 'start'>> = {
  'zkServer.sh stop': 'stop',
  'zkServer.sh start': 'start',
};

export const nameOf = ({ id }: DrillMember): string => `zk-${id}`;

/**
 * Reads the members and the folder of each command from its text, as a person must: opened files have no addresses. A
 * step that does not name them fails.
 */
export async function followTexts(scene: Scene, steps: readonly Step[], how?: Following): Promise<void> {
  let members: readonly DrillMember[] = [];
  for (const { text, command: printed } of steps) {
    if (printed === null) continue;
    if (!/the same there/.test(text)) members = membersIn(scene, text);
    if (printed === 'zkServer.sh status') {
      const shouldServe = text.includes('Each prints a mode');
      for (const member of members)
        await scene.until(text, async () => Boolean(await member.mode()) === shouldServe);
      continue;
    }
    const [, folder] = /^Copy the folder "(.*?)"/.exec(text) ?? [];
    const restored = join(scene.dir, 'restored');
    if (folder !== undefined && !existsSync(restored)) symlinkSync(folder, restored);
    const leader = printed.includes('HOST:PORT') ? (await scene.leader()).address : '';
    const command = printed.replace(/HOST(\d?):PORT/, (_, id) =>
      id ? scene.member(Number(id)).address : leader,
    );
    assert.ok(members.length > 0 || command.startsWith('vivarium'), `this step names no member: ${text}`);
    const addresses = members.map(({ address }) => address);
    await followSteps(
      scene,
      [{ text, command, members: addresses, action: actionOf(text, command), isLossy: false }],
      how,
    );
  }
}

function membersIn({ members }: Scene, text: string): readonly DrillMember[] {
  const named = members.filter((each) => text.includes(` ${nameOf(each)}`));
  return text.includes('every member') ? members.filter((each) => !named.includes(each)) : named;
}

function actionOf(text: string, command: string): FixAction {
  const kind = VERBS[command];
  if (kind !== undefined) return { kind };
  if (command.startsWith('vivarium backup')) return { kind: 'export', to: 'saved' };
  const folder = (['dataLogDir', 'dataDir'] as const).find((name) => text.includes(name)) ?? null;
  assert.ok(folder !== null || command.startsWith('vivarium'), `this step names no folder: ${text}`);
  return { kind: 'run', command, folder };
}
