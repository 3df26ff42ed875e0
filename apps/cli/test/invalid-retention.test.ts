// @module-tag ci
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { serveTeam } from '@vivarium/server';
import { DAY_MS } from '@vivarium/timeline';
import { expect, it, onTestFinished } from 'vitest';
import { writeBackup } from '../../../packages/backups/test/written-backup.ts';
import { Desktop, startStandalone, temporaryFolder } from '../../server/test/connections/desktop.ts';
import { launcher, run } from './built.ts';
import { parseUpArguments } from './parse-arguments.ts';

interface Site {
  readonly connect: string;
  /** Has verified backups that are 3, 10 and 40 days old. */
  readonly to: string;
  /** The file and the variables declare the same team server. */
  readonly file: string;
  readonly env: Record<string, string>;
}

async function siteWith(keep: string): Promise<Site> {
  const { address: connect } = await startStandalone('app');
  const folder = await temporaryFolder();
  const [to, file, dataDir] = [join(folder, 'backups'), join(folder, 'vivarium.yaml'), join(folder, 'data')];
  for (const days of [3, 10, 40])
    await writeBackup(to, { '/app': '' }, { atMs: Date.now() - days * DAY_MS, name: 'shop' });
  const ensemble = { name: 'shop', connect, watch: { adminPort: 0 }, backups: { to, every: '1d', keep } };
  const server = { listen: '127.0.0.1:0', dataDir };
  const team = { version: 1, server, login: { local: true }, ensembles: [ensemble] };
  await writeFile(file, JSON.stringify(team));
  const env = {
    VIVARIUM_SERVER_LISTEN: server.listen,
    VIVARIUM_SERVER_DATA_DIR: dataDir,
    VIVARIUM_LOGIN_LOCAL: 'true',
    VIVARIUM_ENSEMBLES_0_NAME: 'shop',
    VIVARIUM_ENSEMBLES_0_CONNECT: connect,
    VIVARIUM_ENSEMBLES_0_WATCH_ADMIN_PORT: '0',
    VIVARIUM_ENSEMBLES_0_BACKUPS_TO: to,
    VIVARIUM_ENSEMBLES_0_BACKUPS_EVERY: '1d',
    VIVARIUM_ENSEMBLES_0_BACKUPS_KEEP: keep,
  };
  return { connect, to, file, env };
}

it('vivarium backup makes its backup with an invalid retention, deletes nothing, and exits with 1', async () => {
  const { connect, to, file } = await siteWith('0d');
  const flags = ['--connect', connect, '--admin-port', '0', '--name', 'shop', '--to', to, '--keep', '6m'];
  for (const [args, cause] of [
    [flags, 'minutes, not months'],
    [['--connect-config', file], 'shorter than an hour'],
  ] as const) {
    const { code, stdout, stderr } = await run(launcher, ['backup', '--json', ...args]);
    expect([code, stderr]).toEqual([1, expect.stringContaining(cause)]);
    expect(JSON.parse(stdout)).toMatchObject({ backup: { state: 'verified' }, deleted: [] });
  }
  expect(await readdir(to)).toHaveLength(5);
});

it.each(['file', 'variables'])(
  'vivarium check rejects an invalid retention in the %s, and serve backs up without deleting',
  async (source) => {
    const { to, file, env } = await siteWith('90m');
    const isFile = source === 'file';
    const checked = await run(launcher, ['check', '--offline', ...(isFile ? [file] : [])], isFile ? {} : env);
    const place = isFile ? /vivarium\.yaml:1:\d+: \S*backups\.keep/ : /VIVARIUM_ENSEMBLES_0_BACKUPS_KEEP/;
    expect(checked).toMatchObject({ code: 1, stdout: '', stderr: expect.stringMatching(place) });

    const lines: string[] = [];
    const write = (line: string): void => void lines.push(line);
    const server = await serveTeam({ file: isFile ? file : { env }, write, print: write });
    onTestFinished(() => server.close());
    expect(lines).toContainEqual(expect.stringMatching(/config-warning.*minutes, not months/));
    const log = join(dirname(file), 'data', 'vivarium.log');
    await expect.poll(() => readFile(log, 'utf8')).toContain('the retention is invalid');
    expect(await readdir(to)).toHaveLength(4);
  },
);

it('vivarium up warns about an invalid --backup-keep, and does not apply the default retention', async () => {
  const { connect, to } = await siteWith('2d');
  const flags = parseUpArguments(['--no-demo', '--backup-to', to, '--backup-every=1d', '--backup-keep=6m']);
  const lines: string[] = [];
  const desktop = await Desktop.start({ connect, name: 'shop', ...flags, print: (line) => lines.push(line) });
  expect(lines).toContainEqual(expect.stringMatching(/^Warning: --backup-keep: m means minutes/));
  await expect
    .poll(() => desktop.ask('/backups'))
    .toMatchObject({ running: null, backups: { length: 4 }, retention: null, retentionProblem: {} });
});
