import { setTimeout as delay } from 'node:timers/promises';
import { DashboardClient } from '../../../../harness/dashboard-client.ts';
import { vivariumCommand } from '../../../../harness/index.ts';
import { BITNAMI, CLIENT_PORT } from '../../../../harness/stateful-set.ts';
import { until } from '../../../../harness/until.ts';
import type { Vivarium } from '../../../../harness/vivarium-up.ts';
import type { Deployment } from '../cluster.ts';
import { commandOver } from '../dashboard.ts';
import { CHART, VMS } from '../set-ups.ts';
import type { Way } from '../ways.ts';
import { CLIENT_SCRIPTS } from './client-scripts.ts';
import { mend, type Stage, WHOLE } from './stage.ts';
import { type Check, says, spans } from './visitor.ts';

/** One ensemble for cells that need more than a fault of a member. Each has a dashboard of its own. */
export interface ScriptedScene {
  readonly name: string;
  readonly deployment: Deployment;
  readonly way: Way;
  readonly scripts: Readonly<Record<string, (stage: Stage) => Promise<void>>>;
}

export const SCRIPTED_SCENES: readonly ScriptedScene[] = [
  {
    name: '3.10, busy',
    deployment: VMS,
    way: 'one address',
    scripts: { 'election during a sleep': electInSleep, 'leader frozen for 15 s': freezeLeader },
  },
  {
    name: 'service address',
    deployment: { ...CHART, version: '3.9.7', settings: [], isIdle: true },
    way: 'service address',
    scripts: {
      'rollout between two polls': rollOutUnpolled,
      'dashboard started without a quorum': startWithoutQuorum,
    },
  },
  {
    name: '3.10, idle',
    deployment: { ...VMS, isIdle: true },
    way: 'one address',
    scripts: { 'no clients beside a health check': countNoClients },
  },
  {
    name: '3.9, clients',
    deployment: { ...VMS, version: '3.9.7', isIdle: true },
    way: 'one address',
    scripts: CLIENT_SCRIPTS,
  },
  {
    name: 'scaled standalone',
    deployment: {
      ...VMS,
      layout: { ...BITNAMI, buildConfigLines: () => [`clientPort=${CLIENT_PORT}`] },
      isIdle: true,
    },
    way: 'headless name',
    scripts: { 'three trees behind one name': findSeparateTrees },
  },
];

async function whileStopped(vivarium: Vivarium, act: () => Promise<void>): Promise<void> {
  vivarium.process.kill('SIGSTOP');
  await act().finally(() => vivarium.process.kill('SIGCONT'));
}

async function gradeCommand({ link, visitor }: Stage, args: readonly string[], check: Check): Promise<void> {
  const { code, stdout } = await link.host.run(vivariumCommand.file, commandOver(link, ...args));
  visitor.grade(args.join(' '), `exit ${code}\n${stdout}`, check);
}

async function electInSleep(stage: Stage): Promise<void> {
  const { members, visitor } = stage;
  const { page } = visitor;
  await whileStopped(await stage.startDashboard(WHOLE), async () => {
    await delay(35_000);
    await members.stop(members.leader);
    await mend(stage);
  });
  const containsElection = await spans(visitor, members.terms.at(-1)?.sinceMs ?? 0);
  const isBetween: Check = (text) => [...says(`zk${members.leader.sid}`)(text), ...containsElection(text)];
  visitor.never.push('at most');
  await visitor.read('Failover', visitor.heading, isBetween);
  await visitor.read('Elections', page.getByRole('row', { name: /was elected/ }), isBetween);
  await visitor.read('What happened', page.getByTestId('failover-numbers'), isBetween);
  await visitor.open('');
  await visitor.read(
    'Overview',
    page.getByRole('table', { name: 'Important events' }).getByRole('row', { name: /leader/ }),
    isBetween,
  );
  await visitor.open('/activity?kind=elections');
  await visitor.read('Activity', page.getByRole('main').getByRole('row'), (text) => [
    ...(text.startsWith('Time Event') ? [] : ['is still the previous page']),
    ...isBetween(text),
    ...(text.includes('An unidentified leader') ? ['lacks the winner'] : []),
  ]);
}

