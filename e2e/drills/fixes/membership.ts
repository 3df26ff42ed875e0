import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FixStep, MembershipPlan, MembershipQuery } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { DrillMember } from '../drill-member.ts';
import { followSteps, type Tasks, untilServing } from '../follow-steps.ts';
import type { Scene, Setup } from '../scene.ts';
import { withDrill } from '../with-drill.ts';
import { expectWrites, startWriters, stopClients, writeOrders } from './writes.ts';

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

export const MEMBER_CHANGES: readonly MemberChange[] = [
  { name: 'replace-dead', size: 3, leaves: 'follower', isDead: true, joins: true },
  { name: 'replace-leader', size: 3, leaves: 'leader', joins: true },
  { name: 'add-third', size: 2, joins: true },
  { name: 'add-fourth', size: 3, joins: true },
  { name: 'remove-third', size: 3, leaves: 'follower' },
  { name: 'remove-fourth', size: 4, leaves: 'follower' },
  { name: 'remove-leader', size: 5, leaves: 'leader' },
];

/** Carries out the steps of the Members page while clients write. Rejects if an acknowledged write is lost. */
export function followMemberChange(
  { name, size, leaves, isDead, joins }: MemberChange,
  setup: Setup,
  note: (line: string) => void,
): Promise<string> {
  const stage = async (scene: Scene) => {
    for (const { config } of scene.members) delete config[`server.${size + 1}`];
    await scene.start(scene.members.slice(0, size));
    await writeOrders(scene, scene.member(1), 200);
    return { subjects: [] };
  };
  return withDrill({ name, members: joins ? size + 1 : size, stage }, setup, async ({ scene }) => {
    const leaver = leaves && (await scene[leaves]());
    const after = scene.members.filter((each) => each !== leaver);
    const joiner = scene.members[size];
    const id = `${leaver?.id ?? size + 1}`;
    startWriters(scene);
    if (isDead) await leaver?.kill();
    const steps = await askDashboard(scene.addresses.slice(0, size), {
      id,
      ...(joiner && { at: joiner.peerAddress() }),
      ...(joiner && leaver && { replaces: 'true' }),
    });
    const tasks: Tasks = {
      stopClients,
      startClients: () => startWriters(scene),
      expectOutage: async () => assert.equal(await leaver?.mode(), undefined),
      prepareServer: () => prepare(scene.member(size + 1), after[0] as DrillMember, id),
    };
    for (const { text, copy, members: named, action, isLossy } of steps) {
      note(`${text.en}  ${copy ?? ''}`);
      const members = named.map((address) => (address === joiner?.peerAddress() ? joiner.address : address));
      await followSteps(scene, [{ text: text.en, command: copy ?? '', members, action, isLossy }], { tasks });
    }
    await untilServing(scene, after);
    const modes = await Promise.all(after.map((member) => member.mode()));
    assert.deepEqual(
      modes.filter((mode) => mode !== 'follower'),
      ['leader'],
    );
    assert.ok(!leaver?.isRunning, 'the old member still runs');
    return `${steps.length} steps; all ${await expectWrites(scene, after)} acknowledged writes are served`;
  });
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
