import type { Suite } from '../interop/report.ts';
import { subject } from '../interop/subject.ts';
import { fuzzServer } from './on-server.ts';

const SEED = 1;
const FRAMES = 200_000;

/** Sends mutated frames to a real server process, and checks that it keeps serving a well-behaved client meanwhile. */
export const fuzzSuite: Suite = {
  name: 'fuzz',
  tag: 'release',
  async run(report) {
    const { problems, frames, connections, neighbourAnswers, growthKiB } = await fuzzServer(
      subject,
      SEED,
      FRAMES,
    );
    for (const problem of problems) report.fail(`seed ${SEED}`, problem);
    if (problems.length === 0) report.pass();
    report.note(
      `${frames} frames on ${connections} connections, ${neighbourAnswers} answers to the neighbour, ` +
        `RSS grew by ${growthKiB} KiB`,
    );
  },
};
