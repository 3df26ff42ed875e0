import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { freePort, freshDirectory, run } from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { Container, commandOf, instructions, READY_MS, type Replaced } from './container.ts';
import { type Host, type Hosts, hostsFor } from './ensemble-hosts.ts';
import { checkManifests } from './manifests.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const text = (path: string): string => readFileSync(join(root, path), 'utf8');
const ENTRYPOINT = commandOf('ENTRYPOINT');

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
      const container = new Container(name, hosts.members[index]!, settings.replaced, image);
      await container.create();
      await container.start([...ENTRYPOINT, ...command]);
      if (command[0] === 'dashboard') page = container;
      else members.push(container);
    }
    let leader: Container | undefined;
    await report.check('docker-compose.yml and kubernetes.yaml fit their schemas', () =>
      checkManifests(text('apps/server/container/kubernetes.yaml')),
    );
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
    await likeOfficial(report, hosts, settings, image);
    await report.check('the configuration is written for any command', () =>
      writesConfiguration(hosts.members[0]!, image),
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
  mkdirSync(join(folder, 'tmp'));
  const steps = instructions(1, 'RUN').map((step) =>
    step.replace(/(?<!\w)\/(tmp|vivarium)\b/g, `${folder}/$1`),
  );
  for (const step of steps) {
    const { code, stdout, stderr } = await run('sh', ['-ec', step], { cwd: root, timeoutMs: 600_000 });
    if (code !== 0) throw new Error(`${step}: exit code ${code}\n${stdout}\n${stderr}`);
  }
  return `${folder}/vivarium`;
}

/** Health checks of compose files for the official image. */
const HEALTH_CHECKS = [
  'echo ruok | nc -w 2 localhost 2181 | grep imok',
  'echo srvr | nc -q 1 localhost 2181 | grep Mode',
  'nc -z localhost 2181',
  'wget -q --no-proxy -O - http://localhost:8080/commands/ruok | grep ruok',
  'zkServer.sh status',
  './bin/zkServer.sh status',
  'bin/zkCli.sh -server localhost:2181 ls / | grep zookeeper',
  'zkCli.sh -server localhost:2181 ls / | grep zookeeper',
];

/**
 * Starts three servers as people start the official image: the first by the default command, the second by the manifest
 * official-image.yaml. The third cannot write to /conf, and finds its id by its name if it has a host of its own.
 */
async function likeOfficial(
  report: SuiteReport,
  hosts: Hosts,
  settings: Settings,
  image: string,
): Promise<void> {
  const three = hosts.members.slice(0, 3);
  const servers = three.map(
    ({ peerAddress, clientPort }, at) => `server.${at + 1}=${peerAddress};${clientPort}`,
  );
  const pod = parse(text('e2e/interop/suites/official-image.yaml'));
  const { command, startupProbe, livenessProbe, readinessProbe } = pod.spec.containers[0];
  const isApart = settings.replaced.length === 0;
  const ids = [
    { ZOO_MY_ID: '1' },
    { HOSTNAME: pod.metadata.name },
    isApart ? { HOSTNAME: three[2]!.name } : { ZOO_MY_ID: '3' },
  ];
  const containers: Container[] = [];
  try {
    for (const [at, host] of three.entries()) {
      const adminPort = isApart ? 8080 : await freePort();
      const replaced: Replaced = [
        ['localhost 2181', `localhost ${host.clientPort}`],
        ['localhost:2181', `localhost:${host.clientPort}`],
        ['localhost:8080', `localhost:${adminPort}`],
      ];
      const container = new Container(`official-${at + 1}`, host, replaced, image, {
        ZOO_SERVERS: servers.join(' '),
        ZOO_4LW_COMMANDS_WHITELIST: 'srvr, ruok',
        ZOO_CFG_EXTRA: `admin.serverAddress=127.0.0.1 admin.serverPort=${adminPort}`,
        ...ids[at],
      });
      containers.push(container);
      await container.create();
      if (at === 2) await container.output(['chmod', '555', '/conf']);
      await container.start(at === 1 ? command : [...ENTRYPOINT, ...commandOf('CMD')]);
    }
    await report.check('servers start with the variables of the official image, and leave root', async () => {
      for (const container of containers) await container.untilHealthy();
      const modes = await Promise.all(
        containers.map((container, at) =>
          container.mode(`${at === 2 ? '/data/generated-conf' : '/conf'}/zoo.cfg`),
        ),
      );
      if (modes.toSorted().join() !== 'follower,follower,leader') throw new Error(`modes: ${modes}`);
      for (const { name, hasLeftRoot } of containers)
        if (!hasLeftRoot) throw new Error(`${name} runs as root`);
    });
    await report.check('the probes of a manifest that calls /docker-entrypoint.sh pass', async () => {
      for (const { exec } of [startupProbe, livenessProbe, readinessProbe])
        await containers[1]!.untilHealthy(exec.command);
    });
    for (const check of HEALTH_CHECKS)
      await report.check(check, () => containers[0]!.untilHealthy(['sh', '-c', check]));
    await report.check('health checks fail when the servers have ended', async () => {
      for (const container of containers) await container.stop();
      for (const check of [commandOf('HEALTHCHECK'), livenessProbe.exec.command])
        if (await containers[1]!.passes(check)) throw new Error(`${check} passes`);
    });
  } finally {
    for (const container of containers) container.kill();
  }
}

/** Checks that zoo.cfg and myid are written for a command that is no server, and for none. */
async function writesConfiguration(host: Host, image: string): Promise<void> {
  const print = 'cat "$ZOO_DATA_DIR/myid" && grep tickTime /conf/zoo.cfg';
  for (const command of [
    [...ENTRYPOINT, 'sh', '-c', print],
    ['sh', '-c', `/docker-entrypoint.sh && ${print}`],
  ]) {
    const container = new Container('shell', host, [], image, { ZOO_MY_ID: '7', ZOO_TICK_TIME: '500' });
    await container.create();
    const printed = await container.output(command);
    if (printed !== '7\ntickTime=500\n') throw new Error(`${command.join(' ')}: ${printed}`);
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
  readonly replaced: Replaced;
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
    ['127.0.0.1:8080 127.0.0.1:8443', `127.0.0.1:${pagePort}`],
  ];
  for (const [at, name] of names.entries()) {
    const { peerAddress, clientPort } = members[at]!;
    replaced.push([`${name}:2888:3888`, peerAddress], [`${name}:2181`, `127.0.0.1:${clientPort}`]);
  }
  return { replaced, pagePort };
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
