import type { LearnerTraffic } from '@vivarium/engine';

const NONE: Omit<LearnerTraffic, 'sid'> = {
  proposals: 0,
  commits: 0,
  informs: 0,
  acks: 0,
  pings: 0,
  answers: 0,
};

/** Converts total message counts to counts since the last call. */
export class TrafficMeter {
  private last = new Map<number, LearnerTraffic>();

  /** Returns each learner's message counts since the last call. Omits learners that exchanged no messages. */
  since(now: readonly LearnerTraffic[]): LearnerTraffic[] {
    const moved: LearnerTraffic[] = [];
    for (const each of now) {
      const before = this.last.get(each.sid);
      // The counts of a learner that reconnected start at 0 again.
      const base = before === undefined || isBehind(each, before) ? NONE : before;
      const delta = {
        sid: each.sid,
        proposals: each.proposals - base.proposals,
        commits: each.commits - base.commits,
        informs: each.informs - base.informs,
        acks: each.acks - base.acks,
        pings: each.pings - base.pings,
        answers: each.answers - base.answers,
      };
      const { sid: _, ...counts } = delta;
      if (Object.values(counts).some((count) => count > 0)) moved.push(delta);
    }
    this.last = new Map(now.map((each) => [each.sid, each]));
    return moved;
  }
}

function isBehind(now: LearnerTraffic, before: LearnerTraffic): boolean {
  return (
    now.proposals < before.proposals ||
    now.commits < before.commits ||
    now.informs < before.informs ||
    now.acks < before.acks ||
    now.pings < before.pings ||
    now.answers < before.answers
  );
}
