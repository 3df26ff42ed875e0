import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { englishReason } from '@vivarium/timeline';
import type { DashboardClient } from '../../../harness/dashboard-client.ts';
import {
  type Ensemble,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  startEnsemble,
  vivariumCommand,
} from '../../../harness/index.ts';
import { whyNoNamespaces } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { makeCertificates } from '../../certificates.ts';
import { isRelease } from '../../form.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { addEnsemble } from '../connection-checks.ts';
import { JumpHost, PASSWORD } from './jump-host.ts';
import { inventsNothing, isLive, type Laptop, untilFault } from './laptop.ts';

const SSH = ['--ssh', 'ada@jump'];
const SENTENCES = {
  'ada@unknown': /host key of ada@unknown is not known/,
  'ada@changed': /host key of ada@changed has changed/,
  'ada@keyless': /refused the SSH login/,
  'bob@jump': /does not allow forwarding/,
  'ada@jump:23': /ssh cannot reach ada@jump:23/,
};

/** Returns a response as JSON, with each reason in English. */
const withSentences = (response: unknown): string =>
  JSON.stringify(response, (key, value) => (key === 'reason' && value?.code ? englishReason(value) : value));

/** `--ssh` through OpenSSH's client and server, to three of Apache's servers. */
export const sshSuite: Suite = {
  name: 'jump host',
  tag: 'ci',
  obstacle: whyNoNamespaces,
  async run(report) {
    const [folder] = await Promise.all([makeCertificates(), installApacheVersion(NEWEST_APACHE)]);
    const tls = {
      serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
      'client.portUnification': 'true',
      'ssl.clientAuth': 'none',
      'ssl.keyStore.location': `${folder}/server.pem`,
    };
    const config = { '4lw.commands.whitelist': 'srvr', ...(isRelease ? tls : {}) };
    const ensemble = await startEnsemble({
      members: [NEWEST_KIND, NEWEST_KIND, NEWEST_KIND],
      label: 'jump',
      config,
    });
    try {
      const jump = await JumpHost.before(ensemble.voters.map(({ server }) => server.port));
      if (isRelease) await commands(report, jump.laptop, ensemble.address, folder);
      await watching(report, jump, ensemble);
    } finally {
      await ensemble.end();
    }
  },
};

async function commands(report: SuiteReport, laptop: Laptop, connect: string, folder: string): Promise<void> {
  await report.check('members that PermitOpen leaves out are not down', async () => {
    const { stdout } = await laptop.expect(
      ['status', '--ssh', 'eve@jump', '--connect', connect],
      1,
      /not observed/,
    );
    assert.doesNotMatch(stdout, /\bdown\b/);
  });
  await report.check('a closed port and an unknown host each get their cause', async () => {
    const causes = {
      '127.0.0.1:1': /jump host ada@jump .*refused/,
      'typo:2181': /jump host ada@jump .*name/i,
    };
    for (const [server, cause] of Object.entries(causes))
      await laptop.expect(['status', ...SSH, '--connect', server], 3, cause);
  });
  await report.check('a file with TLS and a login', async () => {
    const file = join(folder, 'vivarium.yaml');
    const auth = 'auth: [{ scheme: digest, secret: { file: login } }]';
    writeFileSync(join(folder, 'login'), 'ada:secret');
    writeFileSync(file, `name: far\nconnect: ${connect}\nssh: ada@jump\ntls: { ca: ca.crt }\n${auth}\n`);
    await laptop.expect(['cli', '--connect-config', file, 'whoami'], 0, /digest: ada/);
    await laptop.expect(['status', '--connect-config', file], 0, /The leader is/);
  });
  await report.check(
    'a password is typed in the terminal, at the second attempt, and Ctrl C asks for none',
    async () => {
      const words = [
        vivariumCommand.file,
        ...vivariumCommand.args,
        ...['up', '--port', '0', '--data', join(folder, 'data')],
        '--ssh',
        'ada@keyless',
        '--connect',
        connect,
      ];
      const terminal = laptop.host.spawn('script', ['-qec', `exec '${words.join("' '")}'`, '/dev/null'], {
        env: laptop.env,
      });
      let shown = '';
      terminal.stdout?.on('data', (text) => {
        shown += text;
      });
      for (const [at, typed] of ['mistyped', PASSWORD].entries()) {
        await until('the prompt', () => shown.split('password:').length > at + 1, 60_000);
        terminal.stdin?.write(`${typed}\n`);
      }
      await until('the page', () => shown.includes('Vivarium is at'), 60_000);
      // Let the dashboard open the sessions that it will want to close.
      await delay(3_000);
      terminal.stdin?.write('\u0003');
      assert.deepEqual(await once(terminal, 'close'), [0, null]);
      assert.doesNotMatch(shown, /Warning|Vivarium is at.*password:/s);
      assert(!shown.includes(PASSWORD));
    },
  );
}

