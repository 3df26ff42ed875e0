import type { ChildProcess } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory, run } from '../../../harness/index.ts';
import { forward, kill, NetworkHost } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { Laptop } from './laptop.ts';

export const PASSWORD = 'open-sesame';
/** The accounts exist only in the mount namespace of sshd. */
const SSHD =
  'mount --bind passwd /etc/passwd; exec /usr/sbin/sshd -D -f "$PWD/sshd_config" -E "$PWD/sshd.log"';

/**
 * OpenSSH's server with the users `ada`, `bob` who may not forward, and `eve` who may reach only the first port. The
 * laptop's `ssh` knows it as `jump`, and with one fault each as `unknown`, `changed` and `keyless`.
 */
export class JumpHost {
  readonly host: NetworkHost;
  readonly laptop: Laptop;
  readonly #folder = freshDirectory('jump');
  #sshd: ChildProcess | undefined;

  private constructor(host: NetworkHost, laptop: NetworkHost) {
    this.host = host;
    this.laptop = new Laptop(laptop, { PATH: `${this.#folder}:${process.env.PATH}`, SSH_ASKPASS: undefined });
  }

  /** @param ports the loopback ports of this machine that the jump host has as its own */
  static async before(ports: readonly number[]): Promise<JumpHost> {
    const hub = await NetworkHost.hub();
    const jump = new JumpHost(await hub.attach(2), await hub.attach(3));
    for (const port of ports) forward({ host: jump.host, port }, { port });
    await jump.#configure(ports);
    await jump.start();
    return jump;
  }

  /** Counts all users, so that a tunnel that should have ended shows too. */
  get refusedLogins(): number {
    return readFileSync(this.#file('sshd.log'), 'utf8').split('by authenticating user').length - 1;
  }

  admitKey(isAdmitted: boolean): void {
    copyFileSync(this.#file(isAdmitted ? 'user.pub' : 'host.pub'), this.#file('authorized'));
  }

  async start(): Promise<void> {
    const args = ['--pid', '--kill-child', 'sh', '-ec', SSHD];
    this.#sshd = this.host.spawn('unshare', args, { cwd: this.#folder, stdio: 'ignore' });
    await until('sshd', async () => (await this.host.run('ss', ['-Hltn'])).stdout.includes(':22 '), 60_000);
  }

  /** Ends the server with all its sessions. */
  async stop(): Promise<void> {
    if (this.#sshd !== undefined) await kill(this.#sshd);
  }

  #file(name: string): string {
    return join(this.#folder, name);
  }

  async #configure([first = 2181]: readonly number[]): Promise<void> {
    const file = (name: string): string => this.#file(name);
    const write = (name: string, ...lines: string[]): void =>
      writeFileSync(file(name), `${lines.join('\n')}\n`, { mode: 0o700 });
    for (const key of ['host', 'user'])
      await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', file(key)]);
    const hash = (await run('openssl', ['passwd', '-6', PASSWORD])).stdout.trim();
    this.admitKey(true);
    mkdirSync('/run/sshd', { recursive: true, mode: 0o755 });
    write(
      'passwd',
      ...['ada', 'bob', 'eve'].map((user) => `${user}:${hash}:0:0::/:/bin/false`),
      'sshd:*:100:100::/:/bin/false',
    );
    write(
      'sshd_config',
      `HostKey ${file('host')}`,
      `AuthorizedKeysFile ${file('authorized')}`,
      'PermitRootLogin yes',
      'PidFile none',
      'StrictModes no',
      'Match User bob',
      'AllowTcpForwarding no',
      'Match User eve',
      `PermitOpen 127.0.0.1:${first}`,
    );
    write('known', `jump ${readFileSync(file('host.pub'))}`, `changed ${readFileSync(file('user.pub'))}`);
    write(
      'config',
      'Host unknown\nHostKeyAlias unknown',
      'Host changed\nHostKeyAlias changed',
      'Host keyless\nPubkeyAuthentication no',
      `Host *\nHostName ${this.host.address}\nHostKeyAlias jump\nIdentityFile ${file('user')}\nIdentityAgent none`,
      `UserKnownHostsFile ${file('known')}\nGlobalKnownHostsFile none`,
      // Common settings that must not get in the way.
      `LogLevel QUIET\nGatewayPorts yes\nControlMaster auto\nControlPersist yes\nControlPath ${file('shared')}`,
    );
    write('ssh', '#!/bin/sh', `exec /usr/bin/ssh -F '${file('config')}' "$@"`);
  }
}
