// @module-tag ci
// @module-tag needs-posix
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { COMMANDS } from '../src/commands.ts';
import { type Ended, launcher, run } from './built.ts';
import {
  type Consent,
  ENTRIES,
  type Entry,
  NAMES,
  type Probe,
  type Safeguards,
  TOP,
} from './safeguard-entries.ts';
import { writeFiles } from './transfer/terminal.ts';

const REASON = 'an approved change';
const dir = mkdtempSync(join(tmpdir(), 'vivarium-safeguards-'));
const file = join(dir, 'vivarium.yaml');

let server: Awaited<ReturnType<typeof startServer>>;
let zk: ZooKeeper;
let address: string;
let checked: string;
let scratchCount = 0;
const children: ChildProcess[] = [];
const dashboards = new Map<string, Promise<Api>>();

const scratch = (): string => join(dir, `scratch-${scratchCount++}`);
const vivarium = (...args: string[]): Promise<Ended> => run(launcher, args);
const outputOf = ({ stdout, stderr }: Ended): string => stdout + stderr;
const through = ({ name }: Entry): string[] => ['--connect-config', file, '--ensemble', name];
const backupsOf = ({ name }: Entry): string => join(dir, `backups-${name}`);
const targetOf = ({ top }: Entry, { confirms }: Consent): string => (confirms ? `${top}/${confirms}` : top);

function flagsOf(entry: Entry, consent: Consent): string[] {
  return [
    ...(consent.unlocks ? ['--unlock', REASON] : []),
    ...(consent.confirms ? ['--confirm', targetOf(entry, consent)] : []),
  ];
}

async function setAll(prefix: string): Promise<void> {
  for (const name of NAMES) await zk.setData(`${TOP}/${name}`, `${prefix}-${name}`);
}

/** Returns the children that an action has written. */
async function writtenBy(action: () => Promise<unknown>): Promise<string[]> {
  await setAll('old');
  await action();
  const read = await Promise.all(NAMES.map((name) => zk.getData(`${TOP}/${name}`)));
  return NAMES.filter((name, at) => Buffer.from(read[at]?.data ?? []).toString() === `new-${name}`);
}

function script(args: readonly string[], lines: readonly string[]): Promise<Ended> {
  return run(launcher, ['cli', ...args], {}, `${lines.join('\n')}\n`);
}

function importing(entry: Entry, ...flags: string[]): Promise<Ended> {
  return vivarium('import', ...flags, ...through(entry), '--data', scratch());
}

type Api = (path: string, body?: object) => Promise<Record<string, string>>;

/** Starts a dashboard once, and signs in with the link that it prints. */
function dashboard(...args: string[]): Promise<Api> {
  const start = async (): Promise<Api> => {
    const child = spawn(process.execPath, [launcher, ...args], { cwd: mkdtempSync(join(dir, 'run-')) });
    children.push(child);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
    const LINK = /http:\S+token=[\w-]+(?=\s)/;
    await expect.poll(() => output).toMatch(LINK);
    const link = new URL(LINK.exec(output)?.[0] ?? '');
    const cookie = (await fetch(link)).headers.get('set-cookie')?.split(';')[0] ?? '';
    const headers = { cookie, origin: link.origin, 'content-type': 'application/json' };
    return async (path, body) => {
      const request = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
      return (await fetch(`${link.origin}/api${path}`, { headers, ...request })).json() as ReturnType<Api>;
    };
  };
  const started = dashboards.get(args.join()) ?? start();
  dashboards.set(args.join(), started);
  return started;
}