async function watching(report: SuiteReport, jump: JumpHost, ensemble: Ensemble): Promise<void> {
  const { laptop } = jump;
  const running = await laptop.up([...SSH, '--connect', ensemble.address]);
  const { dashboard } = running;
  const readModes = () => Promise.all(ensemble.voters.map((member) => member.untilServing()));
  await report.check('all modes', async () => {
    const { members } = await dashboard.until('all modes', isLive);
    assert.deepEqual(
      members.map(({ mode }) => mode),
      await readModes(),
    );
  });
  await report.check('an edit is saved and undone', () =>
    laptop.editAndUndo(dashboard, [...SSH, '-server', ensemble.address]),
  );
  await report.check('the form names each fault of the route, and saves one that works', async () => {
    const add = (ssh: string) =>
      addEnsemble(dashboard, {
        servers: ensemble.address,
        title: '',
        tag: null,
        login: null,
        tls: null,
        options: { ssh },
      });
    for (const [ssh, sentence] of Object.entries(SENTENCES))
      assert.match(withSentences(await add(ssh)), sentence);
    if (isRelease) {
      const partial = await add('eve@jump');
      await dashboard.post('/api/server/ensembles/remove', { name: partial.name });
      assert.match(withSentences(partial.hosts[2]), /does not allow forwarding to it/);
    }
    const { name } = await add('ada@jump');
    await dashboard.at(name ?? '').until('all modes', isLive);
    await dashboard.post('/api/server/ensembles/remove', { name });
  });
  await report.check('no other account can reach the tunnel', async () => {
    assert.doesNotMatch((await laptop.host.run('ss', ['-Hltnp'])).stdout, /"ssh"/);
    assert.equal(statSync(dirname(await socketOf(laptop))).mode & 0o777, 0o700);
  });
  await report.check('a restart of the jump host invents nothing', () =>
    inventsNothing(dashboard, async () => {
      await jump.stop();
      await untilFault(dashboard, 'sshUnreachable').finally(() => jump.start());
      await dashboard.until('a live page', isLive);
    }),
  );
  if (isRelease) {
    await report.check('a cut of 60 s invents nothing', () =>
      laptop.surviveCut(report, dashboard, jump.host, 'sshUnreachable'),
    );
    await report.check('a refused login waits for Retry', () =>
      inventsNothing(dashboard, () => refusedLogin(jump, dashboard)),
    );
  }
  await report.check('a killed leader is told as an election', async () => {
    const leader = (await readModes()).indexOf('leader');
    await ensemble.voters[leader]?.server.kill();
    const { members } = await dashboard.until('the election', ({ failovers, members }) =>
      failovers.some(
        ({ state, fromLeader, toLeader }) =>
          state === 'ended' &&
          fromLeader === leader + 1 &&
          members.some(({ id, mode }) => id === toLeader && id !== fromLeader && mode === 'leader'),
      ),
    );
    const winner = members.findIndex(({ mode }, at) => mode === 'leader' && at !== leader);
    assert.equal(await ensemble.voters[winner]?.untilServing(), 'leader');
  });
  await report.check('the tunnel and its socket end with a killed Vivarium', async () => {
    const folder = dirname(await socketOf(laptop));
    await laptop.expectNoChildAfterKill(running);
    await until('the removal of the socket', () => !existsSync(folder), 20_000);
  });
}

async function socketOf({ host }: Laptop): Promise<string> {
  const [, path] = /(\/\S+) .*"ssh"/.exec((await host.run('ss', ['-Hlxp'])).stdout) ?? [];
  return path ?? assert.fail('ssh listens on no Unix socket');
}

async function refusedLogin(jump: JumpHost, dashboard: DashboardClient): Promise<void> {
  const before = jump.refusedLogins;
  jump.admitKey(false);
  await jump.stop();
  await jump.start();
  const { client } = await untilFault(dashboard, 'sshLogin');
  // Longer than the longest back-off.
  await delay(35_000);
  assert.equal(jump.refusedLogins, before + 1);
  jump.admitKey(true);
  await dashboard.post('/api/connections/reach', { hosts: client.problem?.server });
  await dashboard.until('a live page', isLive);
}
