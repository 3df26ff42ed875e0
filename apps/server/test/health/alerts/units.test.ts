import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { AlertService, type AlertsDeps } from '../../../src/health/alerts/alert-service.ts';
import { messageFor } from '../../../src/health/alerts/message-forms.ts';
import { AlertsFile } from '../../../src/health/alerts/stored-alerts.ts';
import { ApplicationBench } from '../../features/applications/application-bench.ts';
import { Kafka } from '../../features/applications/kafka-cluster.ts';
import { Receiver } from './receiver.ts';

it('gives Alertmanager a new label for each spread of an outage, and keeps the first alert firing', async () => {
  const kafka = new Kafka(3);
  const bench = new ApplicationBench(kafka.tree);
  for (const topic of [0, 1, 2]) {
    kafka.state(topic, -1, []);
    await bench.run(120, 30);
  }
  for (const topic of [0, 1, 2]) kafka.state(topic, 1, [1, 2]);
  await bench.run(120, 30);
  const sender = { ensemble: 'prod', title: 'prod', pageUrl: '' };
  const messages = bench.alerts.map((alert) => {
    const body = messageFor({ kind: 'alertmanager' }, alert, sender, bench.nowMs);
    return (body as { labels: { spread?: string }; endsAt: string }[]).map(
      ({ labels, endsAt }) =>
        `${labels.spread ?? 'first'} ${Date.parse(endsAt) > bench.nowMs ? 'fires' : 'ends'}`,
    );
  });
  expect(messages).toEqual([
    ['first fires'],
    ['first fires', '1 fires'],
    ['first fires', '2 fires', '1 fires'],
    ['first ends', '2 ends', '1 ends'],
  ]);
});

const depsFor = (receiver: Receiver): AlertsDeps => ({
  health: { onStep: () => () => undefined },
  settings: [],
  failovers: () => [],
  windows: () => [],
  declared: { to: [{ kind: 'webhook', url: { text: receiver.url }, place: 'alerts.to[0]' }], rules: null },
  suppressionSources: () => ({
    windows: [],
    mutes: [],
    forgotten: [],
    readsInBackground: true,
    hasMasks: false,
  }),
  names: ['prod'],
  connection: () => 'prod',
  wallMs: () => 0,
  pageUrl: () => '',
  znodeCounts: { hourly: [] },
});

it('names the subjects of the messages that a full queue has dropped', async () => {
  const [receiver, dir] = [await Receiver.start(), await mkdtemp(join(tmpdir(), 'vivarium-alerts-'))];
  const file = new AlertsFile(dir);
  const alerts = new AlertService(depsFor(receiver), file, await file.read());
  onTestFinished(async () => {
    await alerts.close();
    await receiver.close();
    await rm(dir, { recursive: true });
  });
  const heard = new Set<string>();
  alerts.onAlert(({ rule }) => heard.add(rule));
  // The queue holds 50 messages, and the first is on its way before the others are added.
  for (let index = 0; index < 53; index += 1) alerts.report('no-approval', `/n${index}`);
  const { body } = await receiver.message(51);
  expect(body).toMatchObject({ rule: 'messages-dropped', state: 'firing' });
  expect(body.newUnits.names).toEqual(expect.arrayContaining(['no-approval /n1', 'no-approval /n2']));
  expect([...heard]).toEqual(['no-approval', 'messages-dropped']);
});

it('sends an overload once, and its end after a restart', async () => {
  const [receiver, dir] = [await Receiver.start(), await mkdtemp(join(tmpdir(), 'vivarium-alerts-'))];
  onTestFinished(async () => {
    await receiver.close();
    await rm(dir, { recursive: true });
  });
  const open = async () => {
    const file = new AlertsFile(dir);
    return new AlertService(depsFor(receiver), file, await file.read());
  };
  const first = await open();
  for (const sinceMs of [5, 5]) first.reportOverload(sinceMs);
  expect(first.view().messages).toHaveLength(1);
  await receiver.message(0);
  await first.close();
  const second = await open();
  expect(second.view().firing).toMatchObject([{ rule: 'overloaded', sinceMs: 5 }]);
  second.reportOverload(null);
  expect(second.view().messages.map(({ alert }) => alert.endedMs)).toEqual([0, null]);
  await second.close();
});

async function openService(): Promise<AlertService> {
  const [receiver, dir] = [await Receiver.start(), await mkdtemp(join(tmpdir(), 'vivarium-alerts-'))];
  const file = new AlertsFile(dir);
  const alerts = new AlertService(depsFor(receiver), file, await file.read());
  onTestFinished(async () => {
    await alerts.close();
    await receiver.close();
    await rm(dir, { recursive: true });
  });
  return alerts;
}

it('tells Activity of each alert without a check, even if it fired before Activity had opened', async () => {
  const alerts = await openService();
  const heard: string[] = [];
  alerts.reportOverload(5);
  alerts.onAlert(({ rule, endedMs }) => heard.push(`${rule} ${endedMs === null ? 'fires' : 'ends'}`));
  alerts.report('no-approval', '/a');
  alerts.reportOverload(null);
  expect(heard).toEqual(['overloaded fires', 'no-approval fires', 'overloaded ends']);
});

it('stops the alerts without a check when they are turned off', async () => {
  const alerts = await openService();
  alerts.reportOverload(5);
  const rules = ['overloaded', 'no-approval'].map((when) => ({
    when,
    enabled: false,
    forMs: null,
    limit: null,
    on: [],
  }));
  alerts.reconfigure({ to: [], rules }, []);
  alerts.report('no-approval', '/a');
  expect(alerts.mayReportOverload).toBe(false);
  expect(alerts.view().messages.map(({ alert }) => alert)).toMatchObject([
    { rule: 'overloaded', isUnconfirmed: true },
    { rule: 'overloaded', endedMs: null },
  ]);
});