function dashboardProbe(argsOf: (entry: Entry) => string[]): Probe {
  const open = async (entry: Entry): Promise<Api> => {
    const api = await dashboard(...argsOf(entry));
    const own: Api = (path, body) => api(`/c/${entry.name}${path}`, body);
    await expect.poll(() => own(`/tree/node?path=${entry.top}`)).toHaveProperty('stat');
    return own;
  };
  return {
    async write(entry, consent) {
      const api = await open(entry);
      const { connection: name } = await api('/guard');
      await api('/guard', consent.unlocks ? { action: 'unlock', name, reason: REASON } : { action: 'lock' });
      const guard = {
        reviewed: true,
        overwriteMasked: true,
        confirm: consent.confirms && targetOf(entry, consent),
      };
      for (const each of consent.confirms ? [consent.confirms] : NAMES) {
        const { version, czxid } = (await zk.getData(`${TOP}/${each}`)).stat;
        const seen = { path: `${entry.top}/${each}`, version, czxid: `0x${czxid.toString(16)}` };
        await api('/tree/set', { ...seen, data: btoa(`new-${each}`), guard });
      }
    },
    async show(entry) {
      const api = await open(entry);
      const nodes = await Promise.all(NAMES.map((name) => api(`/tree/node?path=${entry.top}/${name}`)));
      return nodes.map(({ data = '' }) => atob(data)).join('\n');
    },
  };
}

const PROBES: Readonly<Record<string, Probe>> = {
  up: dashboardProbe((entry) => ['up', '--port', '0', '--admin-port', '0', ...through(entry)]),
  serve: dashboardProbe(() => ['serve', '--config', file]),
  cli: {
    write: (entry, consent) =>
      script(
        [...through(entry), ...flagsOf(entry, consent)],
        (consent.confirms ? [consent.confirms] : NAMES).map((name) => `set ${entry.top}/${name} new-${name}`),
      ),
    show: (entry) =>
      script(through(entry), [...NAMES.map((name) => `get ${entry.top}/${name}`), 'grep old- /']).then(
        outputOf,
      ),
  },
  import: {
    write(entry, consent) {
      const source = join(dir, consent.confirms ? `${consent.confirms}.zip` : 'source');
      return importing(
        entry,
        source,
        '--target',
        targetOf(entry, consent),
        '--write',
        ...flagsOf(entry, consent),
      );
    },
    show: (entry) =>
      importing(entry, join(dir, 'source'), '--target', entry.top, '--dry-run', '--diff').then(outputOf),
  },
  export: {
    async show(entry) {
      const to = scratch();
      const ended = await vivarium('export', entry.top, '--to', to, ...through(entry), '--data', scratch());
      return [outputOf(ended), ...readdirSync(to).map((name) => readFileSync(join(to, name), 'utf8'))].join(
        '\n',
      );
    },
  },
  // Its backups were made through the file, so the masked values that it writes also show that both stay whole.
  restore: {
    write: (entry, consent) =>
      vivarium(
        ...['restore', backupsOf(entry), '--subtree', targetOf(entry, consent), '--write'],
        ...[...through(entry), ...flagsOf(entry, consent), '--data', scratch()],
      ),
    inspect: (entry) => [
      ...['restore', backupsOf(entry), '--subtree', targetOf(entry, { unlocks: false }), '--dry-run'],
      ...[...through(entry), '--data', scratch()],
    ],
  },
  watch: {
    async show(entry) {
      const shown: string[] = [];
      for (const name of NAMES) {
        const args = ['watch', `${entry.top}/${name}`, ...through(entry), '--data', scratch()];
        const child = spawn(process.execPath, [launcher, ...args]);
        children.push(child);
        shown.push(String(await once(child.stdout, 'data')));
        child.kill();
      }
      return shown.join('');
    },
  },
  undo: {
    async write(entry, consent) {
      // The change to undo replaces the new values with the old ones, through a file without safeguards.
      const data = scratch();
      const open = join(dir, 'open.yaml');
      const connect = address + (entry.top === TOP ? '' : '/app/payments');
      const ensemble = { name: entry.name, connect, watch: { adminPort: 0 } };
      writeFileSync(open, JSON.stringify({ version: 1, ensembles: [ensemble] }));
      const names = consent.confirms ? [consent.confirms] : allBut(checkedFor(entry).protectedNames);
      const changes = [names, ...(consent.confirms ? [] : [['ledger']])];
      for (const changed of changes) {
        for (const name of changed) await zk.setData(`${TOP}/${name}`, `new-${name}`);
        const source = writeFiles(
          scratch(),
          Object.fromEntries(changed.map((name) => [name, `old-${name}`])),
        );
        const flags = ['--target', entry.top, '--connect-config', open, '--data', data, '--write', '--json'];
        const { job } = JSON.parse((await vivarium('import', source, ...flags)).stdout);
        await vivarium(
          'undo',
          job.undo,
          ...through(entry),
          '--data',
          data,
          '--write',
          ...flagsOf(entry, consent),
        );
      }
    },
  },
  locks: { inspect: (entry) => ['locks', ...through(entry), '--data', scratch()] },
  backup: { inspect: (entry) => ['backup', '--to', scratch(), ...through(entry)] },
  compare: { inspect: (entry) => ['compare', backupsOf(entry), ...through(entry)] },
  status: { inspect: (entry) => ['status', ...through(entry)] },
  doctor: { inspect: (entry) => ['doctor', '--for', '1s', '--verbose', ...through(entry)] },
};
/** These can load the file, but never read a znode's value. `check` is what the others are compared with. */
const WITHOUT_VALUES = ['check', 'access', 'account', 'token', 'maintenance', 'clients'];

