import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { fourLetterWord, freshDirectory, run, vivariumScript, writeConfig } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { kindOf, type Side } from '../subject.ts';

const apacheScripts = '/usr/share/zookeeper/bin';

/**
 * A zkServer.sh command to run with Apache's script and ours. `prints` says what is compared:
 * - `the same`: the output and the exit code.
 * - `something`: the exit code, and whether there is output. The output itself contains the product name.
 * - `the usage`: whether the script lists its commands. After an unknown command, Apache's script exits with 0. Ours
 *   exits with 2, as all our commands do on a usage error.
 */
interface Verb {
  readonly verb: string;
  readonly prints: 'the same' | 'something' | 'the usage';
}

const verbs: readonly Verb[] = [
  { verb: 'status', prints: 'the same' },
  { verb: 'stop', prints: 'the same' },
  { verb: 'start', prints: 'the same' },
  { verb: 'status', prints: 'the same' },
  { verb: 'start', prints: 'the same' },
  { verb: 'restart', prints: 'the same' },
  { verb: 'status', prints: 'the same' },
  { verb: 'print-cmd', prints: 'something' },
  { verb: 'version', prints: 'something' },
  { verb: 'stop', prints: 'the same' },
  { verb: 'status', prints: 'the same' },
  { verb: 'stop', prints: 'the same' },
  { verb: 'nonsense', prints: 'the usage' },
];

/** Compares zkServer.sh of Apache and ours: commands, output and exit codes. */
export const scriptsSuite: Suite = {
  name: 'zkServer.sh',
  tag: 'release',
  run: compareVerbs,
};

async function compareVerbs(report: SuiteReport): Promise<void> {
  const [theirs, ours] = await Promise.all([answersOf('reference'), answersOf('subject')]);
  for (const [index, { verb }] of verbs.entries()) {
    report.compare(`${index + 1}: ${verb}`, theirs[index]!, ours[index]!);
  }
}

async function answersOf(side: Side): Promise<string[]> {
  const dir = freshDirectory(`script-${side}`);
  const script = kindOf[side] === 'apache' ? copyOfApacheScript(dir) : vivariumScript;
  const { configPath, port, dataDir } = await writeConfig(dir);
  const pidFile = join(dataDir, 'zookeeper_server.pid');
  const answers: string[] = [];
  try {
    for (const { verb, prints } of verbs) {
      const finished = await run(script, [verb, configPath], {
        cwd: dir,
        env: { ZOO_LOG_DIR: join(dir, 'logs') },
        leavesServer: true,
      });
      const mask = (text: string): string => masked(text, dir, script, port);
      const output = `exit code ${finished.code}\nstdout ${mask(finished.stdout)}`;
      if (prints === 'the same') answers.push(`${output}\nstderr ${distinct(mask(finished.stderr))}`);
      if (prints === 'something')
        answers.push(`exit code ${finished.code}: ${finished.stdout.trim() !== ''}`);
      if (prints === 'the usage') answers.push(String(finished.stderr.includes('{start|start-foreground|')));
      if (verb === 'start' || verb === 'restart') await untilServing(port, pidFile);
    }
  } finally {
    killFrom(pidFile);
  }
  return answers;
}

/** Copies Debian's zkServer.sh into `dir`. The original always logs to /var/log; the copy logs to `dir`/logs. */
export function copyOfApacheScript(dir: string): string {
  const copies = join(dir, 'bin');
  mkdirSync(copies);
  const environment = readFileSync(join(apacheScripts, 'zkEnv.sh'), 'utf8');
  const moved = environment.replace(/^ZOO_LOG_DIR=.*$/m, `ZOO_LOG_DIR=${join(dir, 'logs')}`);
  writeFileSync(join(copies, 'zkEnv.sh'), moved);
  copyFileSync(join(apacheScripts, 'zkServer.sh'), join(copies, 'zkServer.sh'));
  return join(copies, 'zkServer.sh');
}

function masked(text: string, dir: string, script: string, port: number): string {
  return text
    .replaceAll(script, '<script>')
    .replaceAll(dir, '<dir>')
    .replaceAll(String(port), '<port>')
    .replaceAll(hostname(), '<host>')
    .replace(/process \d+/g, 'process <pid>');
}

/**
 * Removes duplicate lines from a script's output: Apache's `restart` calls the script twice more, and each call prints
 * the same lines about the configuration. Also removes lines about JMX, which our script does not print.
 */
function distinct(text: string): string {
  return [...new Set(text.split('\n'))].filter((line) => !line.startsWith('ZooKeeper JMX')).join('\n');
}

/** Waits until the server serves clients: `zkServer.sh start` returns before that, and `status` fails until then. */
async function untilServing(port: number, pidFile: string): Promise<void> {
  await until(`a server serves on ${port}, see ${pidFile}`, async () => {
    // While it starts, Apache's server can accept a command and never answer it.
    const answer = await fourLetterWord(port, 'srvr', 2_000).catch(() => '');
    return answer.includes('Mode: ');
  });
}

function killFrom(pidFile: string): void {
  try {
    process.kill(Number(readFileSync(pidFile, 'utf8')), 'SIGKILL');
  } catch {
    // The pid file or the process is gone, so the server has already stopped.
  }
}
