import { setTimeout as delay } from 'node:timers/promises';
import { isAnswering } from '@vivarium/timeline';
import type { Status } from '../../source/source.ts';

/** Longer than a connection attempt and a four-letter command that both time out. */
const PATIENCE_MS = 12_000;
const CHECK_MS = 20;

/**
 * Waits until the member list has been looked for, and each member has answered or failed. Right after connecting, the
 * given addresses would pass for the whole ensemble. Returns false if a session that could read the list is still pending.
 */
export async function untilDiscovered({ viewModel, membership, hasMemberEvents }: Status): Promise<boolean> {
  const untilMs = performance.now() + PATIENCE_MS;
  const waitFor = async (isDone: () => boolean): Promise<boolean> => {
    while (!isDone() && performance.now() < untilMs) await delay(CHECK_MS, undefined, { ref: false });
    return isDone();
  };
  const members = () => viewModel.current.members;
  const isListed = (): boolean => hasMemberEvents || members().some(({ server }) => server !== undefined);
  const arePolled = (): boolean =>
    members().length > 0 && members().every(({ condition }) => condition.reason !== 'notAsked');
  const mayServe = (): boolean => members().some((each) => isAnswering(each) && each.mode !== 'looking');
  const isSessionDecided = (): boolean => {
    const { state, problem } = viewModel.view().client;
    return state === 'connected' || problem?.step === 'login';
  };
  await waitFor(() => isListed() || isSessionDecided() || (arePolled() && !mayServe()));
  const wasSessionDecided = isSessionDecided();
  if (!isListed()) await membership.refresh();
  await membership.settled();
  await waitFor(arePolled);
  return isListed() || wasSessionDecided;
}
