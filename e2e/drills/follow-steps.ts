import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FixAction } from '@vivarium/contract';
import { run, vivariumCommand } from '../harness/index.ts';
import type { DoctorStep } from './doctor.ts';
import { LOGIN } from './drill-client.ts';
import type { DrillMember } from './drill-member.ts';
import { launchThrough } from './incidents/faults.ts';
import type { Scene } from './scene.ts';

type Of<Kind> = Extract<FixAction, { kind: Kind }>;
type Members = readonly DrillMember[];

/** Functions for the steps of the kind `byHand`, by their task. */
export type Tasks = Readonly<Record<string, (scene: Scene, members: Members) => unknown>>;

export interface Following {
  readonly tasks?: Tasks;
  /** Maps the paths in a step to the member's own, because all members share this machine. */
  readonly localise?: (text: string, member: DrillMember) => string;
  /** The operator's action on the znodes that a comparison lists. Without it, the fix fails there. */
  readonly ifMissing?: 'restore' | 'giveUp';
}

const PATIENCE_MS = 180_000;
const DEFAULT_MAX_BUFFER = 0xfffff;

export function untilServing(scene: Scene, members: Members): Promise<void> {
  return scene.until(`members ${members.map(({ id }) => id)} serve`, async () => {
    const gone = members.find(({ isRunning }) => !isRunning);
    if (gone !== undefined)
      throw new Error(`member ${gone.id} has exited\n${gone.server.logs().slice(-2_000)}`);
    return (await Promise.all(members.map((member) => member.mode()))).every(Boolean);
  });
}

/** Carries out steps like a person who knows nothing else. Commands and lines are taken as they are printed. */
export async function followSteps(
  scene: Scene,
  steps: readonly DoctorStep[],
  how: Following = {},
): Promise<void> {
  for (const step of steps) {
    const members = (step.members ?? []).map((address) => {
      const member = scene.members.find((each) => each.address === address);
      return member ?? assert.fail(`${address} is no member: ${step.text}`);
    });
    await follow(scene, step, members, how).catch((cause: Error) => {
      throw new Error(`step "${step.text}" failed: ${cause.message}`, { cause });
    });
  }
}

async function follow(scene: Scene, step: DoctorStep, members: Members, how: Following): Promise<unknown> {
  const { action, command = '' } = step;
  const local = (member: DrillMember): string => how.localise?.(command, member) ?? command;
  switch (action.kind) {
    case 'look':
      return;
    // The drills start their JVMs themselves, so the verbs of zkServer.sh are carried out here.
    case 'stop':
      return Promise.all(members.map((member) => member.server.stop()));
    case 'start':
      return start(scene, members);
    case 'restart':
      for (const member of members) {
        await member.server.stop();
        await scene.start([member]);
      }
      return;
    case 'wait':
      return untilServing(scene, members);
    case 'configure':
      for (const member of members) configure(member, action, local(member));
      return;
    case 'raise':
      for (const member of members) await raise(scene, member, action, command);
      return;
    case 'install':
      for (const member of members) member.kind = `apache-${action.release}`;
      return;
    case 'run':
      if (command.startsWith('vivarium compare ')) return compare(scene, command, members, how);
      // Asked to choose, this operator keeps the tree of the last member.
      if (members.length === 0)
        return shell(command.replace('CHOSEN', `saved/*-${scene.members.at(-1)?.ports.client}`), scene.dir);
      for (const member of members) {
        const [dataDir, dataLogDir] = foldersOf(member);
        if (action.isIfSeparate && dataLogDir === dataDir) continue;
        await shell(
          withFolders(local(member), scene, member),
          action.folder === null ? member.dir : { dataDir, dataLogDir }[action.folder],
        );
      }
      return;
    case 'export':
      return shell(withLogin(scene, command), scene.dir);
    case 'byHand':
      return (how.tasks?.[action.task] ?? assert.fail(`the drill has no task ${action.task}`))(
        scene,
        members,
      );
    case 'control':
      return assert.fail('Vivarium has not started the members of a drill');
  }
}

function foldersOf({ dir, config }: DrillMember): [string, string] {
  const { dataDir = join(dir, 'data'), dataLogDir = dataDir } = config;
  return [dataDir, dataLogDir];
}

/** Fills in the placeholders for folders. Backups and restored folders are in the folder of the scene. */
export function withFolders(command: string, scene: Scene, member: DrillMember): string {
  const [DATA_DIR, DATA_LOG_DIR] = foldersOf(member);
  const folders = {
    DATA_DIR,
    DATA_LOG_DIR,
    RESTORED: join(scene.dir, 'restored'),
    COPY: join(scene.dir, `copy-${member.id}`),
  };
  return Object.entries(folders).reduce(
    (line, [name, folder]) => line.replaceAll(name, `'${folder}'`),
    command,
  );
}

