import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import {
  type Ensemble,
  type EnsembleMember,
  installApacheVersion,
  NEWEST_APACHE,
  startEnsemble,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { makeCertificates, makeStores, STORE_PASSWORD } from '../certificates.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';

const VERSION = NEWEST_APACHE;
const PATIENCE_MS = 60_000;

/**
 * Migrates an ensemble of Apache's members and ours to TLS, one member at a time, following Apache's manual: first
 * every port accepts both plain text and TLS, then members connect with TLS, then they accept only TLS.
 */
export const membersWithTlsSuite: Suite = { name: 'members with TLS', tag: 'release', run: changeToTls };

/**
 * Migration steps: the id of the server to restart, and the line to add to its zoo.cfg. The restarts make leadership
 * alternate between an Apache member and a Vivarium member.
 */
const STEPS = [
  [3, 'sslQuorum=true'],
  [2, 'sslQuorum=true'],
  [1, 'sslQuorum=true'],
  [3, 'portUnification=false'],
] as const;

async function changeToTls(report: SuiteReport): Promise<void> {
  await installApacheVersion(VERSION);
  const folder = await makeStores(await makeCertificates());
  const store = (key: string, name: string) => ({
    [`ssl.quorum.${key}.location`]: join(folder, name),
    [`ssl.quorum.${key}.password`]: STORE_PASSWORD,
  });
  const ensemble = await startEnsemble({
    members: [subject, `apache-${VERSION}`, subject],
    label: 'members-with-tls',
    // Turn `fips-mode` off, so that Apache's members also verify host names.
    config: { preAllocSize: '1024', 'fips-mode': 'false', portUnification: 'true' },
    configOf: (sid) => ({
      ...store('keyStore', sid === 1 ? 'server.p12' : 'server.jks'),
      ...store('trustStore', sid === 3 ? 'trust.p12' : 'trust.jks'),
      ...(sid > 1 && store('server.trustStore', 'trust.jks')),
      ...(sid > 1 && { 'ssl.quorum.client.keyStore.location': join(folder, 'client.pem') }),
    }),
  });
  const written: string[] = [];
  try {
    const leaders: string[] = [];
    for (const [sid, line] of STEPS) {
      await report.check(`member ${sid} restarts with ${line}`, async () => {
        await exchange(ensemble, written);
        const member = ensemble.member(sid);
        await member.server.kill();
        leaders.push((await ensemble.untilLed()).kind);
        await exchange(ensemble, written);
        // If zoo.cfg has two lines with the same key, the last one wins.
        appendFileSync(join(member.server.dir, 'zoo.cfg'), `${line}\n`);
        member.server.launch();
        await member.untilServing();
      });
    }
    await exchange(ensemble, written);
    const [ours, theirs] = [subject, `apache-${VERSION}`];
    report.compare('members of both kinds lead', [theirs, ours, ours, theirs].join(), leaders.join());
    await report.check('a member with a certificate of another authority is refused', () =>
      refuseStranger(ensemble, join(folder, 'other.p12')),
    );
  } finally {
    await ensemble.end();
  }
}

/**
 * Writes through each running member and reads everything from each. Resolves when all have the same zxid, so that the
 * one with the largest sid wins the next election.
 */
async function exchange(ensemble: Ensemble, written: string[]): Promise<void> {
  const running = ensemble.members.filter(({ server }) => server.pid !== undefined);
  const clients = running.map(({ server }) => new ZooKeeper(server.address));
  try {
    for (const client of clients) {
      await client.connect({ deadlineMs: PATIENCE_MS });
      const name = `written-${written.length}`;
      await client.create(`/${name}`);
      written.push(name);
    }
    for (const [index, client] of clients.entries()) {
      await client.sync('/');
      const { children } = await client.getChildren('/');
      const missing = written.filter((name) => !children.includes(name));
      if (missing.length > 0) throw new Error(`member ${running[index]?.sid} lacks ${missing.join(', ')}`);
    }
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
  await until('all members have the same zxid', async () => {
    const answers = await Promise.all(running.map(({ server }) => server.status()));
    return new Set(answers.map((answer) => /^Zxid: \S+/m.exec(answer)?.[0])).size === 1;
  });
}

async function refuseStranger(ensemble: Ensemble, keyStore: string): Promise<void> {
  const [stranger, , ours] = ensemble.members as [EnsembleMember, EnsembleMember, EnsembleMember];
  await stranger.server.kill();
  appendFileSync(join(stranger.server.dir, 'zoo.cfg'), `ssl.quorum.keyStore.location=${keyStore}\n`);
  stranger.server.launch();
  const refusal = /refusing a connection from 127\.0\.0\.1 .*: its certificate is not signed by a CA in /;
  await until('the refusal is logged', async () => refusal.test(ours.server.logs()));
  if ((await stranger.mode()) !== undefined) throw new Error(await ensemble.describe());
}
