import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import {
  fourLetterWord,
  installApacheVersion,
  prepareServer,
  type RunningServer,
  type ServerKind,
} from '../harness/index.ts';

/** Flags that save CPU time and memory, and a time in each line of the log. */
const JVM_FLAGS = [
  '-Xmx256m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Xshare:auto',
  '-Dorg.slf4j.simpleLogger.showDateTime=true',
  '"-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS"',
];
const ANSWER_MS = 2_000;

export interface MemberPorts {
  readonly client: number;
  readonly quorum: number;
  readonly election: number;
}

/** A server of a drill. Change `kind`, `config`, `jvmFlags` and `env` before it starts. */
export class DrillMember {
  readonly id: number;
  readonly dir: string;
  readonly ports: MemberPorts;
  readonly address: string;
  /** The folder `version-2` with snapshots and epoch files. */
  readonly snapshots: string;
  /** The folder `version-2` with transaction logs. */
  readonly txnLogs: string;
  readonly logFile: string;
  readonly config: Record<string, string>;
  readonly jvmFlags: string[] = [...JVM_FLAGS];
  readonly env: Record<string, string> = {};
  kind: ServerKind;
  #server: RunningServer | undefined;

  constructor(id: number, dir: string, ports: MemberPorts, kind: ServerKind) {
    this.id = id;
    this.dir = dir;
    this.ports = ports;
    this.kind = kind;
    this.address = `127.0.0.1:${ports.client}`;
    this.snapshots = join(dir, 'data', 'version-2');
    this.txnLogs = join(dir, 'txlog', 'version-2');
    this.logFile = join(dir, 'server.log');
    this.config = {
      clientPort: `${ports.client}`,
      dataLogDir: join(dir, 'txlog'),
      initLimit: '10',
      syncLimit: '5',
      maxClientCnxns: '60',
      'autopurge.purgeInterval': '1',
      'jvm.pause.monitor': 'true',
    };
    this.wipe();
  }

  get isRunning(): boolean {
    return this.#server?.pid !== undefined;
  }

  get server(): RunningServer {
    if (this.#server === undefined) throw new Error(`member ${this.id} was never started`);
    return this.#server;
  }

  /** Returns the value of this member's `server.N` line. */
  peerAddress(host = '127.0.0.1'): string {
    return `${host}:${this.ports.quorum}:${this.ports.election}`;
  }

  /** Leaves empty folders for snapshots and transaction logs. */
  wipe(): void {
    for (const folder of [this.snapshots, this.txnLogs]) {
      rmSync(folder, { recursive: true, force: true });
      mkdirSync(folder, { recursive: true });
    }
  }

  /** Writes zoo.cfg for the next start. */
  async prepare(): Promise<void> {
    const { kind, dir, config } = this;
    if (kind.startsWith('apache-')) await installApacheVersion(kind.slice('apache-'.length));
    const env = { JDK_JAVA_OPTIONS: this.jvmFlags.join(' '), ...this.env };
    this.#server = await prepareServer({ kind, dir, config, env });
  }

  /** Returns the reply to `srvr`; '' if there is none. */
  status(): Promise<string> {
    return fourLetterWord(this.ports.client, 'srvr', ANSWER_MS).catch(() => '');
  }

  /** Returns `leader`, `follower` or `standalone`; undefined while the member does not serve. */
  async mode(): Promise<string | undefined> {
    return /^Mode: (\w+)/m.exec(await this.status())?.[1];
  }

  async kill(): Promise<void> {
    await this.#server?.kill();
  }
}
