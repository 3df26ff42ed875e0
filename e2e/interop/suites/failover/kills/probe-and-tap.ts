import { setTimeout as delay } from 'node:timers/promises';
import { type Ensemble, freshDirectory } from '../../../../harness/index.ts';
import { isRelease } from '../../../form.ts';
import { statusModes } from '../../status-modes.ts';
import { Onlooker } from './onlooker.ts';
import { compareReplica, makeTree } from './replica.ts';
import type { Kill, Moment, OpenWatcher } from './watcher.ts';

/** Watches with the election probe, which reads the members' votes, and the observer tap, which replicates their tree. */
export const probeAndTap: OpenWatcher = async ({ ensemble }) => {
  const dataDir = freshDirectory('onlooker');
  // Probe and tap must time Apache's elections alone. Ours can fit between two probes, and need the dashboard's fast poll.
  const pace = ensemble.member(1).kind === 'apache' ? {} : { busyPollMs: 50 };
  let onlooker = await Onlooker.open(ensemble.address, dataDir, pace);
  let epochAtRest = 0;
  const expectCopies = async (most: number): Promise<void> => {
    const { replica } = await onlooker.watch.status.connection();
    if (replica === null || replica.copies > most) throw new Error(`${replica?.copies} whole copies`);
  };
  return {
    name: 'probe and tap',
    async checkObserved(moment) {
      const { check, kill } = moment;
      await check('both work with nothing configured', () => onlooker.untilSeen());
      await check('modes are those of zkServer.sh status', () => sameModes(ensemble, onlooker));
      if (kill !== null)
        return check('the record has the votes', () => checkRecord(onlooker, moment, kill, epochAtRest));
      await check('the probe changes no vote', () => votesStay(ensemble, onlooker));
      epochAtRest = onlooker.view.epoch ?? 0;
    },
    async checkWriting({ check, kill }) {
      await check('the replica is the tree', async () => {
        await makeTree(ensemble.address, kill === null ? '/before' : '/after', 200);
        await compareReplica(ensemble, onlooker);
      });
      if (kill === null) return;
      await check('one whole copy at most', () => expectCopies(1));
      await check('it resumes from its own history, without a copy', async () => {
        await onlooker.close();
        onlooker = await Onlooker.open(ensemble.address, dataDir);
        await onlooker.untilSeen();
        await expectCopies(0);
        await compareReplica(ensemble, onlooker);
      });
    },
    close: () => onlooker.close(),
  };
};

/** Waits until `onlooker` reports the mode of each running member, and a failure for each stopped member. */
async function sameModes(ensemble: Ensemble, onlooker: Onlooker): Promise<void> {
  const theirs = await statusModes(ensemble);
  await onlooker.until('the same modes', () =>
    [...theirs].every(([sid, mode]) => {
      const member = onlooker.member(sid);
      return mode === undefined ? member?.failure !== null : member?.mode === mode;
    }),
  );
}

/**
 * Polls the members' votes at a high rate for two seconds. Checks that the polling starts no election and changes
 * neither the leader nor the epoch.
 */
async function votesStay(ensemble: Ensemble, onlooker: Onlooker): Promise<void> {
  const before = await onlooker.looks();
  const { verdict, epoch } = onlooker.view;
  for (let turn = 0; turn < 20; turn += 1) {
    onlooker.watch.transactions.pollFaster();
    await delay(100);
  }
  const after = await onlooker.looks();
  const leader = await ensemble.untilLed();
  const isSame = JSON.stringify(before) === JSON.stringify(after) && onlooker.view.epoch === epoch;
  if (!isSame || verdict.kind !== 'led' || verdict.leader !== leader.sid)
    throw new Error(`${JSON.stringify({ before, after, verdict, epoch })}, ${leader.sid} leads`);
}

async function checkRecord(
  onlooker: Onlooker,
  { leader: next, note }: Moment,
  { killed: leader }: Kill,
  epoch: number,
): Promise<void> {
  const ended = () => onlooker.view.failovers.find(({ fromLeader }) => fromLeader === leader.sid);
  await onlooker.until('the end of the failover', () => ended()?.state === 'ended');
  const record = ended();
  if (record === undefined || record.toLeader !== next?.sid || record.toEpoch !== epoch + 1)
    throw new Error(`${next?.sid} leads; recorded ${JSON.stringify(record, null, 1)}`);
  // On a busy machine, our members can finish an election while this process does not run.
  const mayBeMissed = leader.kind !== 'apache' && !isRelease;
  if (mayBeMissed && record.isUnobserved === true && record.gapBoundsMs !== undefined) {
    note(`leader ${leader.sid} killed: the election was over before it was observed`);
    return;
  }
  const kinds = new Set(record.marks.map(({ kind, dataSource }) => `${kind} ${dataSource ?? ''}`.trim()));
  const wanted = ['voteSeen election-probe', 'elected election-probe', 'gapClosed'];
  // Require that the election probe saw the state LOOKING only for Apache's members. Our members may finish an election
  // between two polls of the probe.
  if (leader.kind === 'apache') wanted.push('looking election-probe');
  const missing = wanted.filter((kind) => !kinds.has(kind));
  // A regular poll may time the outage only if it happened to come before the probe saw the new epoch.
  const closedAt = record.marks.find(({ kind }) => kind === 'gapClosed')?.n ?? 0;
  const wasProbeFirst = record.marks.some(
    (mark) => mark.kind === 'voteSeen' && mark.vote.peerEpoch > epoch && mark.n < closedAt,
  );
  const timers = wasProbeFirst ? ['tap', 'probe'] : ['tap', 'probe', 'poll'];
  const isMeasured = leader.kind !== 'apache' || timers.includes(record.gapBy ?? '');
  if (missing.length > 0 || !isMeasured || record.gapMs === null)
    throw new Error(
      `missing ${missing.join(', ')}; gap ${record.gapMs} by ${record.gapBy}; ${[...kinds].join(', ')}`,
    );
  const electionMs = Math.round((record.establishedTMs ?? 0) - (record.lookingTMs ?? 0));
  note(
    `leader ${leader.sid} killed: election ${electionMs} ms, no leader with a quorum for ` +
      `${Math.round(record.gapMs)} ms (by ${record.gapBy}), ${record.markCount} marks`,
  );
}
