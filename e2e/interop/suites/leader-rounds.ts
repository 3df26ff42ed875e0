import { type Ensemble, RawSession } from '../../harness/index.ts';
import type { SuiteReport } from '../report.ts';

/**
 * Kills the leader once for each member of the ensemble, so that every member has to join a new leader. After each
 * kill, writes through every member and reads all earlier writes back.
 */
export async function leadInTurn(report: SuiteReport, name: string, ensemble: Ensemble): Promise<void> {
  const written: string[] = [];
  for (const round of ensemble.members.keys()) {
    await report.check(`${name}: all members serve and agree, round ${round + 1}`, async () => {
      for (const { sid, server } of ensemble.members) {
        const session = await RawSession.open(server.port);
        const path = `/round-${round}-${sid}`;
        const reply = await session.create(path, 'x');
        if (reply?.error !== 0) throw new Error(`member ${sid} answered ${reply?.error} to a write`);
        written.push(path);
        await session.sync('/');
        for (const each of written)
          if ((await session.getData(each)) === undefined) throw new Error(`member ${sid} lost ${each}`);
        session.abandon();
      }
      const leader = await ensemble.untilLed();
      await leader.server.kill();
      await ensemble.untilLed();
      leader.server.launch();
      await ensemble.untilServing();
    });
  }
}
