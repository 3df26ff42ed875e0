import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { run, spawnGroup } from './children.ts';
import { freePort } from './free-port.ts';
import { fetchJars } from './maven-jars.ts';
import { freshDirectory } from './work-directory.ts';

const VERSION = '3.9.1';
const JAVA = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const QUIET = '-Dorg.slf4j.simpleLogger.defaultLogLevel=error';
const TOOL_MS = 120_000;

/** A partition of a topic, as described by Kafka's own tool. */
export interface DescribedPartition {
  readonly partition: number;
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** Runs Kafka brokers in ZooKeeper mode, and Kafka's own tools. */
export class KafkaCluster {
  readonly #classPath: string;
  readonly #brokers: ReadonlyMap<number, { readonly dir: string; readonly port: number }>;
  readonly #processes = new Map<number, ChildProcess>();

  private constructor(
    classPath: string,
    brokers: ReadonlyMap<number, { readonly dir: string; readonly port: number }>,
  ) {
    this.#classPath = classPath;
    this.#brokers = brokers;
  }

  static async start(zookeeper: string, ids: readonly number[]): Promise<KafkaCluster> {
    const jars = await fetchJars(`kafka-${VERSION}`, [
      `org.apache.kafka:kafka_2.13:${VERSION}`,
      `org.apache.kafka:kafka-tools:${VERSION}`,
      'org.slf4j:slf4j-simple:1.7.36',
    ]);
    const brokers = new Map<number, { readonly dir: string; readonly port: number }>();
    for (const id of ids) brokers.set(id, { dir: freshDirectory(`kafka-${id}`), port: await freePort() });
    const cluster = new KafkaCluster(join(jars, '*'), brokers);
    for (const [id, { dir, port }] of brokers) {
      writeFileSync(join(dir, 'server.properties'), settings({ id, dir, port, zookeeper }));
      cluster.startBroker(id);
    }
    return cluster;
  }

  get bootstrap(): string {
    return [...this.#brokers.values()].map(({ port }) => `127.0.0.1:${port}`).join(',');
  }

  startBroker(id: number): void {
    const broker = this.#brokers.get(id);
    if (broker === undefined) throw new Error(`there is no broker ${id}`);
    const log = openSync(join(broker.dir, 'log'), 'a');
    const args = [...JAVA, '-cp', this.#classPath, 'kafka.Kafka', join(broker.dir, 'server.properties')];
    this.#processes.set(id, spawnGroup('java', args, { stdio: ['ignore', log, log] }));
    closeSync(log);
  }

  async killBroker(id: number, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const process = this.#processes.get(id);
    if (process === undefined) throw new Error(`broker ${id} does not run`);
    this.#processes.delete(id);
    if (process.exitCode !== null) return;
    const ended = once(process, 'exit');
    process.kill(signal);
    await ended;
  }

  /** Runs one of Kafka's tools and returns its output. */
  async tool(name: string, ...args: readonly string[]): Promise<string> {
    const all = [...JAVA, QUIET, '-cp', this.#classPath, `org.apache.kafka.tools.${name}`];
    const { code, stdout, stderr } = await run(
      'java',
      [...all, '--bootstrap-server', this.bootstrap, ...args],
      {
        timeoutMs: TOOL_MS,
      },
    );
    if (code !== 0) throw new Error(`${name} ${args.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  async describe(topic: string): Promise<DescribedPartition[]> {
    const text = await this.tool('TopicCommand', '--describe', '--topic', topic);
    const ids = (list: string | undefined): number[] => (list ?? '').split(',').filter(Boolean).map(Number);
    return [...text.matchAll(/Partition: (\d+)\s+Leader: (\S+)\s+Replicas: ([\d,]*)\s+Isr: ([\d,]*)/g)].map(
      ([, partition, leader, replicas, isr]) => ({
        partition: Number(partition),
        leader: Number(leader),
        replicas: ids(replicas),
        isr: ids(isr),
      }),
    );
  }

  /**
   * Sends numbered records until `stop` is called. `stop` resolves with the records that all in-sync replicas have
   * acknowledged.
   */
  produce(topic: string, perSecond: number): { stop(): Promise<ReadonlySet<string>> } {
    const name = 'org.apache.kafka.tools.VerifiableProducer';
    const args = ['--bootstrap-server', this.bootstrap, '--topic', topic];
    const process = spawnGroup(
      'java',
      [...JAVA, QUIET, '-cp', this.#classPath, name, ...args, '--acks', '-1', '--throughput', `${perSecond}`],
      { stdio: ['ignore', 'pipe', 'ignore'] },
    );
    const acknowledged = new Set<string>();
    const ended = once(process, 'exit');
    if (process.stdout === null) throw new Error('the producer has no output');
    createInterface({ input: process.stdout }).on('line', (line) => {
      const value = /"producer_send_success".*"value":"(\d+)"|"value":"(\d+)".*"producer_send_success"/.exec(
        line,
      );
      if (value !== null) acknowledged.add((value[1] ?? value[2]) as string);
    });
    return {
      async stop() {
        process.kill('SIGTERM');
        await ended;
        return acknowledged;
      },
    };
  }

  logs(): string {
    return [...this.#brokers.values()].map(({ dir }) => readFileSync(join(dir, 'log'), 'utf8')).join('\n');
  }

  async end(): Promise<void> {
    await Promise.all([...this.#processes.keys()].map((id) => this.killBroker(id)));
  }
}

interface BrokerSettings {
  readonly id: number;
  readonly dir: string;
  readonly port: number;
  readonly zookeeper: string;
}

function settings({ id, dir, port, zookeeper }: BrokerSettings): string {
  return `broker.id=${id}
listeners=PLAINTEXT://127.0.0.1:${port}
log.dirs=${join(dir, 'data')}
zookeeper.connect=${zookeeper}
zookeeper.session.timeout.ms=6000
num.network.threads=2
num.io.threads=2
log.cleaner.dedupe.buffer.size=20000000
offsets.topic.num.partitions=3
offsets.topic.replication.factor=3
broker.rack=r${id}
`;
}
