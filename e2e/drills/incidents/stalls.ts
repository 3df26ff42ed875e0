import { rmSync, writeFileSync } from 'node:fs';
import type { DoctorReport } from '../doctor.ts';
import type { Drill } from '../drill.ts';
import type { Scene } from '../scene.ts';
import { startWithShop } from '../shop.ts';
import { slowableDisk } from './faults.ts';

const OF_STALL = ['log-warnings', 'slow-requests', 'outstanding', 'reconnect-loop'];

/** Requires an alarm, unless the whitelist blocks `mntr`, which has the length of the stall. */
function unlessAlarmed({ exitCode, unchecked }: DoctorReport): string[] {
  const isBlocked = unchecked.some(({ reason }) => /only srvr|mntr[\w, ]* blocked/.test(reason));
  return isBlocked || exitCode === 1 || exitCode === 2 ? [] : [`exit code ${exitCode}; expected 1 or 2`];
}

async function pause(scene: Scene, ms: number): Promise<void> {
  const { server } = scene.member(1);
  server.pause();
  await scene.wait(ms);
  server.resume();
}

/** Single stalls that leave the averages low. */
export const stallDrills: readonly Drill[] = [
  {
    name: 'stalled-disk',
    cause: 'One fsync of member 1 took 12 s, and ended 8 s before anybody looks.',
    rule: 'slow-disk',
    says: ['took 12,'],
    consequences: OF_STALL,
    problemsIn: unlessAlarmed,
    async stage(scene) {
      const flag = await slowableDisk(scene.member(1), 12_000);
      await startWithShop(scene);
      writeFileSync(flag, '');
      await scene.wait(6_000);
      rmSync(flag);
      await scene.wait(15_000);
      return { subjects: [scene.member(1).address] };
    },
  },
  {
    name: 'one-pause',
    cause: 'Member 1 stood still for 8 s, once, before anybody looks.',
    rule: 'member-pauses',
    says: ['a pause on'],
    consequences: OF_STALL,
    problemsIn: unlessAlarmed,
    async stage(scene) {
      await startWithShop(scene);
      await pause(scene, 8_000);
      await scene.wait(3_000);
      return { subjects: [scene.member(1).address] };
    },
  },
];
