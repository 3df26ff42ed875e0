import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import {
  freePort,
  freshDirectory,
  installAdminServer,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  prepareEnsemble,
  type RunningServer,
  type ServerKind,
  startServer,
} from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';

const reference: ServerKind = NEWEST_KIND;

/** Sends every command to Apache's AdminServer and ours, and restores each server from a snapshot of the other. */
export const adminServerSuite: Suite = { name: 'AdminServer', tag: 'release', run: compareServers };

const COMMANDS = [
  ['configuration', 'conf', 'config', 'connections', 'cons', 'dirs', 'dump', 'environment', 'env', 'envi'],
  ['get_trace_mask', 'gtmk', 'hash', 'initial_configuration', 'icfg', 'is_read_only', 'isro'],
  ['last_snapshot', 'lsnp', 'leader', 'lead', 'monitor', 'mntr', 'observers', 'obsr', 'ruok'],
  ['server_stats', 'srvr', 'stats', 'stat', 'system_properties', 'sysp', 'voting_view', 'watches', 'wchc'],
  ['watches_by_path', 'wchp', 'watch_summary', 'wchs', 'zabstate', 'set_trace_mask', 'stmk?traceMask=306'],
  ['stmk?traceMask=x', 'observer_connection_stat_reset', 'orst', 'stat_reset', 'srst', 'nothing', 'ruok/'],
  ['connection_stat_reset', 'crst', 'snapshot', 'snap', 'restore', ''],
].flat();

/**
 * Commands whose replies must have equal values. For other commands, only the field names, the field types and the
 * values of `command` and `error` must match.
 */
const EQUAL_VALUES =
  /^(watch|wch|leader|lead|ruok|hash|voting_view|zabstate|isro|is_read|.*trace_mask|.tmk|nothing)/;
/** Commands whose fields are not compared, because they are Java's system properties. */
const OWN_FIELDS = /^(system_properties|sysp)/;
/** Commands for which our reply may have fewer fields: Apache has metrics for components that our server lacks. */
const SUBSET = /^(monitor|mntr)/;
/** The link to the command that our server lacks; see DIVERGENCE.md. */
const MISSING_LINK = /^.*>shed_connections<.*\n<br\/>\n/m;
/** The fields for which our server has the names of 3.9; see DIVERGENCE.md. */
const RENAMED = /"jvm\.memory\./g;
/** Number of restores that are interrupted by a kill. */
const KILL_ROUNDS = 12;
const LOGIN = { authorization: 'digest admin:secret' };

async function compareServers(report: SuiteReport): Promise<void> {
  await Promise.all([installApacheVersion(NEWEST_APACHE), installAdminServer()]);
  const [theirs, ours] = await Promise.all([startWithAdmin(reference), startWithAdmin(subject)]);
  const clients = await Promise.all([fill(theirs.server), fill(ours.server)]);
  try {
    for (const command of COMMANDS)
      await report.check(`/commands/${command}`, async () => {
        const [theirAnswer, ourAnswer] = await Promise.all([theirs.ask(command), ours.ask(command)]);
        compareAnswers(command, theirAnswer, ourAnswer);
      });
    await Promise.all(clients.map((client) => client.close()));
    await report.check('our snapshot is restored by Apache', () => restoreByApache(ours, theirs));
    await report.check('a server of ours starts from the snapshot of Apache', () => startFrom(theirs));
    await report.check('both restore the snapshot of Apache with the same answer', () =>
      restoreByBoth(theirs, ours),
    );
    await report.check('kill -9 during restore leaves the old tree or the new one', () =>
      killDuringRestore(report, ours),
    );
  } finally {
    await Promise.all([theirs.server.kill(), ours.server.kill()]);
  }
  await report.check('members of one ensemble describe it alike', compareMembers);
}

interface Answer {
  readonly status: number;
  readonly type: string | null;
  readonly text: string;
}

interface Asked {
  readonly server: RunningServer;
  readonly url: string;
  ask(command: string): Promise<Answer>;
}

function askedAt(server: RunningServer, port: number): Asked {
  const url = `http://127.0.0.1:${port}/commands`;
  const ask = async (command: string): Promise<Answer> => {
    const answer = await fetch(`${url}/${command}`);
    return { status: answer.status, type: answer.headers.get('content-type'), text: await answer.text() };
  };
  return { server, url, ask };
}

function adminKeys(port: number): Record<string, string> {
  return {
    'admin.enableServer': 'true',
    'admin.serverAddress': '127.0.0.1',
    'admin.serverPort': String(port),
    'admin.rateLimiterIntervalInMS': '0',
    'admin.snapshot.enabled': 'true',
    'admin.restore.enabled': 'true',
  };
}

