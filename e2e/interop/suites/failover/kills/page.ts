import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { FailoverSummary } from '@vivarium/contract';
import { modeWordOf } from '../../../../browser/member-actions.ts';
import { DashboardClient } from '../../../../harness/dashboard-client.ts';
import type { Ensemble, EnsembleMember } from '../../../../harness/index.ts';
import { expect, newPage, PATIENCE_MS } from '../../../../harness/page.ts';
import { Vivarium } from '../../../../harness/vivarium-up.ts';
import type { Truth } from './truth.ts';
import type { Moment, OpenWatcher, Stage, Watcher } from './watcher.ts';

const EDITOR = '.cm-content[aria-label="Znode data, editable"]';

/** The roles at the start. */
interface Roles {
  readonly leader: EnsembleMember;
  readonly followers: readonly EnsembleMember[];
  readonly all: readonly EnsembleMember[];
}

/** The part of an ensemble that one dashboard is given. */
interface View {
  readonly name: string;
  /** The members whose addresses are in the connect string. */
  readonly given: (roles: Roles) => readonly EnsembleMember[];
  /** The stages in which the given members do not show whether a stop is safe, so that the page must say so. */
  readonly withoutAdvice?: readonly Stage[];
}

interface Parts {
  readonly view: View;
  /** The members that the dashboard polls one by one. */
  readonly observed: readonly EnsembleMember[];
  /** The znode that this viewer edits. */
  readonly path: string;
  readonly vivarium: Vivarium;
  readonly api: DashboardClient;
  readonly page: Page;
}

/** Watches through the page of a dashboard that is given some of the members. */
export function pageOf(view: View): OpenWatcher {
  return async ({ ensemble, leader }, browser) => {
    const followers = ensemble.voters.filter((each) => each !== leader);
    const observed = view.given({ leader: leader!, followers, all: ensemble.members });
    const path = `/${view.name.replaceAll(' ', '-')}`;
    await withClient(ensemble, (client) => client.create(path, 'first'));
    const vivarium = await Vivarium.start(
      '--connect',
      observed.map(({ server }) => server.address).join(','),
    );
    const page = await newPage(browser);
    await vivarium.open(page, '/c/local/ensemble');
    return new Viewer({ view, observed, path, vivarium, api: DashboardClient.beside(vivarium), page });
  };
}

