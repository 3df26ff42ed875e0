import { expect } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { FuzzedMember } from './fuzzed-member.ts';

/** Number of frames to fuzz with. Long stages raise it, and change the seed, through the environment. */
export const STORM_FRAMES = Number(process.env.VIVARIUM_STORM_FRAMES ?? runs(50_000));
export const STORM_SEED = Number(process.env.VIVARIUM_STORM_SEED ?? 20_231);
export const STORM_TIMEOUT_MS = 600_000;
/** Start a new member after this many frames, so that its tree does not grow without bound. */
const FRAMES_PER_MEMBER = 25_000;
/** Maximum memory (heap plus array buffers) that may be in use after the test. */
const MEMORY_LIMIT_BYTES = 256 * 1024 * 1024;

/**
 * Sends random frames to a series of fresh members. Each member must survive, and must free all per-client state once
 * its clients are gone.
 */
export function weather(firstSeed: number): void {
  let frames = 0;
  let closed = 0;
  for (let seed = firstSeed; frames < STORM_FRAMES; seed++) {
    const fuzzed = new FuzzedMember(seed);
    try {
      fuzzed.storm(FRAMES_PER_MEMBER);
      fuzzed.calm();
    } catch (error) {
      throw new Error(`seed ${seed}, about frame ${fuzzed.taken}`, { cause: error });
    }
    // All watches and ephemeral nodes must be gone, because their connections and sessions have ended.
    expect(fuzzed.member.view()).toMatchObject({ ephemeralsCount: 0, connections: 1, watchCount: 0 });
    expect(fuzzed.member.view()).toMatchObject({ globalSessions: 1, outstanding: 0, serving: true });
    frames += fuzzed.taken;
    closed += fuzzed.closed;
  }
  // Some connections must have been closed, but not so many that each one received only a few frames.
  expect(closed).toBeGreaterThan(STORM_FRAMES / 1_000);
  expect(closed).toBeLessThan(STORM_FRAMES / 5);
  const { arrayBuffers, heapUsed } = process.memoryUsage();
  expect(arrayBuffers + heapUsed).toBeLessThan(MEMORY_LIMIT_BYTES);
}
