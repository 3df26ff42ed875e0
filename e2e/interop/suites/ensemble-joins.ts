import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import {
  type Conversation,
  type Ensemble,
  type EnsembleMember,
  fourLetterWord,
  RawSession,
} from '../../harness/index.ts';
import type { SuiteReport } from '../report.ts';
import { tell } from './ensemble-trees.ts';

type Strategy = 'DIFF' | 'SNAP' | 'TRUNC';

const LOGGED_WITHIN_MS = 60_000;
const LOOK_PAUSE_MS = 20;

/** Log lines in which an Apache learner names the way it synchronizes with its leader. */
const learnerSays: Readonly<Record<Strategy, RegExp>> = {
  DIFF: /Getting a diff from the leader/,
  SNAP: /Getting a snapshot from leader/,
  TRUNC: /Truncating log to get in sync with the leader/,
};

/**
 * Checks that an Apache leader's log shows this sync strategy for the learner `sid`. The leader logs nothing for TRUNC,
 * so for TRUNC this only checks that no snapshot was sent.
 */
function leaderSays(strategy: Strategy, sid: number, said: string): boolean {
  if (strategy === 'DIFF') return new RegExp(`Sending DIFF zxid=.* for peer sid: ${sid}\\b`).test(said);
  return /Sending snapshot last zxid of peer/.test(said) === (strategy === 'SNAP');
}

/**
 * Tests each way of synchronizing with the leader. For each server implementation, restarts a follower and an observer
 * twice: first slightly behind (DIFF), then far behind with an empty disk (SNAP). Finally restarts a leader that has
 * transactions which no other member received (TRUNC).
 */
export async function rejoin(
  report: SuiteReport,
  name: string,
  ensemble: Ensemble,
  client: Conversation,
): Promise<void> {
  const leader = await ensemble.untilLed();
  const kinds = new Set<string>();
  for (const member of ensemble.members) {
    const who = member.isObserver ? `observing ${member.kind}` : member.kind;
    if (member === leader || kinds.has(who)) continue;
    kinds.add(who);
    const label = `${name}: member ${member.sid} (${who}) joins`;
    await report.check(`${label} by DIFF`, () => beBehind(ensemble, member, client, 'DIFF'));
    await report.check(`${label} by SNAP`, () => beBehind(ensemble, member, client, 'SNAP'));
  }
  await report.check(`${name}: member ${leader.sid} (${leader.kind}) is ahead and is truncated`, () =>
    beAhead(ensemble, leader, client),
  );
}

let serial = 0;

async function beBehind(
  ensemble: Ensemble,
  member: EnsembleMember,
  client: Conversation,
  strategy: 'DIFF' | 'SNAP',
): Promise<void> {
  serial += 1;
  const others = ensemble.members.filter((other) => other !== member);
  const addresses = others.map((other) => other.server.address).join(',');
  await member.server.kill();
  if (strategy === 'SNAP') member.wipe();
  await tell(client, `bulk /away-${serial} ${strategy === 'SNAP' ? 250 : 30} ${addresses}`);
  await comeBack(ensemble, member, strategy);
}

async function comeBack(ensemble: Ensemble, member: EnsembleMember, strategy: Strategy): Promise<void> {
  const leader = await ensemble.untilLed();
  const learnerSaid = member.server.logs().length;
  const leaderSaid = leader.server.logs().length;
  const counted = await syncCounts(leader);
  member.server.launch();
  await member.untilServing();
  // If a session has expired while the member started, that write makes a snapshot right too.
  const maySnap = strategy === 'TRUNC' && (await hasWrittenInEpoch(leader));
  const right: readonly Strategy[] = maySnap ? [strategy, 'SNAP'] : [strategy];
  const evidence: string[] = [];
  if (member.kind === 'apache') {
    const said = member.server.logs().slice(learnerSaid);
    if (!right.some((each) => learnerSays[each].test(said)))
      evidence.push(`the learner says: ${grep(said, learnerSays)}`);
  }
  if (leader.kind === 'apache') {
    const said = leader.server.logs().slice(leaderSaid);
    if (!right.some((each) => leaderSays(each, member.sid, said)))
      evidence.push(`the leader says: ${syncLines(said)}`);
  } else if (strategy !== 'TRUNC') {
    const now = await syncCounts(leader);
    const grown = now[strategy] - counted[strategy];
    if (grown !== 1)
      evidence.push(`the leader has counted ${JSON.stringify(counted)}, ${JSON.stringify(now)}`);
  }
  if (evidence.length > 0) throw new Error(`member ${member.sid} did not join by ${strategy}: ${evidence}`);
}

