import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { isatty } from 'node:tty';
import {
  dial,
  formatEndpoint,
  JumpHostError,
  NOT_FORWARDED,
  ProxyError,
  type SocksProxy,
} from '@vivarium/client';
import type { SshTarget } from '@vivarium/config';
import { hasCode, nullIfSystemError, reservePrivateSocket } from '@vivarium/platform';
import { type FaultPatterns, failureIn, serverError, type TunnelFailure, tunnelFailure } from './faults.ts';
import type { Transport, TunnelAttempt, TunnelLink } from './managed-tunnel.ts';
import { sleep, TunnelProcess } from './program.ts';
import { LOOPBACK, waitForConnection } from './tunnel-stream.ts';

const LISTENING_POLL_MS = 50;
/** Time for the message of `ssh` about a connection that it has closed, ms. */
const EXPLAIN_MS = 200;

/** None of these concerns host keys or logins, which the user's configuration alone decides. */
const OPTIONS = [
  // The forward of a shared connection would outlive Vivarium.
  'ControlPath=none',
  'ClearAllForwardings=no',
  // Another session may hold the ports that the user's configuration forwards.
  'ExitOnForwardFailure=no',
  'LogLevel=INFO',
  'ServerAliveInterval=3',
  'ServerAliveCountMax=3',
];

/** `ssh` passes `-F` to the earlier hops of a ProxyJump, but not `-o`. The first value of an option counts. */
const BATCH_CONFIG = 'BatchMode yes\nInclude ~/.ssh/config\nInclude /etc/ssh/ssh_config\n';

const FAULTS: FaultPatterns = [
  ['sshChangedKey', /REMOTE HOST IDENTIFICATION HAS CHANGED|REVOKED HOST KEY/],
  ['sshUnknownKey', /Host key verification failed/],
  [
    'sshLogin',
    /Permission denied(?: \(.*\)|(?=, please))|Too many authentication failures|Authentication failed/,
  ],
  // With ProxyJump, an earlier hop reports why it did not connect to the jump host.
  ['sshHopForbidden', /(?<=open failed: )administratively prohibited/],
  ['sshUnreachable', /(?<=open failed: )connect failed.*/],
  [
    'sshUnreachable',
    /Could not resolve hostname|(?:Connection|Operation) (?:timed out|refused|reset|closed)|No route to host|Network is (?:unreachable|down)|not responding|closed by remote host|Broken pipe/,
  ],
];

/** PAM refuses an account by closing the connection. Before the greeting, ssh names `exchange_identification` too. */
const DROPPED_LOGIN = /Connection closed by (?!UNKNOWN)\S+ port \d+/;

/** Reaches servers through `ssh -D`, so that the jump host resolves their names. */
export class SshTransport implements Transport {
  readonly kind = 'ssh';
  readonly name: string;
  readonly #destination: readonly string[];
  #droppedLogins = 0;
  /** Set if this `ssh` cannot listen on a Unix socket, such as the Windows build when called from WSL. */
  #needsPort = false;

  constructor({ destination, port }: SshTarget) {
    this.name = port === null ? destination : `${destination}:${port}`;
    this.#destination = [...(port === null ? [] : ['-p', String(port)]), '--', destination];
  }

