// @module-tag ci
// @module-tag needs-posix
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { freePort } from '../../../e2e/harness/free-port.ts';
import { launcher, run, zkServer } from './built.ts';

let folder: string;
let config: string;
let port: number;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cli-'));
  config = join(folder, 'zoo.cfg');
  port = await freePort();
  writeConfig();
});

afterEach(async () => {
  await run(zkServer, ['stop', config], env());
  rmSync(folder, { recursive: true });
});

function writeConfig(more = ''): void {
  const lines = `tickTime=2000\ndataDir=${folder}/data\nclientPort=${port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n`;
  writeFileSync(config, lines + more);
}

interface OpenedSession {
  readonly id: bigint;
  readonly password: string;
}

/**
 * Opens or resumes a session by sending a raw connect request. Returns null if the server refuses the connection or
 * closes it without a reply.
 */
async function openSession(at: number, known?: OpenedSession): Promise<OpenedSession | null> {
  const socket = connect({ host: '127.0.0.1', port: at });
  const request = Buffer.alloc(48);
  request.writeInt32BE(44);
  request.writeInt32BE(10_000, 16);
  request.writeBigInt64BE(known?.id ?? 0n, 20);
  request.writeInt32BE(16, 28);
  request.write(known?.password ?? '', 32, 'hex');
  socket.write(request);
  let answer = Buffer.alloc(0);
  try {
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      answer = Buffer.concat([answer, chunk]);
      if (answer.length >= 40) break;
    }
  } catch {
    return null; // Refused or reset: the server has exited.
  }
  if (answer.length < 40) return null;
  return { id: answer.readBigInt64BE(12), password: answer.toString('hex', 24, 40) };
}

const env = () => ({ ZOO_LOG_DIR: join(folder, 'logs'), USER: 'keeper', HOSTNAME: 'cage' });
const pidFile = () => join(folder, 'data', 'zookeeper_server.pid');