async function startWithAdmin(kind: ServerKind): Promise<Asked> {
  const port = await freePort();
  return askedAt(await startServer({ kind, config: adminKeys(port) }), port);
}

/** Creates the same znodes, watch and ephemeral node on any server. Returns the client, which stays connected. */
async function fill(server: RunningServer): Promise<ZooKeeper> {
  const client = new ZooKeeper(server.address);
  await client.connect();
  await client.create('/a', Buffer.from('data of a'));
  await client.create('/a/b');
  await client.create('/e', Buffer.alloc(0), { mode: 'ephemeral' });
  await client.getData('/a', { watch: () => undefined });
  return client;
}

function compareAnswers(command: string, theirs: Answer, ours: Answer): void {
  if (theirs.status !== ours.status) throw new Error(`status ${ours.status} instead of ${theirs.status}`);
  if (theirs.type === null) {
    if (theirs.text.replace(MISSING_LINK, '') !== ours.text) throw new Error(`another list:\n${ours.text}`);
    return;
  }
  if (theirs.type !== ours.type) throw new Error(`type ${ours.type} instead of ${theirs.type}`);
  const values = {
    theirs: JSON.parse(theirs.text.replace(RENAMED, '"os.memory.')),
    ours: JSON.parse(ours.text),
  };
  if (OWN_FIELDS.test(command)) return;
  const isEqual = EQUAL_VALUES.test(command);
  const [expected, found] = [shapeOf(values.theirs, isEqual), shapeOf(values.ours, isEqual)];
  const wrong = SUBSET.test(command)
    ? found.filter((line) => !expected.includes(line))
    : [
        ...expected.filter((line) => !found.includes(line)),
        ...found.filter((line) => !expected.includes(line)),
      ];
  if (wrong.length > 0) throw new Error(`differs in ${wrong.join(', ')}\n${theirs.text}\n${ours.text}`);
}

/** Lists each field with its type, or with its value if `exact`. Numeric keys, such as session ids, are masked. */
function shapeOf(value: unknown, exact: boolean, path = ''): string[] {
  if (Array.isArray(value))
    return [`${path}[]`, ...value.flatMap((item) => shapeOf(item, exact, `${path}[]`))];
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, item]) =>
      shapeOf(item, exact, `${path}.${key.replace(/^-?\d{3,}$/, 'N')}`),
    );
  const isName = /\.(command|error)$/.test(path);
  // Mask session ids, which differ between the servers. No other numbers are this large.
  const isMasked = typeof value === 'number' && Math.abs(value) > 1e9;
  return [`${path}: ${(exact || isName) && !isMasked ? JSON.stringify(value) : typeof value}`];
}

async function restoreByApache(ours: Asked, theirs: Asked): Promise<void> {
  const client = new ZooKeeper(ours.server.address);
  await client.connect();
  await client.create('/only-ours', Buffer.from('1'));
  const snapshot = await fetch(`${ours.url}/snapshot`, { headers: LOGIN });
  const zxid = Number(snapshot.headers.get('last_zxid'));
  const body = new Uint8Array(await snapshot.arrayBuffer());
  const { status, text: answer } = await restore(theirs, body);
  await client.close();
  if (!answer.includes(`"last_zxid" : ${zxid},`)) throw new Error(`zxid ${zxid}: ${status} ${answer}`);
  const reader = new ZooKeeper(theirs.server.address);
  await reader.connect();
  const found = await reader.exists('/only-ours');
  await reader.close();
  if (found?.czxid !== undefined && Number(found.czxid) <= zxid) return;
  throw new Error('the znode is missing after restore');
}

async function restore({ url }: Asked, body: Uint8Array<ArrayBuffer>): Promise<Answer> {
  const answer = await fetch(`${url}/restore`, { method: 'POST', headers: LOGIN, body });
  return { status: answer.status, type: answer.headers.get('content-type'), text: await answer.text() };
}

async function snapshotOf({ url }: Asked): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await (await fetch(`${url}/snapshot`, { headers: LOGIN })).arrayBuffer());
}

/** Runs `work` with a new session. */
async function withClient<T>({ server }: Asked, work: (client: ZooKeeper) => Promise<T>): Promise<T> {
  const client = new ZooKeeper(server.address);
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.close();
  }
}

