import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FixStep, MembershipPlan, MembershipQuery } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { DrillMember } from '../drill-member.ts';
import type { Scene } from '../scene.ts';
import type { Exercise } from './exercise.ts';
import { shell, untilServing, valuesOf, zkServer } from './shell.ts';
import type { Writer } from './writer.ts';

/** A change of the members in an ensemble without `reconfigEnabled`. */
interface MemberChange {
  readonly name: string;
  /** Number of members before the change. */
  readonly size: number;
  readonly leaves?: 'leader' | 'follower';
  /** Set if the member that leaves is killed first. */
  readonly isDead?: true;
  readonly joins?: true;
}

const CHANGES: readonly MemberChange[] = [
  { name: 'replace-dead', size: 3, leaves: 'follower', isDead: true, joins: true },
  { name: 'replace-leader', size: 3, leaves: 'leader', joins: true },
  { name: 'add-third', size: 2, joins: true },
  { name: 'add-fourth', size: 3, joins: true },
  { name: 'remove-third', size: 3, leaves: 'follower' },
  { name: 'remove-fourth', size: 4, leaves: 'follower' },
  { name: 'remove-leader', size: 5, leaves: 'leader' },
];

export const MEMBER_CHANGES: readonly Exercise[] = CHANGES.map((change) => ({
  name: change.name,
  members: change.joins ? change.size + 1 : change.size,
  follow: (scene, writer) => followChange(change, scene, writer),
}));

/** Carries out the steps of the Members page while a client writes. */
async function followChange(
  { size, leaves, isDead }: MemberChange,
  scene: Scene,
  writer: Writer,
): Promise<string> {
  for (const { config } of scene.members) delete config[`server.${size + 1}`];
  await scene.start(scene.members.slice(0, size));
  await writer.write(20);
  const leaver = leaves && (await scene[leaves]());
  const after = scene.members.filter((each) => each !== leaver);
  const joiner = scene.members[size];
  const id = `${leaver?.id ?? size + 1}`;
  writer.start();
  if (isDead) await leaver?.kill();
  const steps = await askDashboard(scene.addresses.slice(0, size), {
    id,
    ...(joiner && { at: joiner.peerAddress() }),
    ...(joiner && leaver && { replaces: 'true' }),
  });
  const tasks: Readonly<Record<string, () => unknown>> = {
    stopClients: () => writer.stop(),
    startClients: () => writer.start(),
    expectOutage: async () => assert.equal(await leaver?.mode(), undefined),
    prepareServer: () => prepare(scene.member(size + 1), after[0] as DrillMember, id),
  };
  for (const step of steps) {
    if (step.action.kind === 'byHand') await (tasks[step.action.task] ?? assert.fail(step.text.en))();
    else await followStep(scene, step);
  }
  await untilServing(scene, after);
  const modes = await Promise.all(after.map((member) => member.mode()));
  assert.deepEqual(
    modes.filter((mode) => mode !== 'follower'),
    ['leader'],
  );
  assert.ok(!leaver?.isRunning, 'the old member still runs');
  return `${steps.length} steps; ${await writer.expectServed(after)}`;
}

async function followStep(scene: Scene, { action, copy, members: named }: FixStep): Promise<void> {
  const members = named.flatMap((at) =>
    scene.members.filter((each) => at === each.address || at === each.peerAddress()),
  );
  if (action.kind === 'export' || action.kind === 'run') {
    const { code, output } = await shell(scene, copy ?? '', members[0] && valuesOf(members[0]));
    // Exit code 3 of a comparison lists only changed znodes, and the client keeps writing.
    assert.ok(code === 0 || (code === 3 && action.kind === 'run'), output);
    return;
  }
  for (const member of members) {
    if (action.kind === 'configure') {
      for (const key of action.remove) delete member.config[key];
      Object.assign(member.config, action.set);
    } else await zkServer(scene, action.kind, member);
    if (action.kind === 'restart') await untilServing(scene, [member]);
  }
  if (action.kind === 'start' || action.kind === 'wait') await untilServing(scene, members);
}

async function askDashboard(addresses: readonly string[], change: MembershipQuery): Promise<FixStep[]> {
  const vivarium = await Vivarium.connectedTo(addresses.join(','));
  try {
    const api = await DashboardClient.enter(vivarium);
    return await until('the dashboard has steps', async () => {
      const { steps, isBlocked } = await api.get<MembershipPlan>('/api/health/membership', change);
      return !isBlocked && steps;
    });
  } finally {
    await vivarium.discard();
  }
}

function prepare({ config, dir }: DrillMember, edited: DrillMember, id: string): void {
  for (const [key, line] of Object.entries(edited.config)) if (key.startsWith('server.')) config[key] = line;
  writeFileSync(join(dir, 'data', 'myid'), id);
}