async function freezeLeader(stage: Stage): Promise<void> {
  const { members, visitor } = stage;
  const { leader } = members;
  const vivarium = await stage.startDashboard(WHOLE);
  // Until it is replaced, the heading must say that the silent member leads.
  visitor.never.push('^zk\\d is not responding\\. 2 of 3 members are serving\\.$');
  await members.freeze(leader);
  const thaw = delay(15_000);
  for (const heading of [
    `^The leader, zk${leader.sid}, is not responding\\. 2 of 3 members are serving\\.$`,
    `^zk${leader.sid} is not responding\\. 2 of 3 members are serving; zk[^${leader.sid}] is the leader\\.$`,
  ])
    await visitor.read('Failover', visitor.heading, says(heading));
  await thaw;
  const thawedMs = Date.now();
  await mend(stage);
  await visitor.read('top bar', visitor.page.getByTestId('verdict'), says(WHOLE.source));
  const view = await DashboardClient.beside(vivarium).view();
  const changes = view.members.find(({ server }) => server === leader.sid)?.changes ?? [];
  const frozen = changes.findLast(({ sinceMs }) => sinceMs < thawedMs);
  visitor.grade('its lane until the thaw', `${frozen?.reason}`, says('noAnswer|leftOut'));
}

/** No poll finds the winner not serving, because the dashboard stands still during the election. */
async function rollOutUnpolled(stage: Stage): Promise<void> {
  const { members, visitor } = stage;
  const vivarium = await stage.startDashboard(WHOLE);
  for (const pod of [...members.followers, members.leader]) {
    const { length } = members.terms;
    if (pod === members.leader)
      await whileStopped(vivarium, async () => {
        await members.crash(pod);
        await until('the next leader', () => members.terms.length > length);
      });
    else await members.stop(pod);
    await visitor.read('top bar', visitor.page.getByTestId('verdict'), says('2 of 3|1 of 3 voters'));
    await mend(stage);
    await visitor.read('top bar', visitor.page.getByTestId('verdict'), says(WHOLE.source));
  }
  await visitor.read(
    'Failover',
    visitor.heading,
    says(`zookeeper-${members.leader.sid - 1} (became leader|was elected)`),
  );
  await visitor.read('Clients', visitor.page.getByTestId('client-total'), says(' 0$'));
}

async function startWithoutQuorum(stage: Stage): Promise<void> {
  const { members, visitor } = stage;
  for (const pod of members.followers) await members.stop(pod);
  await members.untilSettled();
  await stage.startDashboard(/./);
  const note = visitor.page.getByTestId('other-members');
  await visitor.read('banner', note, says('^Enter the addresses of the other members'));
  await gradeCommand(stage, ['status'], says('^exit 3', 'Include the other members'));
  await gradeCommand(stage, ['doctor', '--for', '10s'], says('Add the other members'));
  await note.getByLabel('Other members').fill(members.set.pods.map(({ name }) => name).join(', '));
  await note.getByRole('button').click();
  await visitor.page.waitForURL(/\/add\?/);
  const servers = await visitor.page.getByRole('main').getByRole('textbox').first().inputValue();
  visitor.grade('Connect', servers, says(...members.set.pods.map(({ name }) => name)));
  await visitor.page.goBack();
  await mend(stage);
  await visitor.read('top bar', visitor.page.getByTestId('verdict'), says(WHOLE.source));
  await visitor.read('Clients', visitor.page.getByTestId('client-total'), says(' 0$'));
  await visitor.read(
    'its lane',
    visitor.page.getByTestId(`lane-${stage.link.connect}:${CLIENT_PORT}`),
    says('[Nn]ot serving'),
  );
}

/** The witness is the health check: it sends `srvr` to each member four times a second. */
async function countNoClients({ visitor, startDashboard }: Stage): Promise<void> {
  await startDashboard(WHOLE);
  visitor.never.push('Clients [1-9]');
  for (let second = 0; second < 30; second++) {
    await visitor.read('Clients', visitor.page.getByTestId('clients'), says('(Clients 0\n?){3}'));
    await delay(1_000);
  }
}

async function findSeparateTrees(stage: Stage): Promise<void> {
  const { visitor } = stage;
  const { page } = visitor;
  await stage.startDashboard(/./);
  await visitor.read('banner', page.getByRole('alert'), says('each has its own tree'));
  await visitor.open('/ensemble');
  await visitor.read('Ensemble', page.getByTestId(/^member-card-/), says('no other server has its data'));
  await visitor.open('/health');
  await visitor.read('Health', page.locator('main [data-rule]'), says('do not form one ensemble'));
  await gradeCommand(stage, ['status'], says('^exit 2', 'do not form one ensemble'));
  await gradeCommand(stage, ['doctor', '--for', '10s'], says('^exit 2', 'do not form one ensemble'));
}
