import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePort, freshDirectory, run, vivariumScript } from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { type Host, type Hosts, hostsFor } from './ensemble-hosts.ts';
import { checkManifests } from './manifests.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const text = (path: string): string => readFileSync(join(root, path), 'utf8');
const READY_MS = 60_000;

/**
 * Tests the container setup without Docker. Runs the commands of the Dockerfile and of docker-compose.yml as plain
 * processes, each service in its own network namespace if possible. Then starts the servers as documented for
 * ZooKeeper's official Docker image.
 */
export const containersSuite: Suite = { name: 'containers', run: compose };

async function compose(report: SuiteReport): Promise<void> {
  const image = await buildImage();
  const services = servicesOf(text('docker-compose.yml'));
  const hosts = await hostsFor([...services.keys()]);
  report.note(`${[...services.keys()].join(', ')}, ${hosts.description}`);
  const members: Container[] = [];
  let page: Container | null = null;
  try {
    const settings = await settingsFor([...services.keys()], hosts);
    for (const [index, [name, command]] of [...services].entries()) {
      const container = new Container(name, hosts.members[index]!, settings, image);
      await container.start(command);
      if (command[0] === 'dashboard') page = container;
      else members.push(container);
    }
    let leader: Container | undefined;
    await report.check('docker-compose.yml and kubernetes.yaml fit their schemas', checkManifests);
    await report.check('one leads, two follow, one observes', async () => {
      const modes = await untilModes(members);
      leader = members[modes.indexOf('leader')];
    });
    await report.check(
      'the page shows all of them, and the leader that zkServer.sh status names',
      async () => {
        const { up, leads } = await onThePage(page!, settings.pagePort);
        const addresses = members.map(({ host }) => `${host.name}:${host.clientPort}`);
        if (up.toSorted().join() !== addresses.toSorted().join()) throw new Error(`up: ${up}`);
        if (leads.join() !== `${leader?.host.name}:${leader?.host.clientPort}`)
          throw new Error(`leads: ${leads}`);
      },
    );
    await report.check('the health checks pass', async () => {
      for (const container of [...members, page!]) await container.untilHealthy();
    });
    await report.check('each ends when it is told to', async () => {
      for (const container of [...members, page!]) await container.stop();
    });
    await report.check('servers start with the variables of the official image', () =>
      likeOfficial(hosts, settings, image),
    );
  } finally {
    for (const container of members) container.kill();
    page?.kill();
    await hosts.remove();
  }
}

/** Runs the commands of the Dockerfile's first stage, and returns the folder that the second stage copies. */
async function buildImage(): Promise<string> {
  const folder = freshDirectory('image');
  const [build = ''] = text('apps/server/Dockerfile')
    .split(/^(?=FROM )/m)
    .slice(1);
  mkdirSync(join(folder, 'tmp'));
  const steps = [...build.matchAll(/^RUN (.*)$/gm)].map(([, step]) =>
    step!.replace(/(?<!\w)\/(tmp|vivarium)\b/g, `${folder}/$1`),
  );
  for (const step of steps) {
    const { code, stdout, stderr } = await run('sh', ['-ec', step], { cwd: root, timeoutMs: 600_000 });
    if (code !== 0) throw new Error(`${step}: exit code ${code}\n${stdout}\n${stderr}`);
  }
  return `${folder}/vivarium`;
}

/**
 * Starts three servers as documented for the official Docker image. If the servers have separate hosts, the third gets
 * no ZOO_MY_ID and must find its id by its host name.
 */
