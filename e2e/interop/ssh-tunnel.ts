import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort, freshDirectory, run, spawnGroup } from '../harness/index.ts';
import { terminate } from '../harness/vivarium-up.ts';

const START_MS = 120_000;

/** An sshd on loopback with its own keys and configuration, and an `ssh -D` to it. */
export class SshTunnel {
  readonly port: number;
  readonly #sshd: ChildProcess;
  readonly #sshArgs: readonly string[];
  #ssh: ChildProcess | null = null;

  private constructor(port: number, sshd: ChildProcess, sshArgs: readonly string[]) {
    this.port = port;
    this.#sshd = sshd;
    this.#sshArgs = sshArgs;
  }

  /** Starts the sshd. The tunnel is closed until `open`. */
  static async start(): Promise<SshTunnel> {
    const folder = freshDirectory('ssh');
    const file = (name: string): string => join(folder, name);
    const [sshdPort, port] = [await freePort(), await freePort()];
    for (const key of ['host', 'user'])
      await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', file(key)]);
    const config = [
      `ListenAddress 127.0.0.1:${sshdPort}`,
      `HostKey ${file('host')}`,
      `AuthorizedKeysFile ${file('user.pub')}`,
      'AuthenticationMethods publickey',
      'PermitOpen localhost:* 127.0.0.1:*',
      'PidFile none',
      'StrictModes no',
    ];
    writeFileSync(file('sshd_config'), `${config.join('\n')}\n`);
    writeFileSync(file('known'), `[127.0.0.1]:${sshdPort} ${readFileSync(file('host.pub'), 'utf8')}`);
    // As root, sshd needs this empty folder, which the system's service would create.
    if (process.getuid?.() === 0) mkdirSync('/run/sshd', { recursive: true, mode: 0o755 });
    const sshd = spawnGroup('/usr/sbin/sshd', ['-D', '-f', file('sshd_config'), '-E', file('sshd.log')]);
    await untilListening(sshdPort, sshd);
    const options = ['BatchMode=yes', 'IdentityAgent=none', `UserKnownHostsFile=${file('known')}`];
    return new SshTunnel(port, sshd, [
      ...['-N', '-F', 'none', '-E', file('ssh.log'), '-i', file('user'), '-p', String(sshdPort)],
      ...options.flatMap((option) => ['-o', option]),
      ...['-D', `127.0.0.1:${port}`, '127.0.0.1'],
    ]);
  }

  async open(): Promise<void> {
    this.#ssh = spawnGroup('ssh', this.#sshArgs);
    await untilListening(this.port, this.#ssh);
  }

  async close(): Promise<void> {
    if (this.#ssh !== null) await terminate(this.#ssh);
  }

  async end(): Promise<void> {
    await this.close();
    await terminate(this.#sshd);
  }
}

async function untilListening(port: number, child: ChildProcess): Promise<void> {
  const deadline = performance.now() + START_MS;
  while (child.exitCode === null && performance.now() < deadline) {
    const socket = connect(port, '127.0.0.1');
    const isOpen = await once(socket, 'connect').catch(() => null);
    socket.destroy();
    if (isOpen !== null) return;
    await delay(50);
  }
  throw new Error(`${child.spawnargs.join(' ')} does not listen; exit code ${child.exitCode}`);
}
