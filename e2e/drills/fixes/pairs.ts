import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DrillMember } from '../drill-member.ts';
import { deleteFilesIn, startWithFollower, tearLog } from '../incidents/faults.ts';
import type { Scene } from '../scene.ts';
import type { FixDrill } from './fix-drill.ts';
import { writeOrders } from './writes.ts';

const PAIRS = 10;
const IDS = [1, 2, 3];

interface Fault {
  readonly name: string;
  readonly when: 'beforeStart' | 'beforeWrites' | 'afterWrites';
  strike(member: DrillMember, scene: Scene): unknown;
}

type Placed = Fault & { readonly id: number };

function damage(name: string, edit: (member: DrillMember) => void): Fault {
  const strike = async (member: DrillMember, scene: Scene): Promise<void> => {
    await member.kill();
    edit(member);
    await scene.failToStart(member);
  };
  return { name, when: 'afterWrites', strike };
}

const FAULTS: readonly Fault[] = [
  {
    name: 'low-limit',
    when: 'beforeStart',
    strike: ({ config }) => Object.assign(config, { maxClientCnxns: '20' }),
  },
  { name: 'stale', when: 'beforeWrites', strike: (member) => member.kill() },
  { name: 'stopped', when: 'afterWrites', strike: (member) => member.kill() },
  { name: 'new-disk', when: 'afterWrites', strike: (member) => member.kill().then(() => member.wipe()) },
  {
    name: 'cleaned',
    when: 'afterWrites',
    strike: ({ snapshots, txnLogs }) => [snapshots, txnLogs].map(deleteFilesIn),
  },
  damage('torn-log', tearLog),
  damage('old-epoch', ({ snapshots }) => writeFileSync(join(snapshots, 'currentEpoch'), '0')),
];

/** Draws drills with two different faults on two of three members. Member 3 leads at first. */
export function drawPairs(seed: string): FixDrill[] {
  const placed = FAULTS.flatMap((fault) => IDS.map((id) => ({ ...fault, id })));
  const all = placed.flatMap((a) =>
    placed.flatMap((b) => (a.id < b.id && a.name !== b.name ? drillOf([a, b]) : [])),
  );
  const lotOf = ({ name }: FixDrill): Buffer => createHash('sha256').update(`${seed} ${name}`).digest();
  return all.sort((a, b) => lotOf(a).compare(lotOf(b))).slice(0, PAIRS);
}

function drillOf(faults: readonly Placed[]): FixDrill {
  const stage = async (scene: Scene) => {
    const strike = async (when: Fault['when']): Promise<void> => {
      for (const fault of faults) if (fault.when === when) await fault.strike(scene.member(fault.id), scene);
    };
    await strike('beforeStart');
    await startWithFollower(scene);
    await strike('beforeWrites');
    const running = scene.members.filter(({ isRunning }) => isRunning);
    await scene.until('a member leads', async () =>
      (await Promise.all(running.map((each) => each.mode()))).includes('leader'),
    );
    await writeOrders(scene, await scene.leader(), 200);
    await strike('afterWrites');
    return { subjects: [] };
  };
  const name = faults.map((fault) => `${fault.name}-${fault.id}`).join('-and-');
  return { name, drill: { members: IDS.length, stage }, isStaged: true, mayStop: true, seconds: 10 };
}
