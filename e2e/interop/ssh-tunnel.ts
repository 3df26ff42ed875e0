import type { ChildProcess } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort, freshDirectory, run, spawnGroup } from '../harness/index.ts';
import { forward, type NetworkHost } from '../harness/network.ts';
import { terminate } from '../harness/vivarium-up.ts';

const START_MS = 120_000;

/** The hosts at the ends of a tunnel, and the addresses that it may lead to. */
interface Ends {
  readonly laptop: NetworkHost;
  readonly bastion: NetworkHost;
  readonly targets: readonly string[];
}

/** An sshd on loopback with its own keys and configuration, and an `ssh -D` to it. */
export class SshTunnel {
  readonly port: number;
  readonly #sshd: ChildProcess;
  readonly #sshArgs: readonly string[];
  readonly #laptop: NetworkHost | undefined;
  #ssh: ChildProcess | null = null;

  private constructor(
    port: number,
    sshd: ChildProcess,
    laptop: NetworkHost | undefined,
    sshArgs: readonly string[],
  ) {
    this.#laptop = laptop;
    this.port = port;
    this.#sshd = sshd;
    this.#sshArgs = sshArgs;
  }

  /** Starts the sshd. The tunnel is closed until `open`. Without `ends`, both are on this machine. */
  static async start(ends?: Ends): Promise<SshTunnel> {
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
      `PermitOpen ${ends?.targets.join(' ') ?? 'localhost:* 127.0.0.1:*'}`,
      'PidFile none',
      'StrictModes no',
    ];
    writeFileSync(file('sshd_config'), `${config.join('\n')}\n`);
    writeFileSync(file('known'), `[127.0.0.1]:${sshdPort} ${readFileSync(file('host.pub'), 'utf8')}`);
    // As root, sshd needs this empty folder, which the system's service would create.
    if (process.getuid?.() === 0) mkdirSync('/run/sshd', { recursive: true, mode: 0o755 });
    const sshd = spawnOn(ends?.bastion, '/usr/sbin/sshd', [
      '-D',
      '-f',
      file('sshd_config'),
      '-E',
      file('sshd.log'),
    ]);
    await untilListening(ends?.bastion, sshdPort, sshd);
    if (ends !== undefined) {
      forward({ host: ends.laptop, port: sshdPort }, { host: ends.bastion, port: sshdPort });
      await untilListening(ends.laptop, sshdPort, sshd);
    }
    const options = ['BatchMode=yes', 'IdentityAgent=none', `UserKnownHostsFile=${file('known')}`];
    return new SshTunnel(port, sshd, ends?.laptop, [
      ...['-N', '-F', 'none', '-E', file('ssh.log'), '-i', file('user'), '-p', String(sshdPort)],
      ...options.flatMap((option) => ['-o', option]),
      ...['-D', `127.0.0.1:${port}`, '127.0.0.1'],
    ]);
  }

  async open(): Promise<void> {
    this.#ssh = spawnOn(this.#laptop, 'ssh', this.#sshArgs);
    await untilListening(this.#laptop, this.port, this.#ssh);
  }

  async close(): Promise<void> {
    if (this.#ssh !== null) await terminate(this.#ssh);
  }

  async end(): Promise<void> {
    await this.close();
    await terminate(this.#sshd);
  }
}

function spawnOn(host: NetworkHost | undefined, file: string, args: readonly string[]): ChildProcess {
  return host?.spawn(file, args) ?? spawnGroup(file, args);
}

async function untilListening(
  host: NetworkHost | undefined,
  port: number,
  child: ChildProcess,
): Promise<void> {
  const deadline = performance.now() + START_MS;
  while (child.exitCode === null && performance.now() < deadline) {
    const args = ['-z', '127.0.0.1', String(port)];
    const { code } = await (host?.run('nc', args) ?? run('nc', args));
    if (code === 0) return;
    await delay(50);
  }
  throw new Error(`${child.spawnargs.join(' ')} does not listen; exit code ${child.exitCode}`);
}
