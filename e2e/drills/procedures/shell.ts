import { join } from 'node:path';
import { run, vivariumCommand } from '../../harness/index.ts';
import type { DrillMember } from '../drill-member.ts';
import type { Scene } from '../scene.ts';

const PATIENCE_MS = 600_000;

export interface Printed {
  readonly code: number | null;
  readonly output: string;
}

/** The values of the placeholders in a command. */
export type Values = Readonly<Record<string, string>>;

export function valuesOf({ dir, config, address, server }: DrillMember): Values {
  const { dataDir = join(dir, 'data'), dataLogDir = dataDir } = config;
  return { DATA_DIR: dataDir, DATA_LOG_DIR: dataLogDir, MEMBER: address, PID: `${server.pid}` };
}

export function foldersOf(member: DrillMember): string {
  const { DATA_DIR, DATA_LOG_DIR } = valuesOf(member);
  return `${DATA_DIR},${DATA_LOG_DIR}`;
}

/** Runs a line of `sh` in the scene's folder. `vivarium` is this checkout's. */
export async function shell({ dir }: Scene, line: string, values: Values = {}): Promise<Printed> {
  const command = line
    .replace(/\b[A-Z_]+\b/g, (name) => values[name] ?? name)
    // An unrelated server may listen on the default port of the AdminServer.
    .replace('--connect ', '--admin-port 0 --connect ');
  const script = `node=$1 cli=$2; vivarium() { "$node" "$cli" "$@"; }; ${command}`;
  const args = ['-c', script, 'sh', vivariumCommand.file, ...vivariumCommand.args];
  const { code, stdout, stderr } = await run('sh', args, { cwd: dir, timeoutMs: PATIENCE_MS });
  return { code, output: stdout + stderr };
}

/** Carries out a verb of zkServer.sh, because the drills start their JVMs themselves. */
export async function zkServer(scene: Scene, verb: string, member: DrillMember): Promise<Printed> {
  if (verb === 'stop' || verb === 'restart') await member.server.stop();
  if (verb === 'start' || verb === 'restart') await scene.start([member], () => true);
  return { code: 0, output: verb === 'status' ? ((await member.mode()) ?? '') : '' };
}

export function untilServing(scene: Scene, members = scene.members): Promise<void> {
  return scene.until(`members ${members.map(({ id }) => id)} serve`, async () =>
    (await Promise.all(members.map((member) => member.mode()))).every(Boolean),
  );
}
