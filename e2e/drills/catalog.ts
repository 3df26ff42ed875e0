import type { Drill } from './drill.ts';
import { clientDrills } from './incidents/clients.ts';
import { joiningDrills } from './incidents/joining.ts';
import { lowRateDrills } from './incidents/low-rate.ts';
import { memberDrills } from './incidents/members.ts';
import { memoryDrills } from './incidents/memory.ts';
import { healthy, workloads } from './incidents/none.ts';
import { onlySrvrDrills } from './incidents/only-srvr.ts';
import { ordinaryClients, ordinaryWorkload } from './incidents/ordinary.ts';
import { quorumDrills } from './incidents/quorum.ts';
import { servingDrills } from './incidents/serving.ts';
import { stallDrills } from './incidents/stalls.ts';
import { startingDrills } from './incidents/starting.ts';
import { stockDrills } from './incidents/stock.ts';
import { storageDrills } from './incidents/storage.ts';
import { treeDrills } from './incidents/tree.ts';
import { unusualDrills } from './incidents/unusual.ts';

/** The drills that `check` runs when none is named. */
export const DRILLS: readonly Drill[] = [
  healthy,
  ...clientDrills,
  ...treeDrills,
  ...storageDrills,
  ...memberDrills,
  ...startingDrills,
  ...servingDrills,
  ...quorumDrills,
  ...joiningDrills,
  ...memoryDrills,
  ...lowRateDrills,
  ...unusualDrills,
  ...stallDrills,
  ...stockDrills,
  ...onlySrvrDrills,
  ordinaryClients,
];

export const DRILLS_AND_WORKLOADS: readonly Drill[] = [...DRILLS, ...workloads, ordinaryWorkload];

export function drillNamed(name: string): Drill {
  const drill = DRILLS_AND_WORKLOADS.find((each) => each.name === name);
  if (drill === undefined) throw new Error(`no drill is called ${name}; "list" prints their names`);
  return drill;
}
