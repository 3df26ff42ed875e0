import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { freePort, installAdminServer } from '../../harness/index.ts';
import type { Drill } from '../drill.ts';
import { startWithShop } from '../shop.ts';
import { denyWriting, fillableDisk, OF_MEMBER_OUT, OF_OUTAGE, startWithFollower } from './faults.ts';

/** Incidents in which a member exits, or refuses to start. */
export const startingDrills: readonly Drill[] = [
  {
    name: 'disk-full',
    cause: 'The disk of member 1 has no space left.',
    rule: 'member-fault',
    says: ['disk space'],
    consequences: OF_MEMBER_OUT,
    needsLog: true,
    members: 3,
    async stage(scene) {
      const flag = await fillableDisk(scene, scene.member(1));
      const { address } = await startWithFollower(scene);
      writeFileSync(flag, '');
      await scene.wait(5_000);
      return { subjects: [address] };
    },
  },
  {
    name: 'folder-not-writable',
    cause: 'Member 1 cannot start: it may not write to its data folder.',
    rule: 'last-error',
    says: ['permission', 'cannot write', 'not writable'],
    consequences: OF_MEMBER_OUT,
    needsLog: true,
    members: 3,
    async stage(scene) {
      const member = await startWithFollower(scene);
      await member.kill();
      denyWriting(scene, member);
      await scene.failToStart(member);
      return { subjects: [member.address] };
    },
  },
  {
    name: 'no-client-port',
    cause: 'The members form a quorum, but zoo.cfg names no port for clients.',
    rule: 'last-error',
    says: ['not opened a client port'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 3,
    async stage(scene) {
      for (const member of scene.members) {
        await member.prepare();
        const file = join(member.dir, 'zoo.cfg');
        writeFileSync(file, readFileSync(file, 'utf8').replace(/^clientPort.*/gm, ''));
        member.server.launch();
      }
      await scene.until('there is a quorum', () =>
        scene.members.every(({ server }) => / - broadcast/.test(server.logs())),
      );
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'port-taken',
    cause: 'The server cannot start: another program has the port of its AdminServer.',
    rule: 'member-fault',
    says: ['in use'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 1,
    async stage(scene) {
      await installAdminServer();
      const port = await freePort();
      const other = createServer((socket) => socket.destroy()).listen(port, '127.0.0.1');
      await once(other, 'listening');
      scene.atEnd(() => void other.close());
      scene.configure({
        'admin.enableServer': 'true',
        'admin.serverAddress': '127.0.0.1',
        'admin.serverPort': `${port}`,
      });
      await scene.failToStart(scene.member(1));
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'upgrade-no-snapshot',
    cause: 'The server cannot start after an upgrade: 3.4 had written logs, but no snapshot yet.',
    rule: 'cannot-load',
    says: ['snapshot'],
    advises: ['snapshot.trust.empty'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 1,
    async stage(scene) {
      const member = scene.member(1);
      const { kind } = member;
      member.kind = 'apache-3.4.14';
      await startWithShop(scene);
      await member.kill();
      member.kind = kind;
      await scene.failToStart(member);
      return { subjects: [member.address] };
    },
  },
];
