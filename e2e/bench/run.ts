import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { NEWEST_APACHE } from '../harness/apache-versions.ts';
import { installApacheVersion, isAvailable, removeWorkDirectories } from '../harness/index.ts';
import { measureBulk } from './bulk/run.ts';
import { loadCells } from './cells.ts';
import { measureClients } from './client-cell.ts';
import { measureDashboard } from './dashboard/run.ts';
import { measureDeploy } from './deploy.ts';
import { measureFailover, measureHandOver } from './failover-cell.ts';
import { Figures } from './figures.ts';
import { Generators } from './generators.ts';
import { measureLoadCell, prepareKeys, type Timing, warmUp } from './load-cells.ts';
import { measureReading } from './reading/run.ts';
import { measureSimulation } from './simulation-cell.ts';
import { measureChildren, measureNodes, measureSessions, measureStart, type Sizes } from './special-cells.ts';
import { type Subjects, startSubject } from './subject.ts';
import { measureTasks } from './tasks/run.ts';
import { measureWatching } from './watching/run.ts';

const HELP = `Measures Apache ZooKeeper ${NEWEST_APACHE} and ours in turn, in one run.
  bulk           instead: the dashboard's bulk writes on Apache 3.9.6, and another client's latency meanwhile
                 (cells: import, delete, shell; only if named: copy, undo, zip, cycle, command)
  client         instead: our client and those of the registry, which are installed in a temporary folder
  dashboard      instead: the page in a real Chromium, with three members (cells: start, rest, import, children, search,
                 activity, backup, pixel, value, busy, crowd, deaf, past, outage, team, fleet, sessions, tap, overview, far,
                 failover-cpu, failover-drawn, verdict, visit, latency, opening, status, subtree, delete, latest, names,
                 demo-start, first-use, first-bytes, upload, following, first-rows,
                 applications or one of applications-solr, -kafka, -clickhouse, -dubbo; only if named: memory, clone)
  deploy         instead: "vivarium import" against Solr's "zk upconfig" and a zkCli.sh script (cells: 10-files, 10000-files)
  reading        instead: reading a whole tree of Apache 3.9.6 and 3.4.14, against a bare reader; 3 repetitions, quick 1
                 (cells: search, backup, link, guest, growth, old)
  tasks          instead: reading, writing, searching, exporting, backing up, importing and comparing, beside a bare client
                 (cells: small, large, heavy; for one way add -page, -api or -commands)
  watching       instead: what watching four large applications costs Apache 3.9.6 and 3.4.14, without the tap
                 (cells: first, rest, outage, old, dump; for one tree add -solr, -kafka, -clickhouse or -dubbo;
                 guest: the requests and CPU time of a dashboard with only Tree open, and then with no page)
  --against DIR  with watching: a built checkout of release cb1d5ac6 for rest, or of 5235e52e for guest;
                 with tasks, far, fleet, opening, status, subtree or delete: any built checkout; with bulk, visit, latency, overview or clone: one of release b4e69059
  --cells TEXT   only cells whose name contains this; may be given more than once
                 (special ones: sessions, children, nodes, start, failover, hand-over, simulator)
  --members N    1 (default) or 3: servers of each kind, clients spread over them; with 3 also failover and hand-over
  --quick        smaller and shorter: for a look, not for a claim
  --reps N       repetitions of each cell (default 5, quick 3)
  --znodes N     with bulk: znodes that each job writes (default 50000, quick 5000)
  --seconds N    length of each repetition of a load (default 3, quick 1)
  --generators N processes that make the load (default 1); they compete with the servers for the cores
`;

