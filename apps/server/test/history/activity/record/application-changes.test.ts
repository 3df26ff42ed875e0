import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { plain } from '@vivarium/base';
import type { FailoverSummary } from '@vivarium/contract';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ApplicationChange } from '../../../../src/features/applications/tracker/changes.ts';
import type { ApplicationState } from '../../../../src/features/applications/tracker/state.ts';
import {
  applicationEntries,
  type ChangesRequest,
} from '../../../../src/history/activity/format/events/application-entries.ts';
import { ChangeRecorder } from '../../../../src/history/activity/record/record-changes.ts';
import { EventLog } from '../../../../src/history/activity/store/event-log.ts';

const SOLR = 'solr:/solr';
const NO_MASKS = { hadMask: () => false, masksBelow: () => false };

/** Records the changes of a Solr whose sessions have a timeout of 10 s. Session 1 expired, and 7 was closed. */
async function recording() {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-changes-'));
  let log = await EventLog.open(dir, () => 0);
  onTestFinished(async () => {
    await log.close();
    await rm(dir, { recursive: true });
  });
  const elections: FailoverSummary[] = [];
  const state = {
    id: SOLR,
    application: {},
    model: { processes: [{ role: 'node', path: '/solr/live_nodes/a', sessions: [9n] }] },
  };
  const recorder = new ChangeRecorder({
    log,
    applications: { states: [state as unknown as ApplicationState] },
    sessionEnds: {
      timeoutOf: () => 10_000,
      endOf: (session) => (session === 1n ? 'expired' : session === 7n ? 'closed' : null),
    },
    past: () => ({ fromMs: 0, spells: [], elections }),
    hasWatches: () => true,
  });
  const list = (asked: Partial<ChangesRequest> = {}) =>
    applicationEntries(log.events, {
      filters: {},
      masks: NO_MASKS,
      aliasOf: (id) => `s-${id}`,
      addressOf: () => null,
      ...asked,
    }).flatMap(({ told }) => (told.kind === 'application' ? told : []));
  return {
    recorder,
    list,
    lines: (asked?: Partial<ChangesRequest>) => list(asked).map(({ text }) => text.en),
    until: (second: number) => recorder.step(1_000 * second),
    elect(second: number, forMs = 500) {
      const times = { startedAtMs: 1_000 * second, endedAtMs: 1_000 * second + forMs, gapSinceMs: null };
      elections.push({
        id: 1,
        cause: { kind: 'leaderLost' },
        state: 'ended',
        toEpoch: 2,
        ...times,
      } as FailoverSummary);
    },
    async restart() {
      await log.close();
      log = await EventLog.open(dir, () => 0);
    },
  };
}

function change(
  second: number,
  kind: ApplicationChange['kind'],
  session: number,
  more = {},
): ApplicationChange {
  const about = {
    application: SOLR,
    name: plain('Solr'),
    root: '/solr',
    path: `/solr/live_nodes/${session}`,
  };
  const texts = { text: plain(`node ${session} ${kind}`), maskedText: plain(`node ${kind}`) };
  return { ...about, ...texts, kind, atMs: 1_000 * second, session: BigInt(session), ...more };
}

describe('the changes of an application', () => {
  it('say how a session ended only if a source shows it, and what ZooKeeper did, also after a restart', async () => {
    const { recorder, until, elect, list, restart } = await recording();
    recorder.add([change(100, 'left', 2), change(210, 'left', 1)]);
    until(103);
    // The election is recorded only after the change was noticed.
    elect(200);
    until(213);
    await restart();
    expect(
      list().map(({ text, how, zookeeper }) => [text.en, how, zookeeper.state, zookeeper.failover]),
    ).toEqual([
      ['node 2 left', null, 'led', null],
      ['node 1 left; its session expired', 'expired', 'election', 1],
    ]);
  });

  it('fold if they come in a burst, without losing their number', async () => {
    const { recorder, lines } = await recording();
    recorder.add(Array.from({ length: 300 }, (_, index) => change(100, 'left', 10 + index)));
    recorder.add([change(110, 'left', 2), change(110, 'joined', 3), change(500, 'left', 4)]);
    recorder.flush();
    expect(lines()).toEqual(['node 10 left (and 300 similar)', 'node 3 joined', 'node 4 left']);
  });

  it('lose a name that came from a value once a mask covers it', async () => {
    const { recorder, lines } = await recording();
    recorder.add([change(100, 'left', 2), change(101, 'leader', 3, { path: '/solr/overseer_elect/leader' })]);
    recorder.flush();
    expect(lines()).toEqual(['node 2 left', 'node 3 leader']);
    expect(lines({ masks: { hadMask: () => true, masksBelow: () => true } })).toEqual([
      'node 2 left',
      'node leader',
    ]);
  });

  it('are filtered by application, session and path', async () => {
    const { recorder, lines } = await recording();
    recorder.add([change(100, 'left', 2), change(101, 'left', 3, { application: 'solr:/b', root: '/b' })]);
    recorder.flush();
    expect(lines({ application: SOLR })).toEqual(['node 2 left']);
    expect(lines({ filters: { session: 's-3' } })).toEqual(['node 3 left']);
    expect(lines({ filters: { path: '/b' } })).toEqual(['node 3 left']);
  });
});