/** Returns what `vivarium check` printed for an entry. It lists a path with or without the chroot. */
function checkedFor({ name, top }: Entry): Safeguards {
  const section = checked.split(/^Safeguards for /m).find((each) => each.startsWith(`${name}:`)) ?? '';
  const rowOf = (head: string): string => new RegExp(`^  ${head} +(.*)$`, 'm').exec(section)?.[1] ?? '';
  const namesIn = (head: string): string[] => {
    const paths = rowOf(head).split(', ');
    return NAMES.filter((each) => paths.includes(`${TOP}/${each}`) || paths.includes(`${top}/${each}`));
  };
  return {
    isLocked: rowOf('Safe mode').startsWith('locked'),
    protectedNames: namesIn('Protected'),
    maskedNames: namesIn('Masked'),
  };
}

const allBut = (names: readonly string[]): string[] => NAMES.filter((name) => !names.includes(name));
const shownIn = (output: string): string[] => NAMES.filter((name) => output.includes(`old-${name}`));

beforeAll(async () => {
  const config = { dataDir: join(dir, 'member'), clientPortAddress: '127.0.0.1', clientPort: '0' };
  server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  address = `127.0.0.1:${server.clientPort}`;
  zk = new ZooKeeper(address);
  for (const path of ['/app', '/app/payments', TOP, ...NAMES.map((name) => `${TOP}/${name}`)])
    await zk.create(path, '');
  await setAll('new');
  mkdirSync(join(dir, 'source'));
  for (const name of NAMES) writeFileSync(join(dir, 'source', name), `new-${name}`);
  const ensembles = ENTRIES.map(({ name, keys }) => ({
    name,
    connect: address,
    watch: { adminPort: 0 },
    ...keys,
  }));
  const own = { listen: '127.0.0.1:0', dataDir: join(dir, 'team') };
  writeFileSync(file, JSON.stringify({ version: 1, server: own, ensembles }));
  const direct = ['--connect', address, '--admin-port', '0'];
  const [check] = await Promise.all([
    vivarium('check', file),
    ...ENTRIES.map((entry) => vivarium('backup', '--to', backupsOf(entry), ...through(entry))),
    ...['ledger', 'rates'].map((name) =>
      vivarium('export', `${TOP}/${name}`, '--to', join(dir, `${name}.zip`), ...direct, '--data', scratch()),
    ),
  ]);
  checked = outputOf(check);
});
afterAll(async () => {
  const running = children.filter(({ exitCode }) => exitCode === null);
  await Promise.all(running.map((child) => child.kill() && once(child, 'close')));
  await zk.close();
  await server.stop();
  rmSync(dir, { recursive: true });
});