describe('zkServer.sh', () => {
  it('starts no server if the pid file cannot be written', async () => {
    const started = await run(zkServer, ['start', config], { ...env(), ZOOPIDFILE: folder });
    expect(started).toEqual({
      code: 1,
      stdout: 'Starting zookeeper ... FAILED TO WRITE PID\n',
      stderr: `Using config: ${config}\nThe pid file ${folder} cannot be written: EISDIR. No server was started.\n`,
    });
    expect(await openSession(port)).toBeNull();
  });

  it('starts, reports its mode, refuses a second start, restarts and stops', async () => {
    const started = await run(zkServer, ['start', config], env());
    expect(started).toEqual({
      code: 0,
      stdout: 'Starting zookeeper ... STARTED\n',
      stderr: `Using config: ${config}\n`,
    });
    const pid = readFileSync(pidFile(), 'utf8');
    expect(pid).toMatch(/^\d+$/);
    expect(readdirSync(join(folder, 'logs'))).toEqual(['zookeeper-keeper-server-cage.out']);

    const status = await run(zkServer, ['status', config], env());
    expect(status).toEqual({
      code: 0,
      stdout: `Client port found: ${port}. Client address: 127.0.0.1. Client SSL: false.\nMode: standalone\n`,
      stderr: `Using config: ${config}\n`,
    });

    const again = await run(zkServer, ['start', config], env());
    expect(again.stdout).toBe(`Starting zookeeper ... already running as process ${pid}.\n`);
    expect(again.code).toBe(1);

    const restarted = await run(zkServer, ['restart', config], env());
    expect(restarted.stdout).toBe('Stopping zookeeper ... STOPPED\nStarting zookeeper ... STARTED\n');
    expect(readFileSync(pidFile(), 'utf8')).not.toBe(pid);

    const stopped = await run(zkServer, ['stop', config], env());
    expect(stopped).toMatchObject({ code: 0, stdout: 'Stopping zookeeper ... STOPPED\n' });
    expect(existsSync(pidFile())).toBe(false);

    const gone = await run(zkServer, ['status', config], env());
    expect(gone.code).toBe(1);
    expect(gone.stdout).toMatch(/Error contacting service\. It is probably not running\.\n$/);
    const nothing = await run(zkServer, ['stop', config], env());
    expect(nothing).toMatchObject({
      code: 0,
      stdout: `Stopping zookeeper ... no zookeeper to stop (could not find file ${pidFile()})\n`,
    });
  });

  it("stops Apache's server, and prints STOPPED for no other program and no stale pid file", async () => {
    const waiting = (name: string) => spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60_000)', name]);
    const [apache, other] = [waiting('org.apache.zookeeper.server.quorum.QuorumPeerMain'), waiting('editor')];
    const stop = async (pid: number | undefined): Promise<string> => {
      writeFileSync(pidFile(), String(pid));
      return (await run(zkServer, ['stop', config], env())).stdout;
    };
    try {
      mkdirSync(join(folder, 'data'));
      expect(await stop(other.pid)).toMatch(/no zookeeper to stop .* is another program/);
      expect(await stop(apache.pid)).toBe('Stopping zookeeper ... STOPPED\n');
      expect([apache.signalCode, other.signalCode]).toEqual(['SIGTERM', null]);
      expect(await stop(apache.pid)).toMatch(/no zookeeper to stop .* is not running/);
    } finally {
      for (const child of [apache, other]) child.kill();
    }
  });

  it('reports a failed start with the file that contains the reason', async () => {
    writeConfig('tickTime=soon\n');
    const ended = await run(zkServer, ['start', config], env());
    expect(ended).toMatchObject({ code: 1, stdout: 'Starting zookeeper ... FAILED TO START\n' });
    const output = join(folder, 'logs', 'zookeeper-keeper-server-cage.out');
    expect(ended.stderr).toContain(output);
    expect(readFileSync(output, 'utf8')).toContain(
      'zoo.cfg line 6: tickTime=soon: must be a whole number (ms)',
    );
    expect(existsSync(pidFile())).toBe(false);
  });

  it('reports in its status why a member of an ensemble cannot run', async () => {
    const servers = [1, 2, 3].map((sid) => `server.${sid}=127.0.0.1:${sid}:${sid + 3}\n`).join('');
    writeConfig(`initLimit=10\nsyncLimit=5\n${servers}`);
    const missing = await run(zkServer, ['status', config], env());
    expect(missing.code).toBe(1);
    expect(missing.stdout).toMatch(/Error contacting service\. It is probably not running\.\n$/);
    expect(missing.stderr).toMatch(/^Fault: .*myid is missing: it must contain .* one of 1, 2, 3$/m);
    mkdirSync(join(folder, 'data'), { recursive: true });
    writeFileSync(join(folder, 'data', 'myid'), '7\n');
    const wrong = await run(zkServer, ['status', config], env());
    expect(wrong.stderr).toMatch(
      /^Fault: .*myid contains 7, but there is no server\.7 in the configuration/m,
    );
  });

  it('finds a configuration name without a path in ZOOCFGDIR', async () => {
    const ended = await run(zkServer, ['status', 'zoo.cfg'], { ...env(), ZOOCFGDIR: folder });
    expect(ended.stderr).toBe(`Using config: ${config}\n`);
    const byOption = await run(zkServer, ['--config', folder, 'status'], env());
    expect(byOption.stderr).toBe(`Using config: ${config}\n`);
  });

  it('reads zookeeper-env.sh and java.env beside zoo.cfg, in ZOOCFGDIR and in --config', async () => {
    // zkServer.sh must read these files with bash (arrays, [[ ]]) and must export the variables that they set.
    writeFileSync(
      join(folder, 'zookeeper-env.sh'),
      `parts=(-Dzookeeper.snapCount=few)\n[[ -z $NONE ]] && SERVER_JVMFLAGS="\${parts[0]}"\nZOO_LOG_DIR="${folder}/elsewhere"\n`,
    );
    const { ZOO_LOG_DIR: _, ...others } = env();
    const failed = await run(zkServer, ['start', config], others);
    expect(failed.stdout).toBe('Starting zookeeper ... FAILED TO START\n');
    const output = join(folder, 'elsewhere', 'zookeeper-keeper-server-cage.out');
    expect(readFileSync(output, 'utf8')).toContain('SERVER_JVMFLAGS: snapCount=few: must be a whole number');

    writeFileSync(join(folder, 'java.env'), 'export JVMFLAGS="-Dzookeeper.snapCount=none $JVMFLAGS"\n');
    const inFolder = { ...others, ZOOCFGDIR: folder };
    const byVariable = await run(zkServer, ['start-foreground', 'zoo.cfg'], inFolder);
    expect(byVariable.stderr).toContain('JVMFLAGS: snapCount=none: must be a whole number');
    const byOption = await run(zkServer, ['--config', folder, 'start-foreground'], others);
    expect(byOption.stderr).toContain('JVMFLAGS: snapCount=none: must be a whole number');
  });

  it('keeps a -D argument with blanks and quotes whole, also for a server in the background', async () => {
    const value = `it's "a few" $HOME`;
    const flag = `-Dzookeeper.snapCount=${value}`;
    const others = { ...env(), ZOOCFGDIR: join(folder, 'none'), SERVER_JVMFLAGS: "-Dodd=it's" };
    await run(zkServer, ['start', config, flag], others);
    const output = readFileSync(join(folder, 'logs', 'zookeeper-keeper-server-cage.out'), 'utf8');
    expect(output).toContain(`snapCount=${value}: must be a whole number`);
  });

  it('print-cmd prints the command that start runs', async () => {
    const { stdout } = await run(zkServer, ['print-cmd', config], env());
    expect(stdout).toBe(
      `"${process.execPath}" "${launcher}" "server" "start-foreground" "${config}" > "${folder}/logs/zookeeper-keeper-server-cage.out" 2>&1 < /dev/null\n`,
    );
  });

  it('finds the client port in every place where the configuration may have it', async () => {
    const client = async (text: string) => {
      writeFileSync(config, text);
      return (await run(zkServer, ['status', config], env())).stdout;
    };
    expect(await client(`dataDir=${folder}\n`)).toBe(
      'myid could not be determined, will not able to locate clientPort in the server configs.\n' +
        'Client port not found. Looking for secureClientPort in the static config.\n' +
        'Unable to find either secure or unsecure client port in any configs. Terminating.\n',
    );
    writeFileSync(join(folder, 'myid'), '7\n');
    expect(await client(`dataDir=${folder}\nserver.7=h:2888:3888;[::1]:1\n`)).toMatch(
      /^Client port found: 1\. Client address: ::1\. Client SSL: false\.\n/,
    );
    expect(await client(`dataDir=${folder}\nsecureClientPort=1\n`)).toMatch(
      /Client port found: 1\. Client address: localhost\. Client SSL: true\.\n/,
    );
  });
});

