/** What the observer promises. */
export const OBSERVER_INVARIANTS = {
  O1: 'every recorded election happened, with these epochs and leaders',
  O2: 'every change of epoch is recorded once',
  O3: 'the true outage lies within the stated bounds',
  O4: 'a record does not contradict itself',
  O5: 'a member is called down only on evidence',
  O6: 'the ensemble is called leaderless only on evidence',
  O7: 'with sight, the picture is right in time',
  O8: 'no mode or leader is shown long after it ended',
  O9: 'what is said of a time without sight is true',
  O10: 'the figures in a lane are those that the member measured in that election',
} as const;
export type ObserverInvariant = keyof typeof OBSERVER_INVARIANTS;

export type Report = (invariant: ObserverInvariant, message: string) => void;