async function compare(
  scene: Scene,
  command: string,
  members: Members,
  { ifMissing }: Following,
): Promise<void> {
  const ofAll = (source: string): string =>
    members.map((member) => withFolders(source, scene, member)).join(' ');
  const run = (line: string) => shell(withLogin(scene, line), scene.dir);
  try {
    // Exit code 3 lists only changed znodes, and the clients of a drill keep writing.
    await run(`${command.replace(/DATA_DIR,DATA_LOG_DIR|COPY,COPY/, ofAll)} || test $? = 3`);
  } catch (error) {
    const reports = [
      ...(error as Error).message.matchAll(/lacks([\s\S]*?)(vivarium restore .* --subtree) PATH/g),
    ];
    if (reports.length === 0 || ifMissing === undefined) throw error;
    if (ifMissing === 'giveUp') return;
    for (const [, list = '', restore] of reports) {
      // While the clients are stopped, this operator takes all of the other side, values included.
      const paths = command.endsWith('--exact') ? ['/'] : (list.match(/(?<=^ +missing +)\/.*/gm) ?? []);
      for (const path of paths) await run(`${restore} ${path} --write ${/--connect \S+/.exec(command)}`);
    }
  }
}

async function start(scene: Scene, members: Members): Promise<void> {
  for (const member of members) {
    if (!member.isRunning) await scene.start([member], () => true);
    const running = scene.members.filter(({ isRunning }) => isRunning);
    const started = members.filter((each) => running.includes(each));
    if (running.length > scene.members.length / 2) await untilServing(scene, started);
  }
}

function configure({ config }: DrillMember, { add, remove }: Of<'configure'>, lines: string): void {
  for (const key of remove) delete config[key];
  for (const [, key = '', value = ''] of lines.matchAll(/^([^=\n]+)=(.*)$/gm))
    if (!(key in add && key in config)) config[key] = value;
}

/** Returns the number in the last flag that matches; the JVM also uses the last. */
function flagOf({ jvmFlags }: DrillMember, pattern: RegExp): number {
  return Number(jvmFlags.flatMap((flag) => pattern.exec(flag)?.[1] ?? []).at(-1) ?? 0);
}

export function maxBufferOf(member: DrillMember): number {
  return flagOf(member, /^-Djute\.maxbuffer=(\d+)$/) || DEFAULT_MAX_BUFFER;
}

async function raise(
  scene: Scene,
  member: DrillMember,
  { limit, to }: Of<'raise'>,
  line: string,
): Promise<void> {
  if (limit === 'openFiles') {
    // Unlike systemd, this process cannot exceed its hard limit.
    launchThrough(member, `ulimit -n ${line.split('=')[1]} 2>/dev/null || ulimit -n "$(ulimit -Hn)"; exec`);
    return;
  }
  if (limit === 'heap' && flagOf(member, /^-Xmx(\d+)m$/) > (to ?? 0)) return;
  const edited = line.replace('VALUE', `${Math.max(...scene.members.map(maxBufferOf))}`);
  const flags = await shell(`SERVER_JVMFLAGS=; ${edited}; echo "$SERVER_JVMFLAGS"`, member.dir);
  member.jvmFlags.push(...flags.trim().split(' '));
}

/** Adds the login, which only a file can give. An unrelated server may listen on the admin port. */
export function withLogin(scene: Scene, command: string): string {
  writeFileSync(join(scene.dir, 'secret'), LOGIN, { mode: 0o600 });
  const auth = 'auth: [{ scheme: digest, secret: { file: secret } }]';
  return command.replace(/--connect (\S+:(\d+))/g, (_, address: string, port: string) => {
    writeFileSync(join(scene.dir, `login-${port}.yaml`), `name: drill\nconnect: ${address}\n${auth}\n`);
    return `--connect-config login-${port}.yaml --admin-port 0`;
  });
}

/** Runs a line of `sh`, in which `vivarium` is this checkout's, and returns its output. Rejects if it fails. */
export async function shell(command: string, cwd: string): Promise<string> {
  const { file, args } = vivariumCommand;
  const script = `node=$1 cli=$2; vivarium() { "$node" "$cli" "$@"; }; ${command}`;
  const options = { cwd, timeoutMs: PATIENCE_MS };
  const { code, stdout, stderr } = await run('sh', ['-c', script, 'sh', file, ...args], options);
  if (code !== 0) throw new Error(`${command} ended with ${code} in ${cwd}\n${stdout}${stderr}`);
  return stdout;
}