it('lists every command that accepts a connection file', () => {
  const src = join(import.meta.dirname, '../src');
  const readsFile = (entry: string): boolean => {
    const modules = new Set([join(src, entry)]);
    for (const module of modules) {
      const code = readFileSync(module, 'utf8');
      if (/'(--)?connect-config'|teamSource\(|resolveFile\(/.test(code)) return true;
      for (const [, path = ''] of code.matchAll(/(?:from |import\()'(\.[^']+)'/g))
        modules.add(join(module, '..', path));
    }
    return false;
  };
  const table = readFileSync(join(src, 'commands.ts'), 'utf8');
  const commands = [...table.matchAll(/^ {2}(\w+): \{.*?import\('(.+?)'\)/gms)];
  expect(commands.map(([, name]) => name)).toEqual(Object.keys(COMMANDS));
  const accepting = commands.filter(([, , module = '']) => readsFile(module)).map(([, name]) => name);
  expect(accepting.sort()).toEqual([...Object.keys(PROBES), ...WITHOUT_VALUES].sort());
});

it('check prints the safeguards that entries share, also through a chroot', () => {
  const shared = { protectedNames: ['ledger', 'rates'], maskedNames: ['card', 'secret'] };
  expect(ENTRIES.map(checkedFor), checked).toEqual(
    [true, true, false].map((isLocked) => ({ isLocked, ...shared })),
  );
});

describe.each(Object.entries(PROBES))('%s', (command, { write, show, inspect }) => {
  // The unlocked entry differs from the others only for a write.
  const reading = ENTRIES.slice(0, 2);

  if (write !== undefined)
    it.each(ENTRIES)('obeys the lock and the protected paths that check prints for $name', async (entry) => {
      const { isLocked, protectedNames } = checkedFor(entry);
      const written = (consent: Consent): Promise<string[]> => writtenBy(() => write(entry, consent));
      expect(await written({ unlocks: false })).toEqual(isLocked ? [] : allBut(protectedNames));
      if (!isLocked) return;
      expect(await written({ unlocks: true })).toEqual(allBut(protectedNames));
      const confirms = entry.name === 'prod' ? 'rates' : 'ledger';
      expect(await written({ unlocks: true, confirms })).toEqual([confirms]);
    });

  if (show !== undefined)
    it.each(reading)(
      'shows exactly the values that check does not list as masked for $name',
      async (entry) => {
        await setAll('old');
        expect(shownIn(await show(entry))).toEqual(allBut(checkedFor(entry).maskedNames));
      },
    );

  // `compare` does not accept a chroot.
  if (inspect !== undefined)
    it.each(command === 'compare' ? reading.slice(0, 1) : reading.slice(1))(
      'runs on the locked $name, and neither writes nor shows a masked value',
      async (entry) => {
        await setAll('old');
        const before = await zk.create('/marker-', '', { mode: 'ephemeralSequential' });
        const ended = await vivarium(...inspect(entry));
        expect(ended.stdout, ended.stderr).not.toBe('');
        expect(outputOf(ended)).not.toMatch(
          new RegExp(`(old|new)-(${checkedFor(entry).maskedNames.join('|')})`),
        );
        for (const path of ['/', TOP, ...NAMES.map((name) => `${TOP}/${name}`)]) {
          const { mzxid, pzxid } = (await zk.getData(path)).stat;
          expect(Math.max(mzxid, pzxid)).toBeLessThanOrEqual(before.stat.czxid);
        }
      },
    );
});

describe('vivarium cli with a connection file', () => {
  const [prod, payments, editors] = ENTRIES as [Entry, Entry, Entry];
  const OPEN = 'world:anyone:cdrwa';

  /** Runs a script, and returns the error code of each line. */
  async function codesOf(args: readonly string[], lines: readonly string[]): Promise<string[]> {
    const { stdout } = await script([...args, '--json'], lines);
    const outcomes = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    return outcomes
      .filter((each) => 'command' in each)
      .map(({ code, exitCode }) => code ?? `exit ${exitCode}`);
  }

  const writesTo = (path: string): string[] => [
    ...[`create ${path}/new`, `create -s ${path}/`, `set ${path} x`, `setAcl ${path} ${OPEN}`],
    ...[`setquota -n 5 ${path}`, `delete ${path}`, `deleteall ${path}`, `setAcl -R ${path} ${OPEN}`],
    ...[`delquota ${path}`, 'reconfig -remove 2', 'handover', 'redo 2'],
  ];

  it('refuses every writing command on a locked ensemble', async () => {
    const lines = writesTo(`${TOP}/plain`);
    expect(await codesOf(through(prod), lines)).toEqual(lines.map(() => 'LOCKED'));
  });

  it('refuses every write to a protected path, and a recursive one from above it', async () => {
    const lines = [...writesTo(`${TOP}/rates`), 'deleteall /app', `setAcl -R /app ${OPEN}`];
    const flags = [...through(editors), '--confirm', `${TOP}/ledger`];
    expect(await codesOf(flags, lines)).toEqual(lines.map(() => 'PROTECTED'));
    const all = [...flags, '--confirm', `${TOP}/rates`];
    expect(await codesOf(all, [`setAcl -R /app ${OPEN}`])).toEqual(['exit 0']);
  });

  it('guards --input and --output, and says which flag is missing', async () => {
    await setAll('old');
    const saved = scratch();
    const [input, output] = await Promise.all([
      vivarium('cli', ...through(payments), '--input', file, 'set', '/config/plain'),
      vivarium('cli', ...through(payments), '--output', saved, 'get', '/config/secret'),
    ]);
    expect(input).toMatchObject({ code: 1, stderr: expect.stringMatching(/tag: PROD on prod.*--unlock/) });
    expect(output).toMatchObject({ code: 1, stderr: expect.stringContaining('--reveal') });
    expect(existsSync(saved)).toBe(false);
  });

  it('shows a masked value in any format only with --reveal', async () => {
    await setAll('old');
    const gets = ['get', 'get -b', 'get -x', 'get -s -w'].map((get) => `${get} /config/secret`);
    const lines = [...gets, 'get /config/secret true', 'redo 0'];
    expect(await codesOf(through(payments), lines)).toEqual(lines.map(() => 'MASKED'));
    const revealed = await script(
      [...through(payments), '--reveal'],
      ['get /config/card', 'grep old-secret /'],
    );
    expect([revealed.code, shownIn(revealed.stdout)]).toEqual([0, ['card', 'secret']]);
  });

  it('keeps the safeguards after connect, with another chroot or another name for the server', async () => {
    const probes = (top: string): string[] => [`get ${top}/secret`, `get ${top}/card`, `set ${top}/rates x`];
    const lines = [
      ...[`connect ${address}`, ...probes(TOP)],
      ...[`connect 127.1:${server.clientPort}/app`, ...probes('/payments/config')],
    ];
    const codes = (last: string): string[] => ['exit 0', 'MASKED', 'MASKED', last];
    expect(await codesOf(through(payments), lines)).toEqual([...codes('LOCKED'), ...codes('LOCKED')]);
    const unlocked = await codesOf([...through(payments), '--unlock', REASON], lines);
    expect(unlocked).toEqual([...codes('PROTECTED'), ...codes('PROTECTED')]);
  });

  it('applies the safeguards of the entry that connect leads to', async () => {
    const config = { dataDir: scratch(), clientPortAddress: '127.0.0.1', clientPort: '0' };
    const other = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
    onTestFinished(() => other.stop());
    const entries = [
      { name: 'test', connect: `127.0.0.1:${other.clientPort}`, writes: { mode: 'open' } },
      { name: 'prod', connect: address, ...prod.keys },
    ];
    const both = `${scratch()}.yaml`;
    writeFileSync(both, JSON.stringify({ ensembles: entries }));
    const lines = ['create /free', `connect ${address}`, 'create /free', `get ${TOP}/secret`];
    const codes = await codesOf(['--connect-config', both, '--ensemble', 'test'], lines);
    expect(codes).toEqual(['exit 0', 'exit 0', 'LOCKED', 'MASKED']);
  });

  it('refuses the file as that of another program, whose safeguards it would not read', async () => {
    const own = `${scratch()}.yaml`;
    writeFileSync(own, `name: prod\ntag: PROD\nconnect: ${address}\n`);
    const ended = await vivarium('cli', '--client-config', own, 'set', `${TOP}/plain`, 'x');
    expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining('--connect-config') });
  });

  it('has no safeguards with only -server', async () => {
    const lines = [`get ${TOP}/secret`, `set ${TOP}/ledger x`, `setAcl /zookeeper/quota ${OPEN}`];
    expect(await codesOf(['-server', address], lines)).toEqual(lines.map(() => 'exit 0'));
  });
});