async function likeOfficial(hosts: Hosts, settings: Settings, image: string): Promise<void> {
  const three = hosts.members.slice(0, 3);
  const servers = three.map(
    ({ peerAddress, clientPort }, at) => `server.${at + 1}=${peerAddress};${clientPort}`,
  );
  const containers = three.map((host, at) => new Container(`official-${at + 1}`, host, settings, image));
  try {
    for (const [at, container] of containers.entries()) {
      const isFound = at === 2 && settings.replaced.length === 0;
      await container.start(['zkServer.sh', 'start-foreground'], {
        ZOO_SERVERS: servers.join(' '),
        ZOO_4LW_COMMANDS_WHITELIST: 'srvr,ruok',
        ...(isFound ? { HOSTNAME: container.host.name } : { ZOO_MY_ID: `${at + 1}` }),
      });
    }
    for (const container of containers) await container.untilHealthy();
    const modes = await Promise.all(containers.map((container) => container.mode('conf/zoo.cfg')));
    if (modes.toSorted().join() !== 'follower,follower,leader') throw new Error(`modes: ${modes}`);
    for (const container of containers) await container.stop();
  } finally {
    for (const container of containers) container.kill();
  }
}

/**
 * Returns the command of each service, in file order. Our docker-compose.yml is simple enough to be read line by
 * line.
 */
function servicesOf(composed: string): Map<string, string[]> {
  const found = new Map<string, string[]>();
  let service = '';
  for (const line of composed.split('\n')) {
    service = /^ {2}([a-z0-9]+):$/.exec(line)?.[1] ?? service;
    const command = /^ {4}command: (\[.*\])$/.exec(line)?.[1];
    if (command !== undefined) found.set(service, JSON.parse(command));
  }
  return found;
}

/** Addresses and ports to substitute in the image's files and commands, so that they work without a container. */
interface Settings {
  readonly replaced: readonly (readonly [string, string])[];
  readonly pagePort: number;
}

/**
 * Returns the addresses and ports to substitute in the image's files and commands. If each process has its own host, no
 * port is replaced. If the processes share a host, all ports are replaced.
 */
async function settingsFor(names: readonly string[], { members }: Hosts): Promise<Settings> {
  const apart = members.every(({ name }, at) => name === names[at]);
  if (apart) return { replaced: [], pagePort: 8080 };
  const pagePort = await freePort();
  const replaced: [string, string][] = [
    ['--port 8080', `--port ${pagePort}`],
    ['127.0.0.1:8080', `127.0.0.1:${pagePort}`],
  ];
  for (const [at, name] of names.entries()) {
    const { peerAddress, clientPort } = members[at]!;
    replaced.push([`${name}:2888:3888`, peerAddress], [`${name}:2181`, `127.0.0.1:${clientPort}`]);
  }
  return { replaced, pagePort };
}

class Container {
  readonly name: string;
  readonly host: Host;
  readonly #dir: string;
  readonly #settings: Settings;
  /** The local folder that stands in for /vivarium in the Docker image. */
  readonly #image: string;
  #pid = 0;

  constructor(name: string, host: Host, settings: Settings, image: string) {
    this.name = name;
    this.host = host;
    this.#settings = settings;
    this.#image = image;
    this.#dir = freshDirectory(`container-${name}`);
  }

