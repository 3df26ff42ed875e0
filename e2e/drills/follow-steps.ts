import { dirname } from 'node:path';
import { run, vivariumCommand } from '../harness/index.ts';
import type { DrillMember } from './drill-member.ts';
import type { Scene } from './scene.ts';

/** A step as the Files page shows it. */
export interface Step {
  readonly text: string;
  readonly command: string | null;
}

const PATIENCE_MS = 180_000;
const POLL_MS = 250;

export const nameOf = ({ id }: DrillMember): string => `zk-${id}`;

/** Polls until `holds` is true. */
export async function until(scene: Scene, what: string, holds: () => unknown): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`waited in vain until ${what}`);
    await scene.wait(POLL_MS);
  }
}

const modesOf = (members: readonly DrillMember[]) => Promise.all(members.map((member) => member.mode()));

/**
 * Carries out steps like a person who knows nothing else: the text of a step says on which members and in which folder
 * its command runs. A step that does not say so fails.
 */
export async function followSteps(scene: Scene, steps: readonly Step[]): Promise<void> {
  let members: readonly DrillMember[] = [];
  for (const { text, command } of steps) {
    if (command === null) continue;
    if (command.startsWith('vivarium ')) {
      await shell(command, scene.dir);
      continue;
    }
    if (/every member/i.test(text)) members = scene.members;
    else if (!/the same there/.test(text))
      members = scene.members.filter((each) => text.includes(nameOf(each)));
    if (members.length === 0) throw new Error(`this step names no member: ${text}`);
    if (command.startsWith('zkServer.sh ')) await zkServer(scene, members, command, text);
    else for (const member of members) await shell(command, folderOf(member, text));
  }
}

function folderOf({ snapshots, txnLogs }: DrillMember, text: string): string {
  if (text.includes('dataLogDir')) return dirname(txnLogs);
  if (text.includes('dataDir')) return dirname(snapshots);
  throw new Error(`this step names no folder: ${text}`);
}

async function shell(command: string, cwd: string): Promise<void> {
  const { file, args } = vivariumCommand;
  const script = `node=$1 cli=$2; vivarium() { "$node" "$cli" "$@"; }; ${command}`;
  const { code, stdout, stderr } = await run('sh', ['-c', script, 'sh', file, ...args], { cwd });
  if (code !== 0) throw new Error(`${command} ended with ${code} in ${cwd}\n${stdout}${stderr}`);
}

/** The drills start their JVMs themselves, so the verbs of zkServer.sh are carried out here. */
async function zkServer(
  scene: Scene,
  members: readonly DrillMember[],
  command: string,
  text: string,
): Promise<void> {
  const verb = command.slice('zkServer.sh '.length);
  if (verb === 'stop') {
    await Promise.all(members.map((member) => member.server.stop()));
  } else if (verb === 'status') {
    await until(scene, text, async () => (await modesOf(members)).every(Boolean));
  } else if (verb === 'start') {
    for (const member of members) {
      if (!member.isRunning) await scene.start([member], () => true);
      const running = scene.members.filter(({ isRunning }) => isRunning);
      if (text.includes('wait for a leader') && running.length > scene.members.length / 2)
        await until(scene, 'a member leads', async () => (await modesOf(running)).includes('leader'));
    }
  } else throw new Error(`zkServer.sh has no verb ${verb}`);
}
