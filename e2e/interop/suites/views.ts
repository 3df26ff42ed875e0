import { type Browser, expect } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { startChromium } from '../../harness/chromium.ts';
import {
  type Ensemble,
  type EnsembleMember,
  installApacheVersion,
  prepareEnsemble,
} from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { PATIENCE_MS, type Truth, Viewer } from './views-checks.ts';
import { SET_UPS, type SetUp, type Stage } from './views-table.ts';

const APACHE = 'apache-3.9.6';
const SIDE_BY_SIDE = 2;

/** Compares what dashboards say that are given all, some or unusual members with what Apache's members do. */
export const viewsSuite: Suite = {
  name: 'views',
  mayRepeat: "waits for a browser and for elections of Apache's members",
  async run(report) {
    await installApacheVersion('3.9.6');
    const browser = await startChromium();
    const waiting = SET_UPS.filter(({ name }) => name === (process.env.VIVARIUM_SET_UP ?? name));
    const lane = async (): Promise<void> => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
        const setUp = next;
        await report.check(`${setUp.name}: passes through all stages`, () =>
          runSetUp(report, browser, setUp),
        );
      }
    };
    await Promise.all(Array.from({ length: SIDE_BY_SIDE }, lane));
    await browser.close();
  },
};

async function runSetUp(report: SuiteReport, browser: Browser, setUp: SetUp): Promise<void> {
  const members = [APACHE, APACHE, APACHE] as const;
  const ensemble = await prepareEnsemble({ members, tickTimeMs: 500, label: 'views', ...setUp.options });
  const viewers: Viewer[] = [];
  const checkAll = async (stage: Stage, truth: Truth, killed: EnsembleMember | null): Promise<void> => {
    const each = (what: string, check: (viewer: Viewer) => Promise<void>) =>
      Promise.all(
        viewers.map((one) => report.check(`${setUp.name}, ${one.name}, ${stage}: ${what}`, () => check(one))),
      );
    await each('verdict and vivarium_quorum', (one) => one.checkVerdict(truth));
    // Before any write of this suite, which would show the new epoch to the followers.
    if (stage !== 'with one member left')
      await each('failover records', (one) => one.checkFailovers(truth, killed));
    await each('members and "safe to stop"', (one) => one.checkMembers(truth, stage));
    await each('editing on the page', (one) => one.checkEditing(truth));
  };
  try {
    for (const { server } of ensemble.members) server.launch();
    const first = await truthOf(ensemble, setUp);
    const leader = first.leader as EnsembleMember;
    const roles = {
      leader,
      followers: ensemble.voters.filter((each) => each !== leader),
      all: ensemble.members,
    };
    const client = new ZooKeeper(ensemble.address, { requestDeadlineMs: PATIENCE_MS });
    await client.connect();
    for (const at of setUp.views.keys()) await client.create(`/view-${at}`, 'first');
    await client.close();
    for (const [at, view] of setUp.views.entries())
      viewers.push(await Viewer.open(browser, view, roles, `/view-${at}`));
    await checkAll('at rest', first, null);
    await leader.server.kill();
    await checkAll('with the leader killed', await truthOf(ensemble, setUp), leader);
    if (setUp.servesAlone === undefined) return;
    await ensemble.end();
    ensemble.member(setUp.servesAlone).server.launch();
    await checkAll('with one member left', await truthOf(ensemble, setUp), null);
  } finally {
    await Promise.all(viewers.map((one) => one.close()));
    await ensemble.end();
  }
}

/** Waits until the running members have settled as the quorum rule predicts, and returns their state by `srvr`. */
async function truthOf(
  ensemble: Ensemble,
  { isQuorum = (sids) => sids.length >= 2, options }: SetUp,
): Promise<Truth> {
  const running = ensemble.members.filter(({ server }) => server.pid !== undefined);
  const voters = running.filter(({ isObserver }) => !isObserver);
  const hasQuorum = isQuorum(voters.map(({ sid }) => sid));
  const isLeaderSeen = options?.config?.leaderServes !== 'no';
  let leader: EnsembleMember | null = null;
  await expect(async () => {
    const modes = await ensemble.modes();
    const rest = running.filter(({ sid }) => modes.get(sid) !== 'follower' && modes.get(sid) !== 'observer');
    const settled = hasQuorum ? [isLeaderSeen ? 'leader' : 'none'] : running.map(() => 'none');
    expect(rest.map(({ sid }) => modes.get(sid) ?? 'none')).toEqual(settled);
    leader = hasQuorum ? (rest[0] ?? null) : null;
  }).toPass({ timeout: PATIENCE_MS, intervals: [200] });
  return { ensemble, running, leader, isLeaderSeen, isQuorum };
}
