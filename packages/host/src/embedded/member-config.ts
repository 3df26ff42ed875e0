import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zooConfigFrom } from '../config/read-zoo-config.ts';
import type { ZooConfig } from '../config/zoo-config.ts';
import { settingsOfMember } from './chosen-settings.ts';
import { type LaidOutMember, memberFolder } from './layout.ts';

const HOST = '127.0.0.1';

/** Returns the configuration of a member and writes its myid file. All members listen on loopback only. */
export function memberConfig(
  dataDir: string,
  sid: number,
  members: readonly LaidOutMember[],
  chosen: Readonly<Record<string, string>>,
): ZooConfig {
  const own = members.find((member) => member.sid === sid);
  if (own === undefined) throw new Error(`there is no member ${sid}`);
  const folder = memberFolder(dataDir, sid);
  const settings = settingsOfMember(chosen, members.indexOf(own), HOST);
  const common = {
    dataDir: folder,
    clientPort: String(own.clientPort),
    clientPortAddress: HOST,
    tickTime: '2000',
    extendedTypesEnabled: 'true',
    // Allow all four-letter commands: the dashboard needs mntr too, and only this machine can reach the ports.
    '4lw.commands.whitelist': '*',
    // No limit per address, because all clients, including the dashboard, connect from the same loopback address.
    maxClientCnxns: '0',
    // No operator cleans up this data folder, so purge old snapshots and logs every hour, and limit how much log is
    // written between two snapshots.
    'autopurge.purgeInterval': '1',
    snapSizeLimitInKb: '262144',
  };
  if (members.length === 1) return zooConfigFrom({ ...common, ...settings });
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(join(folder, 'myid'), `${sid}\n`);
  const servers = members.map((member): [string, string] => {
    const role = member.role === 'voter' ? 'participant' : 'observer';
    const address = `${HOST}:${member.quorumPort}:${member.electionPort}:${role}`;
    return [`server.${member.sid}`, `${address};${HOST}:${member.clientPort}`];
  });
  return zooConfigFrom({
    ...common,
    initLimit: '10',
    syncLimit: '5',
    ...settings,
    ...Object.fromEntries(servers),
  });
}