/**
 * Makes the leader log transactions that no other member receives: pauses both followers, sends writes, and kills all
 * three members before the leader steps down. The followers restart first. When the old leader rejoins, it must discard
 * these transactions.
 */
async function beAhead(ensemble: Ensemble, leader: EnsembleMember, client: Conversation): Promise<void> {
  serial += 1;
  const root = `/ahead-${serial}`;
  const session = await RawSession.open(leader.server.port);
  const followers = ensemble.voters.filter((member) => member !== leader);
  // Pause the followers: their connections stay open, so the leader does not notice at once that it has no quorum.
  for (const member of followers) member.server.pause();
  const replies = Array.from({ length: 20 }, (_, index) =>
    session.create(`${root}-${index}`, 'unacknowledged'),
  );
  await untilLogged(leader, `${root}-${replies.length - 1}`);
  await leader.server.kill();
  await Promise.all(followers.map((member) => member.server.kill()));
  const acknowledged = (await Promise.all(replies)).filter((reply) => reply?.error === 0).length;
  if (acknowledged > 0) throw new Error(`${acknowledged} writes were acknowledged without a quorum`);
  for (const member of followers) member.server.launch();
  for (const member of followers) await member.untilServing();
  // Do not write yet: after a write in the new epoch, Apache's leader would send a snapshot instead of TRUNC.
  await comeBack(ensemble, leader, 'TRUNC');
  await tell(client, `bulk ${root} 30 ${ensemble.address}`);
  await ensemble.untilServing();
  const reading = await RawSession.open(leader.server.port);
  await reading.sync('/');
  for (const index of replies.keys()) {
    const found = await reading.getData(`${root}-${index}`);
    if (found !== undefined) throw new Error(`${root}-${index} was never acknowledged and came back`);
  }
  reading.abandon();
}

/** Resolves when the member's newest transaction log contains `text`; rejects after `LOGGED_WITHIN_MS`. */
async function untilLogged(member: EnsembleMember, text: string): Promise<void> {
  const folder = join(member.server.dataDir, 'version-2');
  const deadline = performance.now() + LOGGED_WITHIN_MS;
  for (;;) {
    const logs = readdirSync(folder).filter((name) => name.startsWith('log.'));
    const newest = logs.sort((a, b) => zxidOf(a) - zxidOf(b)).at(-1);
    if (newest !== undefined && readFileSync(join(folder, newest)).includes(text)) return;
    if (performance.now() > deadline) throw new Error(`member ${member.sid} never logged ${text}`);
    await delay(LOOK_PAUSE_MS);
  }
}

async function hasWrittenInEpoch(leader: EnsembleMember): Promise<boolean> {
  const zxid = /^Zxid: (\w+)/m.exec(await fourLetterWord(leader.server.port, 'srvr'))?.[1];
  return Number(zxid) % 2 ** 32 > 0;
}

function zxidOf(log: string): number {
  return Number.parseInt(log.slice('log.'.length), 16);
}

/** Returns how many learners a leader has synchronized by DIFF and by SNAP, from its `mntr`. */
async function syncCounts(leader: EnsembleMember): Promise<{ DIFF: number; SNAP: number }> {
  const answer = await fourLetterWord(leader.server.port, 'mntr');
  const count = (name: string): number =>
    Number(new RegExp(`^zk_${name}\\t(\\d+)`, 'm').exec(answer)?.[1] ?? 0);
  return { DIFF: count('diff_count'), SNAP: count('snap_count') };
}

function grep(said: string, patterns: Readonly<Record<string, RegExp>>): string {
  return said
    .split('\n')
    .filter((line) => Object.values(patterns).some((pattern) => pattern.test(line)))
    .join(' / ');
}

function syncLines(said: string): string {
  return said
    .split('\n')
    .filter((line) =>
      /Sending (DIFF|TRUNC|snapshot)|Synchronizing with Learner|Using committedLog/.test(line),
    )
    .join(' / ');
}