describe('start-foreground', () => {
  async function foreground(): Promise<{ pid: number; ended: Promise<[number | null, string | null]> }> {
    const child = spawn(process.execPath, [launcher, 'server', 'start-foreground', config], {
      env: { ...process.env, ...env() },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const ended = once(child, 'exit') as Promise<[number | null, string | null]>;
    let log = '';
    for await (const text of child.stderr.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
      log += text;
      if (log.includes('serving on port')) break;
    }
    child.stderr.resume();
    return { pid: child.pid!, ended };
  }

  it.each(['SIGTERM', 'SIGINT'] as const)('stops cleanly on %s', async (signal) => {
    const { pid, ended } = await foreground();
    process.kill(pid, signal);
    expect(await ended).toEqual([0, null]);
  });

  it('serves although no line of its log can be written', { tags: ['needs-linux'] }, async () => {
    const args = [process.execPath, launcher, 'server', 'start-foreground', config];
    const child = spawn('/bin/sh', ['-c', 'exec "$0" "$@" >/dev/full 2>&1', ...args]);
    const ended = once(child, 'exit');
    await expect.poll(async () => child.exitCode ?? (await openSession(port))).not.toBeNull();
    child.kill('SIGTERM');
    expect(await ended).toEqual([0, null]);
  });

  it('accepts JVM flags from the environment and from its arguments', async () => {
    const args = ['server', 'start-foreground', '-Dzookeeper.snapCount=none', config];
    const ended = await run(launcher, args, env());
    expect(ended.code).toBe(1);
    expect(ended.stderr).toMatch(/SERVER_JVMFLAGS: snapCount=none/);
  });

  it('refuses a second server on the same directory and changes nothing', async () => {
    const { pid, ended } = await foreground();
    port = await freePort();
    writeConfig();
    const second = await run(launcher, ['server', 'start-foreground', config], env());
    expect(second.code).toBe(1);
    expect(second.stderr).toMatch(
      /vivarium server: .*version-2 is in use by another running server: stop that server or specify another directory\. Leave the logs/,
    );
    process.kill(pid, 'SIGTERM');
    expect(await ended).toEqual([0, null]);
  });

  it('exits with the reason on a full disk, and loses no acknowledged write', {
    tags: ['needs-linux'],
  }, async () => {
    // Simulate a full disk with a limit on the file size; the log reaches it after a few records.
    const blocks = 40;
    const command = `ulimit -f ${blocks}; exec "$0" "$@"`;
    const args = ['-c', command, process.execPath, launcher, 'server', 'start-foreground', config];
    const child = spawn('/bin/bash', args, { stdio: ['ignore', 'ignore', 'pipe'] });
    const ended = once(child, 'exit');
    let log = '';
    const serving = new Promise<void>((resolve) => {
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        log += text;
        if (log.includes('serving on port')) resolve();
      });
    });
    await serving;
    // Open sessions until the log hits the file size limit. Each new session writes to the log, so the number that fit
    // depends on how much of the file is preallocated.
    const answered: OpenedSession[] = [];
    while (answered.length < 1_000) {
      const session = await openSession(port);
      if (session === null) break;
      answered.push(session);
    }
    expect(await ended).toEqual([1, null]);
    expect(log).toMatch(
      /ERROR cannot write the transaction log .*log\.1: .*\(EFBIG\); stopping the server\n$/,
    );
    const { pid, ended: second } = await foreground();
    for (const session of answered) expect(await openSession(port, session)).toEqual(session);
    process.kill(pid, 'SIGTERM');
    expect(await second).toEqual([0, null]);
  });
});