class Viewer implements Watcher {
  readonly name: string;
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.name = `page of ${parts.view.name}`;
    this.#parts = parts;
  }

  async checkObserved(moment: Moment): Promise<void> {
    const { check, stage, kill } = moment;
    await check('verdict and vivarium_quorum', () => this.#checkVerdict(moment));
    if (stage !== 'with one member left')
      await check('failover records', () => this.#checkFailovers(moment, kill?.killed ?? null));
    await check('modes and "safe to stop"', () => this.#checkMembers(moment, stage));
  }

  checkWriting(moment: Moment): Promise<void> {
    return moment.check('editing on the page', () => this.#checkEditing(moment));
  }

  async close(): Promise<void> {
    const { page, vivarium } = this.#parts;
    await page.context().close();
    await vivarium.discard();
  }

  async #checkVerdict({ ensemble, leader, isLeaderSeen }: Truth): Promise<void> {
    const { api, observed } = this.#parts;
    const isSeen = leader !== null && isLeaderSeen && observed.includes(leader);
    const kind = leader === null ? 'noQuorum' : isSeen ? 'led' : 'leaderUnseen';
    const { standing } = await api.until(
      `the verdict ${kind} on ${ensemble.voters.length} voters`,
      ({ standing: { verdict }, members, client }) =>
        verdict.kind === kind &&
        verdict.voters === ensemble.voters.length &&
        (verdict.kind !== 'led' || verdict.leaderName === leader?.server.address) &&
        members.some(({ server }) => server !== undefined) &&
        (client.state === 'connected') === (leader !== null),
      PATIENCE_MS,
    );
    expect(standing.reasons).toEqual([]);
    expect(await api.text('/metrics')).toContain(`\nvivarium_quorum ${leader === null ? 0 : 1}\n`);
  }

  /** Expects no record at rest, and one for the killed leader, in which each fact is true or unknown. */
  async #checkFailovers(
    { ensemble, leader, isLeaderSeen }: Truth,
    killed: EnsembleMember | null,
  ): Promise<void> {
    const { api, observed } = this.#parts;
    // A follower can show the new epoch before the new leader has answered a poll.
    const awaitsLeader = leader !== null && isLeaderSeen && observed.includes(leader);
    const isComplete = ({ state, toEpoch, toLeader }: FailoverSummary): boolean =>
      state === 'ended' && toEpoch !== null && (toLeader !== null || !awaitsLeader);
    const { failovers, members, standing } = await api.until(
      'the epoch and the record of the failover',
      ({ failovers: [first], standing: { epoch } }) =>
        killed === null ? epoch !== null : first !== undefined && (leader === null || isComplete(first)),
      PATIENCE_MS,
    );
    const epoch = leader === null ? null : await withClient(ensemble, epochOf);
    if (epoch !== null) expect(standing.epoch).toBe(epoch);
    const idOf = (member: EnsembleMember | null): number | null | undefined =>
      member !== null && isLeaderSeen && observed.includes(member)
        ? members.find(({ address }) => address === member.server.address)?.id
        : null;
    const record = { fromLeader: idOf(killed), toLeader: idOf(leader), toEpoch: epoch };
    expect(failovers).toMatchObject(killed === null ? [] : [record]);
  }

  async #checkMembers({ ensemble, running, leader, isQuorum }: Truth, stage: Stage): Promise<void> {
    const { view, observed, vivarium, page } = this.#parts;
    await page.goto(await vivarium.pageUrl('/c/local/ensemble'));
    const unobserved = ensemble.members.length - observed.length;
    for (const member of observed) {
      const card = page.getByTestId(`member-card-${member.server.address}`);
      if (!running.includes(member)) {
        await expect(card.getByTestId('mode')).toHaveText('Down');
        continue;
      }
      const mode = await member.mode(PATIENCE_MS);
      if (mode !== undefined) await expect(card.getByTestId('mode')).toHaveText(modeWordOf(`Mode: ${mode}`));
      const rest = running.filter((each) => each !== member && !each.isObserver).map(({ sid }) => sid);
      const kept = member === leader ? 'newElection' : 'safe';
      const outcome = leader === null ? 'noQuorum' : isQuorum(rest) ? kept : 'quorumLost';
      const shown = view.withoutAdvice?.includes(stage) === true ? 'unknown' : outcome;
      await expect(card.getByTestId('stop')).toHaveAttribute('data-outcome', shown);
    }
    await expect(page.getByTestId('mode').filter({ hasText: 'status unknown' })).toHaveCount(unobserved);
    await expect(page.getByTestId(/^(unobserved|client-ports)$/)).toHaveCount(Math.min(1, unobserved));
  }

  async #checkEditing({ ensemble, leader }: Truth): Promise<void> {
    const { path, vivarium, page } = this.#parts;
    await page.goto(await vivarium.pageUrl(`/c/local/tree?path=${encodeURIComponent(path)}`));
    if (leader === null) {
      await expect(page.getByTestId('verdict')).toContainText('Clients cannot read or write.');
      await expect(page.locator(EDITOR)).toHaveCount(0);
      return;
    }
    const text = `written under leader ${leader.sid} at ${Date.now()}`;
    const { stat } = await withClient(ensemble, (client) => client.getData(path));
    await expect(page.getByTestId('node-version')).toHaveText(`version ${stat.version}`);
    await page.locator(EDITOR).fill(text);
    await page.getByRole('button', { name: 'Save all', exact: true }).click();
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    // Leaving before the answer would keep the draft, which the next visit would show as a conflict.
    await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');
    await withClient(ensemble, (client) =>
      expect.poll(async () => Buffer.from((await client.getData(path)).data ?? []).toString()).toBe(text),
    );
  }
}

/** Returns the epoch in which the client's session was created. */
async function epochOf(client: ZooKeeper): Promise<number> {
  await client.exists('/');
  return Math.floor(client.lastZxid / 2 ** 32);
}

async function withClient<T>(ensemble: Ensemble, use: (client: ZooKeeper) => Promise<T>): Promise<T> {
  const client = new ZooKeeper(ensemble.address, { requestDeadlineMs: PATIENCE_MS });
  await client.connect();
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}