/** Restores Apache's snapshot on both servers. On ours, the restored tree and a later write must survive kill -9. */
async function restoreByBoth(theirs: Asked, ours: Asked): Promise<void> {
  await withClient(theirs, (client) => client.create('/only-theirs', Buffer.from('2')));
  await withClient(ours, (client) => client.create('/replaced'));
  const snapshot = await snapshotOf(theirs);
  const [expected, found] = [await restore(theirs, snapshot), await restore(ours, snapshot)];
  if (JSON.stringify(expected) !== JSON.stringify(found))
    throw new Error(`${found.status} ${found.text} instead of ${expected.status} ${expected.text}`);
  await withClient(ours, (client) => client.create('/after-restore'));
  await ours.server.kill();
  await ours.server.start();
  const names = await childrenOf(ours);
  const wanted = [...(await childrenOf(theirs)), 'after-restore'].sort();
  if (names.join() !== wanted.join()) throw new Error(`${names} instead of ${wanted}`);
}

const childrenOf = (asked: Asked): Promise<string[]> =>
  withClient(asked, async (client) => [...(await client.getChildren('/')).children].sort());

async function killDuringRestore(report: SuiteReport, ours: Asked): Promise<void> {
  const data = Buffer.alloc(100_000, 'x');
  await withClient(ours, (client) =>
    Promise.all(Array.from({ length: 100 }, (_, index) => client.create(`/large-${index}`, data))),
  );
  const snapshot = await snapshotOf(ours);
  const restored = await childrenOf(ours);
  const startedMs = performance.now();
  await restore(ours, snapshot);
  // Spread the kills evenly over the duration of the restore that was just measured.
  const stepMs = (performance.now() - startedMs) / KILL_ROUNDS;
  const outcomes = { old: 0, restored: 0 };
  for (let round = 0; round < KILL_ROUNDS; round += 1) {
    const name = `newer-${round}`;
    await withClient(ours, (client) => client.create(`/${name}`));
    const before = await childrenOf(ours);
    const answer = restore(ours, snapshot).catch(() => null);
    await Promise.race([answer, delay(round * stepMs)]);
    await ours.server.kill();
    const wasAnswered = (await answer)?.status === 200;
    await ours.server.start();
    const names = (await childrenOf(ours)).join();
    if (names !== restored.join() && (wasAnswered || names !== before.join()))
      throw new Error(`round ${round}, ${wasAnswered ? 'answered' : 'not answered'}: ${names}`);
    outcomes[names === before.join() ? 'old' : 'restored'] += 1;
  }
  report.note(
    `killed during restore: ${outcomes.old} times the old tree, ${outcomes.restored} times the other`,
  );
}

async function startFrom(theirs: Asked): Promise<void> {
  const snapshot = await fetch(`${theirs.url}/snapshot`, { headers: LOGIN });
  const dir = freshDirectory('from-snapshot');
  const folder = join(dir, 'data', 'version-2');
  mkdirSync(folder, { recursive: true });
  const name = `snapshot.${snapshot.headers.get('last_zxid')?.slice(2)}`;
  writeFileSync(join(folder, name), new Uint8Array(await snapshot.arrayBuffer()));
  const server = await startServer({ kind: subject, dir });
  const client = new ZooKeeper(server.address);
  try {
    await client.connect();
    const { data } = await client.getData('/a');
    const text = new TextDecoder().decode(data ?? undefined);
    if (text !== 'data of a') throw new Error(`/a holds "${text}"`);
  } finally {
    await client.close();
    await server.kill();
  }
}

/** Checks that our follower, Apache's leader and our observer all describe their shared ensemble in the same way. */
async function compareMembers(): Promise<void> {
  const ensemble = await prepareEnsemble({
    members: [subject, reference],
    observers: [subject],
    label: 'admin',
  });
  try {
    const asked: Asked[] = [];
    for (const { server } of ensemble.members) {
      const port = await freePort();
      const lines = Object.entries(adminKeys(port)).map(([key, value]) => `${key}=${value}\n`);
      const file = join(server.dir, 'zoo.cfg');
      writeFileSync(file, readFileSync(file, 'utf8').replace(/^admin\..*\n/gm, ''));
      appendFileSync(file, lines.join(''));
      asked.push(askedAt(server, port));
      server.launch();
    }
    await ensemble.untilServing();
    const own = /"(myid|is_leader|voting|last_zxid|zab_epoch|zab_counter|client_address)" : .*\n/g;
    for (const command of ['leader', 'voting_view']) {
      const answers = await Promise.all(
        asked.map(async (each) => (await each.ask(command)).text.replace(own, '')),
      );
      if (new Set(answers).size !== 1) throw new Error(`${command}: ${answers.join('\n')}`);
    }
    const [ours, theirs] = await Promise.all(asked.slice(0, 2).map((each) => each.ask('zabstate')));
    if (ours === undefined || theirs === undefined) throw new Error('two members are compared');
    compareAnswers('zab', theirs, ours);
  } finally {
    await ensemble.end();
  }
}
