import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, installAdminServer } from '../../harness/index.ts';
import { Relay } from '../../harness/relay.ts';
import type { DoctorReport } from '../doctor.ts';
import type { Drill } from '../drill.ts';
import type { Scene } from '../scene.ts';
import { openShop, startWithShop } from '../shop.ts';
import { OF_OUTAGE } from './faults.ts';

/** Gives the members Apache's default whitelist and an AdminServer, as up to 3.9. Returns its port. */
async function useDefaults(scene: Scene): Promise<number> {
  await installAdminServer();
  const port = await freePort();
  scene.configure({
    '4lw.commands.whitelist': 'srvr',
    'admin.enableServer': 'true',
    'admin.serverAddress': '127.0.0.1',
    'admin.serverPort': `${port}`,
  });
  return port;
}

/** Returns the checks that did not run for a reason, or with a setting, that matches. */
const uncheckedBy =
  (pattern: RegExp) =>
  ({ unchecked }: DoctorReport): string[] =>
    unchecked.flatMap(({ rule, reason, setting = '' }) =>
      pattern.test(`${reason} ${setting}`) ? `${rule} is not checked: ${reason} ${setting}` : [],
    );

/** Incidents of servers with Apache's defaults, and the advice on them. */
export const stockDrills: readonly Drill[] = [
  {
    name: 'slow-admin',
    cause: 'The server was wiped and refuses its clients. Its AdminServer takes 6 s for each answer.',
    rule: 'refused-clients',
    says: ['rejected', 'newer zxid'],
    alsoNamedBy: ['later-zxid'],
    consequences: ['reconnect-loop'],
    setsNoTime: true,
    problemsIn: uncheckedBy(/(?<!hash) (?:is|are) blocked|only srvr|More samples are needed/),
    async stage(scene) {
      const slow = await Relay.before(await useDefaults(scene));
      slow.latencyMs = 6_000;
      scene.atEnd(() => slow.close());
      await startWithShop(scene);
      await scene.clients[0]?.set('/shop/config', '{}', { times: 1_000 });
      await scene.wait(2_000);
      await scene.kill();
      for (const member of scene.members) member.wipe();
      await scene.start();
      return {
        subjects: [],
        connection: ['--connect', scene.member(1).address, '--admin-port', `${slow.port}`],
      };
    },
  },
  {
    name: 'stock-ensemble',
    cause: 'Nothing is wrong: three members allow only srvr, and each has an AdminServer.',
    rule: null,
    says: [],
    members: 3,
    problemsIn: uncheckedBy(/election port|wch[cp]/),
    async stage(scene) {
      const port = await useDefaults(scene);
      const addresses: string[] = [];
      for (const member of scene.members) {
        const host = `127.0.0.${10 + member.id}`;
        member.config['admin.serverAddress'] = host;
        scene.configure({ [`server.${member.id}`]: member.peerAddress(host) });
        const relay = await Relay.before(member.ports.client, { at: { host, port: member.ports.client } });
        scene.atEnd(() => relay.close());
        addresses.push(relay.address);
      }
      await scene.start();
      await openShop(scene);
      return { subjects: [], connection: ['--connect', addresses.join(), '--admin-port', `${port}`] };
    },
  },
  {
    name: 'vulnerable-release',
    cause: 'The server runs 3.9.6, in which any client can leave it unable to start.',
    rule: 'bad-version',
    says: ['CVE-2026-100300'],
    advises: ['3.9.7'],
    async stage(scene) {
      for (const member of scene.members) member.kind = 'apache-3.9.6';
      await scene.start();
      return { subjects: [] };
    },
  },
  {
    name: 'only-server-down',
    cause: 'The only server cannot start, because the header of its transaction log is damaged.',
    rule: 'cannot-load',
    says: ['cannot load'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 1,
    problemsIn: ({ findings }) =>
      findings.flatMap(({ consequence = '' }) =>
        consequence.includes('one fewer failure') ? consequence : [],
      ),
    async stage(scene) {
      await startWithShop(scene);
      await scene.kill();
      const member = scene.member(1);
      writeFileSync(join(member.txnLogs, 'log.1'), 'damaged', { flag: 'r+' });
      await scene.failToStart(member);
      return { subjects: [member.address] };
    },
  },
];