const FAILOVERS = 30;
const QUICK_FAILOVERS = 5;

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      cells: { type: 'string', multiple: true, default: [] },
      members: { type: 'string', default: '1' },
      quick: { type: 'boolean', default: false },
      against: { type: 'string' },
      reps: { type: 'string' },
      znodes: { type: 'string' },
      seconds: { type: 'string' },
      generators: { type: 'string', default: '1' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) {
    console.log(HELP);
    return 0;
  }
  const names = values.cells;
  const wanted = (name: string) => names.length === 0 || names.some((each) => name.includes(each));
  const repetitions = Number(values.reps ?? (values.quick ? 3 : 5));
  if (positionals.includes('bulk')) {
    const znodes = Number(values.znodes ?? (values.quick ? 5_000 : 50_000));
    const isReached = await measureBulk({ znodes, repetitions, cells: names, against: values.against });
    removeWorkDirectories();
    return isReached ? 0 : 1;
  }
  if (positionals.includes('tasks')) {
    await measureTasks({ share: values.quick ? 0.1 : 1, repetitions, wanted, against: values.against });
    removeWorkDirectories();
    return 0;
  }
  if (positionals.includes('watching') || positionals.includes('deploy')) {
    const isReached = positionals.includes('deploy')
      ? await measureDeploy(repetitions, wanted)
      : await measureWatching(values.quick, wanted, values.against);
    removeWorkDirectories();
    return isReached ? 0 : 1;
  }
  const isForDashboard = positionals.includes('dashboard');
  const isForReading = positionals.includes('reading');
  if (!isAvailable('vivarium')) throw new Error('vivarium is not built: run npm run build');
  const members = Number(values.members);
  if (members !== 1 && members !== 3) throw new Error(`--members takes 1 or 3, not ${values.members}`);
  if (isForDashboard || isForReading) {
    const isReached = isForReading
      ? await measureReading(values.quick, Number(values.reps ?? (values.quick ? 1 : 3)), wanted)
      : await measureDashboard(values.quick, wanted, names, values.against);
    removeWorkDirectories();
    return isReached ? 0 : 1;
  }
  await installApacheVersion(NEWEST_APACHE);
  const durationMs = Number(values.seconds ?? (values.quick ? 1 : 3)) * 1_000;
  if (!(durationMs > 0)) throw new Error(`--seconds ${values.seconds}: must be a number above 0`);
  const timing: Timing = { repetitions, warmUpMs: durationMs / 3, durationMs };
  if (positionals.includes('client')) {
    const ahead = await measureClients(timing, wanted);
    removeWorkDirectories();
    return ahead ? 0 : 1;
  }
  const sizes: Sizes = values.quick
    ? { sessions: 2_000, children: 20_000, nodes: 100_000, repetitions, members }
    : { sessions: 10_000, children: 100_000, nodes: 1_000_000, repetitions, members };
  const failovers = Number(values.reps ?? (values.quick ? QUICK_FAILOVERS : FAILOVERS));
  const figures = new Figures();
  const generators = new Generators(Number(values.generators));
  await measure(wanted, generators, timing, sizes, figures);
  if (members > 1 && wanted('failover')) {
    console.error('failover');
    await measureFailover(failovers, members, figures);
  }
  if (members > 1 && wanted('hand-over')) await measureHandOver(failovers, members, figures);
  if (wanted('simulator')) {
    console.error('simulator');
    measureSimulation(repetitions, figures);
  }
  generators.end();
  console.log(
    `\n${members === 1 ? 'One member' : 'Three members'}, ${availableParallelism()} cores, Node ${process.versions.node}, fsync on, ` +
      `${repetitions} repetitions of ${timing.durationMs} ms, in turn\n\n${figures.table()}`,
  );
  const missed = figures.missed();
  console.log(missed.length === 0 ? '\nEvery goal is reached.' : `\nNot reached: ${missed.join('; ')}`);
  removeWorkDirectories();
  return 0;
}

async function measure(
  wanted: (name: string) => boolean,
  generators: Generators,
  timing: Timing,
  sizes: Sizes,
  figures: Figures,
): Promise<void> {
  const cells = loadCells(sizes.members).filter(({ name }) => wanted(name));
  if (cells.length > 0 || wanted('sessions') || wanted('children')) {
    const servers: Subjects = {
      apache: await startSubject('apache', sizes.members),
      vivarium: await startSubject('vivarium', sizes.members),
    };
    for (const server of Object.values(servers)) await prepareKeys(server);
    console.error('warm-up');
    await warmUp(servers, generators);
    for (const cell of cells) {
      console.error(cell.name);
      await measureLoadCell(cell, servers, generators, timing, figures);
    }
    if (wanted('sessions')) await measureSessions(servers, generators, sizes, figures);
    if (sizes.members === 1 && wanted('children')) await measureChildren(servers, generators, sizes, figures);
    for (const server of Object.values(servers)) await server.stop();
  }
  if (wanted('nodes')) await measureNodes(generators, sizes, figures);
  if (wanted('start')) await measureStart(sizes, figures);
}

process.exit(await main());