  get log(): string {
    return readFileSync(join(this.#dir, 'log'), 'utf8');
  }

  async start(command: readonly string[], more: Readonly<Record<string, string>> = {}): Promise<void> {
    for (const folder of ['data', 'datalog', 'conf']) mkdirSync(join(this.#dir, folder));
    const clientPort: readonly [string, string] = ['clientPort=2181', `clientPort=${this.host.clientPort}`];
    const config = this.#here(text('apps/server/container/zoo.cfg'), clientPort);
    writeFileSync(join(this.#dir, 'zoo.cfg'), config.replace(/(?<==)\/data(log)?\b/g, `${this.#dir}/data$1`));
    for (const name of ['entrypoint.sh', 'health.sh']) {
      const script = readFileSync(join(this.#image, 'apps/server/container', name), 'utf8')
        .replaceAll('/vivarium/apps/server/container', this.#dir)
        .replaceAll('/vivarium/apps', `${this.#image}/apps`);
      writeFileSync(join(this.#dir, name), this.#here(script));
    }
    const words = command.map((word) => `'${this.#here(word)}'`).join(' ');
    const line = `exec sh entrypoint.sh ${words} >log 2>&1 </dev/null & echo $!`;
    const options = { cwd: this.#dir, env: { ...this.#env, ...more }, leavesServer: true };
    const { stdout } = await this.host.run('bash', ['-c', line], options);
    this.#pid = Number(stdout);
  }

  get #env(): Record<string, string> {
    const folder = (name: string): string => join(this.#dir, name);
    return {
      ZOO_CONF_DIR: folder('conf'),
      ZOO_DATA_DIR: folder('data'),
      ZOO_DATA_LOG_DIR: folder('datalog'),
    };
  }

  #here(written: string, ...more: readonly (readonly [string, string])[]): string {
    return [...this.#settings.replaced, ...more].reduce(
      (all, [from, to]) => all.replaceAll(from, to),
      written,
    );
  }

  async mode(config = 'zoo.cfg'): Promise<string | undefined> {
    const { code, stdout } = await this.host.run(vivariumScript, ['status', join(this.#dir, config)]);
    return code === 0 ? /^Mode: (\S+)$/m.exec(stdout)?.[1] : undefined;
  }

  /** Repeats the health check of the image until it passes. */
  async untilHealthy(): Promise<void> {
    const deadline = performance.now() + READY_MS;
    for (;;) {
      const health = join(this.#dir, 'health.sh');
      const { code, stdout, stderr } = await this.host.run('sh', [health], { env: this.#env });
      if (code === 0) return;
      if (performance.now() > deadline) throw new Error(`${this.name}: ${stdout}${stderr}\n${this.log}`);
      await delay(500);
    }
  }

  async stop(): Promise<void> {
    process.kill(this.#pid, 'SIGTERM');
    const deadline = performance.now() + READY_MS;
    while (this.#runs()) {
      if (performance.now() > deadline) throw new Error(`${this.name} does not end\n${this.log}`);
      await delay(50);
    }
  }

  #runs(): boolean {
    try {
      return process.kill(this.#pid, 0);
    } catch {
      return false;
    }
  }

  kill(): void {
    if (this.#pid !== 0 && this.#runs()) process.kill(this.#pid, 'SIGKILL');
  }
}

async function untilModes(members: readonly Container[]): Promise<(string | undefined)[]> {
  const deadline = performance.now() + READY_MS;
  for (;;) {
    const modes = await Promise.all(members.map((member) => member.mode()));
    if (modes.toSorted().join() === 'follower,follower,leader,observer') return modes;
    if (performance.now() > deadline)
      throw new Error(members.map(({ name, log }, at) => `${name}: ${modes[at]}\n${log}`).join('\n'));
    await delay(100);
  }
}

/** Signs in with the URL from the container's log, and polls the metrics until all members are up and one leads. */
async function onThePage(page: Container, port: number): Promise<{ up: string[]; leads: string[] }> {
  const deadline = performance.now() + READY_MS;
  let address: string | undefined;
  while (address === undefined) {
    address = /http:\/\/127\.0\.0\.1:\d+\/enter\?token=[\w-]+/.exec(page.log)?.[0];
    if (performance.now() > deadline) throw new Error(page.log);
    await delay(50);
  }
  const { stdout, stderr } = await page.host.run(process.execPath, [
    '--input-type=module',
    '-e',
    ASKS,
    address,
  ]);
  const named = (family: string): string[] =>
    [...stdout.matchAll(new RegExp(`^vivarium_member_${family}\\{.*name="([^"]+)"\\} 1$`, 'gm'))].map(
      (match) => match[1]!,
    );
  if (new URL(address).port !== String(port) || stdout === '')
    throw new Error(`${address}\n${stderr}${page.log}`);
  return { up: named('up'), leads: named('leader') };
}

const ASKS = `
const address = process.argv[1];
const entered = await fetch(address, { redirect: 'manual' });
const cookie = entered.headers.getSetCookie()[0].split(';')[0];
const until = performance.now() + ${READY_MS};
for (;;) {
  const text = await (await fetch(new URL('/metrics', address), { headers: { cookie } })).text();
  const isKnown = (text.match(/^vivarium_member_up{.*} 1$/gm) ?? []).length === 4 && /^vivarium_member_leader{.*} 1$/m.test(text);
  if (isKnown || performance.now() > until) {
    console.log(text);
    break;
  }
  await new Promise((resolve) => setTimeout(resolve, 100));
}
`;
