import { createLocalizer } from '@vivarium/base';
import type { CopyState } from '@vivarium/contract';
import type { Unit, UnitReplica } from '../../model/model.ts';
import { objectOf } from '../../model/reading.ts';
import { en } from './en.ts';
import { hasBuckets, textsOf, type ZnRecord } from './records.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });

export interface HelixParticipant {
  readonly isLive: boolean;
  /** Its InstanceConfig; null if that is unknown. */
  readonly config: ZnRecord | null;
}

export interface Resource {
  readonly name: string;
  readonly path: string;
  readonly ideal: ZnRecord;
  readonly stateModel: ZnRecord | null;
  /** Returns the state of a partition on each participant that has one; null if they are unknown. */
  readonly statesOf: (partition: string) => ReadonlyMap<string, string> | null;
}

type Participants = ReadonlyMap<string, HelixParticipant>;

export const isEnabled = ({ config }: HelixParticipant): boolean => config?.simple.HELIX_ENABLED !== 'false';

/** An instance's config lists its disabled partitions by resource, separated by commas (InstanceConfig.java). */
function isSwitchedOff(
  participant: HelixParticipant | undefined,
  resource: string,
  partition: string,
): boolean {
  if (participant === undefined) return false;
  const listed = objectOf(participant.config?.maps.HELIX_DISABLED_PARTITION)[resource];
  return !isEnabled(participant) || (typeof listed === 'string' && listed.split(',').includes(partition));
}

/** Returns the units of a resource, which are its partitions. */
export function partitionsOf(resource: Resource, participants: Participants): Unit[] {
  const { name, path, ideal, stateModel } = resource;
  const unit = { name, path, copies: [] };
  if (ideal.simple.HELIX_ENABLED === 'false')
    return [{ ...unit, needs: 'nothing', note: localize((t) => t.disabled) }];
  const [top] = textsOf(stateModel?.lists.STATE_PRIORITY_LIST);
  if (stateModel === null || top === undefined || hasBuckets(ideal)) return [{ ...unit, needs: 'unknown' }];
  const partitions = [...new Set([...Object.keys(ideal.lists), ...Object.keys(ideal.maps)])];
  if (partitions.length === 0) return [{ ...unit, needs: 'nothing' }];
  const leads = objectOf(stateModel.maps[`${top}.meta`]).count === '1' ? top : null;
  const initial = stateModel.simple.INITIAL_STATE;
  const stateOf = (state: string | undefined): CopyState => {
    if (state === 'ERROR') return 'down';
    if (state === undefined || state === initial || state === 'BOOTSTRAP') return 'recovering';
    return state === leads ? 'leader' : 'working';
  };
  const serving = [...participants.values()].filter(isEnabled);
  return partitions.map((part): Unit => {
    const states = resource.statesOf(part);
    if (states === null) return { ...unit, part, needs: 'unknown' };
    const isOff = (process: string) => isSwitchedOff(participants.get(process), name, part);
    const assigned = assignedTo(ideal, part);
    const holders = [...states].filter(([, state]) => state !== 'DROPPED').map(([process]) => process);
    const copies = [...new Set([...(assigned ?? []), ...holders])].map((process): UnitReplica => {
      const state = isOff(process) ? 'disabled' : stateOf(states.get(process));
      // An unreadable config may have switched the replica off.
      const isUnknown = state === 'recovering' && participants.get(process)?.config === null;
      return { process, state: isUnknown ? 'unknown' : state };
    });
    const replicas = /^\d+$/.test(String(ideal.simple.REPLICAS)) ? Number(ideal.simple.REPLICAS) : 1;
    const most = Math.min(replicas, serving.length);
    const wanted = assigned === null ? most : assigned.filter((process) => !isOff(process)).length;
    const isLive = (process: string) => participants.get(process)?.isLive === true;
    // No copy has reported yet, so it is being created. That can take long, as when Pinot downloads a segment.
    const isNew = holders.length === 0 && (assigned?.some(isLive) ?? serving.some((each) => each.isLive));
    const isUnused = assigned === null ? replicas === 0 : assigned.length === 0;
    const cells = { states: [...states].map(([process, state]) => `${process} ${state}`).join(', ') };
    if (isNew && !isUnused)
      return { ...unit, part, copies, cells, needs: 'nothing', note: localize((t) => t.starting) };
    return {
      ...unit,
      part,
      copies,
      cells,
      wanted,
      needs: isUnused ? 'nothing' : leads === null ? 'copy' : 'leader',
    };
  });
}

/** Returns the participants that should hold a partition; null if the controller chooses them (IdealState.java). */
function assignedTo({ simple, maps, lists }: ZnRecord, partition: string): string[] | null {
  const mode = simple.REBALANCE_MODE ?? simple.IDEAL_STATE_MODE ?? 'SEMI_AUTO';
  if (mode === 'CUSTOMIZED')
    return Object.entries(objectOf(maps[partition]))
      .filter(([, state]) => state !== 'OFFLINE' && state !== 'DROPPED')
      .map(([process]) => process);
  const listed = textsOf(lists[partition]);
  return (mode === 'SEMI_AUTO' || mode === 'AUTO') && !listed.includes('ANY_LIVEINSTANCE') ? listed : null;
}