  async start(attempt: TunnelAttempt): Promise<TunnelLink> {
    const { signal } = attempt;
    // While `vivarium cli` reads keys, it would take a password for a command.
    const usesTerminal = isatty(0) ? !process.stdin.isRaw : isatty(2);
    const settings = await this.#readSettings(signal);
    const options = optionsFor(settings, usesTerminal).flatMap((each) => ['-o', each]);
    // A program that only imitates OpenSSH's flags may not support Unix sockets.
    const canUseSocket = !this.#needsPort && /^streamlocalbind/m.test(settings);
    const socket = canUseSocket ? await reservePrivateSocket() : null;
    const proxy = { host: LOOPBACK, port: socket === null ? await freePort() : 0, socketPath: socket?.path };
    if (socket !== null && options.includes('BatchMode=yes') && /^proxyjump /m.test(settings))
      options.push(...(await this.#batchConfig(`${socket.path}.config`, settings, signal)));
    const args = ['-N', '-D', socket?.path ?? formatEndpoint(proxy), ...options, ...this.#destination];
    let isListening = false;
    const ssh: TunnelProcess = new TunnelProcess('ssh', args, {
      signal,
      usesTerminal,
      onErrors(text) {
        if (cannotListen(text, proxy)) ssh.stop();
        // A login can ask for a touch of a security key, or for a visit to an address.
        if (usesTerminal && !isListening && /user presence|try again|https:/.test(text))
          process.stderr.write(text);
      },
    });
    void ssh.ended.then(() => socket?.remove());
    while (!isListening && !ssh.hasEnded) {
      await sleep(LISTENING_POLL_MS);
      signal.throwIfAborted();
      const probe = socket === null ? dial(proxy) : connect(socket.path);
      isListening = Boolean((await waitForConnection(probe, signal).catch(nullIfSystemError))?.destroy());
    }
    if (!isListening) {
      if (socket === null || !cannotListen(ssh.errors, proxy)) throw this.#whyNotStarted(ssh);
      this.#needsPort = true;
      return this.start(attempt);
    }
    void ssh.ended.then(() => attempt.fail(this.#whyEnded(ssh)));
    // A mistyped password before a successful login must not explain a later failure.
    ssh.errors = '';
    this.#droppedLogins = 0;
    return this.#linkOf(ssh, proxy, attempt);
  }

  #linkOf(ssh: TunnelProcess, proxy: SocksProxy, attempt: TunnelAttempt): TunnelLink {
    const reached = new Set<string>();
    return {
      connect: async (server, signal) => {
        const address = formatEndpoint(server);
        const readNewErrors = ssh.markErrors();
        try {
          const connection = await waitForConnection(dial(server, { proxy }), signal);
          reached.add(address);
          return { connection };
        } catch (error) {
          if (error instanceof ProxyError || !reached.has(address))
            await Promise.race([ssh.ended, sleep(EXPLAIN_MS)]);
          if (error instanceof ProxyError) attempt.fail(this.#whyEnded(ssh));
          attempt.signal.throwIfAborted();
          if (!hasCode(error, NOT_FORWARDED)) throw error;
          const cause = commonCause(readNewErrors());
          if (!cause.includes('administratively prohibited')) throw new JumpHostError(this.name, cause);
          if (reached.has(address)) throw new JumpHostError(this.name, '');
          if (reached.size === 0) throw tunnelFailure('sshForbidden', this.name);
          throw serverError(
            'EFORWARD',
            `${this.name} does not allow forwarding to it; ask its administrator about PermitOpen`,
          );
        }
      },
    };
  }

  /**
   * Returns the flags that keep earlier hops from trying empty passwords. There are none if the file would change
   * another setting, as with an `ssh` that has its configuration elsewhere.
   */
  async #batchConfig(file: string, settings: string, signal: AbortSignal): Promise<string[]> {
    const flags = ['-F', file];
    const changed = await writeFile(file, BATCH_CONFIG)
      .then(() => this.#readSettings(signal, flags))
      // Without the file, the start reports any fault that is not the file's.
      .catch(() => '');
    // Debian's ssh derives ServerAliveInterval from BatchMode.
    const others = (text: string): string => text.replace(/^(?:batchmode|serveraliveinterval) .*$/gm, '');
    return others(changed) === others(settings) ? flags : [];
  }

  /** Returns the user's settings for this host. `ssh -G` does not connect. */
  async #readSettings(signal: AbortSignal, flags: readonly string[] = []): Promise<string> {
    const output: string[] = [];
    const ssh = new TunnelProcess('ssh', ['-G', ...flags, ...this.#destination], {
      signal,
      onOutput: (text) => output.push(text),
    });
    if (!(await ssh.ended)) throw this.#failureOf(ssh);
    return output.join('');
  }

  #whyNotStarted(ssh: TunnelProcess): TunnelFailure {
    const dropped = ssh.errors.includes('exchange_identification') ? null : DROPPED_LOGIN.exec(ssh.errors);
    this.#droppedLogins = dropped === null ? 0 : this.#droppedLogins + 1;
    // Once, it may have been a restart of the jump host.
    return this.#droppedLogins > 1
      ? tunnelFailure('sshLogin', this.name, dropped?.[0])
      : this.#failureOf(ssh);
  }

  /** Once the tunnel is up, the lines about channels concern single servers. */
  #whyEnded({ errors }: TunnelProcess): TunnelFailure {
    return this.#failureOf({
      isMissing: false,
      errors: errors.replace(/^channel \d+: open failed.*$/gm, ''),
    });
  }

  #failureOf({ isMissing, errors }: Pick<TunnelProcess, 'isMissing' | 'errors'>): TunnelFailure {
    return isMissing
      ? tunnelFailure('sshMissing', this.name)
      : failureIn(errors, this.name, FAULTS, 'sshOther');
  }
}

function cannotListen(errors: string, { port, socketPath }: SocksProxy): boolean {
  if (socketPath === undefined) return errors.includes(`cannot listen to port: ${port}`);
  return errors
    .split('\n')
    .some((line) => line.includes(socketPath) && /^(?:unix_listener|Bad dynamic)/.test(line));
}

/** The messages of `ssh` about failed connections name no address, so they count only if all have the same cause. */
function commonCause(errors: string): string {
  const lines = errors.matchAll(/^channel \d+: open failed: (?:connect failed: )?(\P{Cc}{1,200})/gmu);
  const [cause = '', ...others] = new Set([...lines].map(([, text]) => text));
  return others.length === 0 ? cause : '';
}

function optionsFor(settings: string, usesTerminal: boolean): string[] {
  const options = [...OPTIONS];
  if (!usesTerminal && process.env.SSH_ASKPASS === undefined) options.push('BatchMode=yes');
  // OpenSSH before 8.7 rejects this option.
  if (/^forkafterauthentication yes/m.test(settings)) options.push('ForkAfterAuthentication=no');
  if (/^connecttimeout \d/m.test(settings)) return options;
  // The timeout includes the login at an earlier hop, for which somebody may have to type a password.
  return [...options, `ConnectTimeout=${/^proxy(?:jump|command) /m.test(settings) ? 60 : 5}`];
}

/** `ssh -D` cannot choose a port itself. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, LOOPBACK);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
