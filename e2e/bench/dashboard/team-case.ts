import { setTimeout as delay } from 'node:timers/promises';
import { type RunningServer, startServer } from '../../harness/index.ts';
import { residentKiB } from '../process-memory.ts';
import { ManyMembers } from './many-members.ts';
import type { Outcomes } from './outcome.ts';
import { cpuSeconds } from './stage.ts';
import { TeamProcess } from './team-process.ts';

const ENSEMBLES = 50;
const MEMBERS = 5;
const CORE_SHARE_MAX = 1;
/** Delay before measuring, ms. It skips the scan of each ensemble's tree that the server runs after starting. */
const SETTLE_MS = 30_000;
const ENSEMBLE_MIB_MAX = 5;

interface Measured {
  readonly coreShare: number;
  readonly residentMiB: number;
  /** Four-letter commands that each member received per second. */
  readonly words: number;
  readonly packets: number;
}

/** Measures `vivarium serve` with one ensemble and with fifty, while nobody has a page open. */
export async function measureTeam(lastsMs: number, outcomes: Outcomes): Promise<void> {
  const server = await startServer({ kind: 'vivarium', config: { maxClientCnxns: '0' } });
  try {
    const one = await measure(server, 1, Math.min(lastsMs, 30_000));
    const many = await measure(server, ENSEMBLES, lastsMs);
    const name = `${ENSEMBLES} ensembles of ${MEMBERS} members`;
    outcomes.add({
      name: `${name} for ${Math.round(lastsMs / 1_000)} s, the server's process`,
      reach: '< 1 core',
      figure: `${percent(many.coreShare)} of a core, with one ensemble ${percent(one.coreShare)}`,
      isReached: many.coreShare < CORE_SHARE_MAX,
    });
    const each = (many.residentMiB - one.residentMiB) / (ENSEMBLES - 1);
    outcomes.add({
      name: `${name}, memory`,
      reach: `<= ${ENSEMBLE_MIB_MAX} MiB for each more`,
      figure: `${each.toFixed(1)} MiB for each more, ${many.residentMiB.toFixed(0)} MiB in all`,
      isReached: each <= ENSEMBLE_MIB_MAX,
    });
    outcomes.add({
      name: `${name}, load on each member`,
      reach: '',
      figure: `${many.words.toFixed(2)} four-letter commands and ${many.packets.toFixed(2)} requests a second`,
      isReached: null,
    });
  } finally {
    await server.stop();
  }
}

async function measure(server: RunningServer, ensembles: number, lastsMs: number): Promise<Measured> {
  const members = new ManyMembers(server);
  const connectStrings: string[] = [];
  while (connectStrings.length < ensembles) connectStrings.push(await members.add(MEMBERS));
  const team = new TeamProcess(connectStrings);
  try {
    await team.started();
    await delay(SETTLE_MS);
    const [cpu, words, packets, beganMs] = [
      cpuSeconds(team.pid),
      members.asked.words,
      await received(server),
      performance.now(),
    ];
    await delay(lastsMs);
    const seconds = (performance.now() - beganMs) / 1_000;
    const perMember = (count: number): number => count / seconds / (ensembles * MEMBERS);
    return {
      coreShare: (cpuSeconds(team.pid) - cpu) / seconds,
      residentMiB: residentKiB(team.pid) / 1_024,
      words: perMember(members.asked.words - words),
      packets: perMember((await received(server)) - packets),
    };
  } finally {
    await team.stop();
    members.close();
  }
}

async function received(server: RunningServer): Promise<number> {
  return Number(/^Received: (\d+)$/m.exec(await server.status())?.[1]);
}

const percent = (share: number): string => `${(share * 100).toFixed(1)} %`;
