import { isRelease } from '../../form.ts';

/**
 * How long a statement may lag behind the truth: the dashboard's poll interval, and 2 s. The short form shares the CPU
 * with other suites, so it allows more, but no lag of a minute.
 */
export const LAG_MS = isRelease ? 8_000 : 30_000;
/** The same for findings and alerts, which wait before they begin and end, and for a session that must time out. */
export const SLOW_LAG_MS = LAG_MS + 27_000;
/** The interval of `mntr`, whose count of followers is all that is known of members that are out of sight. */
export const COUNT_LAG_MS = 24_000;
/** How much earlier than the witness the dashboard may see a change. The witness waits 3 s for an answer. */
export const LEAD_MS = isRelease ? 3_500 : 15_000;
/** How far a printed outage may be from the writer's, which includes the time to connect again. */
export const OUTAGE_ERROR_MS = isRelease ? 3_000 : 15_000;
/** How long each settled state is watched at least: two polls. */
export const HOLD_MS = isRelease ? 13_000 : 0;
/** Longer than the dashboard's timeouts and its session. */
export const LASTING_MS = isRelease ? 40_000 : 0;

/** Chooses the victims, the order of the events and their timing. */
export const SEED = Number(process.env.VIVARIUM_KILL_SEED ?? 1);

/** Whether `VIVARIUM_SET_UP`, a regular expression, chooses the cell or the set-up of this name. */
export const isChosen = (name: string): boolean => new RegExp(process.env.VIVARIUM_SET_UP ?? '').test(name);
