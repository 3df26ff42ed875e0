import type { CopyState, ProcessState, UnitStatus } from '@vivarium/contract';
import type { Model, Unit, UnitReplica } from './model.ts';

/** The state of each process by its name; null if the processes are unknown. */
export type ProcessStates = ReadonlyMap<string, ProcessState> | null;

/** Best first. One name can have several roles, such as provider and consumer. */
const LIVELINESS: readonly ProcessState[] = ['live', 'unknown', 'starting', 'disabled', 'gone'];

export function livesOf({ processes }: Pick<Model, 'processes'>): ProcessStates {
  if (processes === null) return null;
  const lives = new Map<string, ProcessState>();
  for (const { name, state } of processes)
    if (LIVELINESS.indexOf(state) <= LIVELINESS.indexOf(lives.get(name) ?? 'gone')) lives.set(name, state);
  return lives;
}

/** Joins a copy's stored state with the life of its process, because the stored state outlives it. */
export function stateOfCopy({ process, state }: UnitReplica, lives: ProcessStates): CopyState {
  if (lives === null) return 'unknown';
  const life = lives.get(process) ?? 'gone';
  if (life === 'live') return state;
  if (life === 'starting') return state === 'down' ? state : 'recovering';
  return life === 'gone' ? 'down' : life;
}

export const isWorking = (state: CopyState): boolean => state === 'leader' || state === 'working';

/** Counts the copies whose stored state is a working one. */
export const workingCopies = ({ copies }: Unit): number =>
  copies.filter(({ state }) => isWorking(state)).length;

export function statusOfUnit(
  { needs, copies, wanted, consumers = 0 }: Unit,
  lives: ProcessStates,
): UnitStatus {
  if (needs === 'nothing') return 'idle';
  if (needs === 'unknown') return 'unknown';
  let [leading, working, unknown, disabled] = [0, 0, 0, 0];
  for (const copy of copies) {
    const state = stateOfCopy(copy, lives);
    if (state === 'leader') leading += 1;
    if (isWorking(state)) working += 1;
    else if (state === 'unknown') unknown += 1;
    else if (state === 'disabled') disabled += 1;
  }
  if (unknown > 0 || lives === null) return 'unknown';
  if (needs === 'provider') return consumers === 0 ? 'idle' : working === 0 ? 'noProvider' : 'ok';
  if (working === 0) return 'noCopy';
  if (needs === 'leader' && leading === 0) return 'noLeader';
  return working < (wanted ?? copies.length - disabled) ? 'degraded' : 'ok';
}
