import type { Drill } from './drill.ts';
import { clientDrills } from './incidents/clients.ts';
import { memberDrills } from './incidents/members.ts';
import { healthy, workloads } from './incidents/none.ts';
import { storageDrills } from './incidents/storage.ts';
import { treeDrills } from './incidents/tree.ts';

/** The drills that `check` runs when none is named. */
export const DRILLS: readonly Drill[] = [
  healthy,
  ...clientDrills,
  ...treeDrills,
  ...storageDrills,
  ...memberDrills,
];

export const DRILLS_AND_WORKLOADS: readonly Drill[] = [...DRILLS, ...workloads];

export function drillNamed(name: string): Drill {
  const drill = DRILLS_AND_WORKLOADS.find((each) => each.name === name);
  if (drill === undefined) throw new Error(`no drill is called ${name}; "list" prints their names`);
  return drill;
}
