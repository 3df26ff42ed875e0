import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { apacheVersionClassPath } from '../harness/apache-versions.ts';
import { freshDirectory, installApacheVersion, run, startServer, vivariumCommand } from '../harness/index.ts';
import { fetchJars } from '../harness/maven-jars.ts';
import { summarize } from './figures.ts';

const APACHE = '3.9.7';
const SOLR = '9.8.1';
const GOAL = 0.5;
const FILES_PER_DIRECTORY = 100;
const PATIENCE_MS = 600_000;
const TOOLS = ['vivarium', 'zk upconfig', 'zkCli.sh'] as const;
/** `again` finds no differences. Neither peer can compare, so Solr uploads again, and the script only reads each value. */
const CASES = ['new', 'again'] as const;
type Tool = (typeof TOOLS)[number];
type Case = (typeof CASES)[number];

interface Scene {
  readonly address: string;
  readonly dir: string;
  readonly files: ReadonlyMap<string, string>;
  readonly solrJars: string;
}

/** Compares `vivarium import` with its peers, each as a whole process. Returns whether all goals are reached. */
export async function measureDeploy(
  repetitions: number,
  wanted: (name: string) => boolean,
): Promise<boolean> {
  await installApacheVersion(APACHE);
  const solrJars = await fetchJars(`solr-cli-${SOLR}`, [`org.apache.solr:solr-core:${SOLR}`]);
  const server = await startServer({ kind: `apache-${APACHE}`, readyTimeoutMs: PATIENCE_MS });
  const client = new ZooKeeper(server.address);
  const lines: string[] = [];
  let isReached = true;
  try {
    await client.create('/configs');
    for (const count of [10, 10_000].filter((each) => wanted(`${each}-files`))) {
      const scene = { address: server.address, solrJars, ...createFiles(count) };
      const times = await measureSize(scene, client, repetitions);
      for (const name of CASES) {
        const [ours = 0, ...peers] = TOOLS.map(
          (tool) => summarize(times.get(`${name} ${tool}`) ?? []).median,
        );
        const ratios = peers.map((ms) => ours / ms);
        isReached &&= ratios.every((ratio) => ratio <= GOAL);
        const cells = peers.map((ms, index) => `${Math.round(ms)} (${ratios[index]?.toFixed(2)})`);
        lines.push(
          `| ${count} files, ${name === 'new' ? 'import' : '--check'} | ${Math.round(ours)} | ${cells.join(' | ')} |`,
        );
      }
    }
  } finally {
    await client.close();
    await server.kill();
  }
  console.log(
    `\nOne Apache ${APACHE}, fsync on, Solr ${SOLR}, median of ${repetitions}, ${availableParallelism()} cores, Node ${process.versions.node}, ` +
      `load ${loadavg()[0]?.toFixed(1)}\n\n| Case, ms (ratio) | ${TOOLS.join(' | ')} |\n|---|---|---|---|\n${lines.join('\n')}\n\n` +
      `The goal of ${GOAL} is ${isReached ? 'reached' : 'not reached'}.`,
  );
  return isReached;
}

function createFiles(count: number): Pick<Scene, 'dir' | 'files'> {
  const dir = freshDirectory('deploy');
  const files = new Map([['solrconfig.xml', '<config/>']]);
  for (let n = 1; n < count; n += 1)
    files.set(
      `service-${Math.floor(n / FILES_PER_DIRECTORY)}/${n}.json`,
      JSON.stringify({ n, text: 'x'.repeat(180) }),
    );
  for (const [name, text] of files) {
    mkdirSync(join(dir, 'conf', name, '..'), { recursive: true });
    writeFileSync(join(dir, 'conf', name), text);
  }
  return { dir, files };
}

async function measureSize(
  scene: Scene,
  client: ZooKeeper,
  repetitions: number,
): Promise<Map<string, number[]>> {
  const times = new Map<string, number[]>();
  const [name = '', text] = [...scene.files].at(-1) ?? [];
  // The first round warms up the server and the file cache, and does not count.
  for (let round = 0; round <= repetitions; round += 1)
    for (const [index, tool] of round % 2 === 0 ? TOOLS.entries() : [...TOOLS.entries()].reverse())
      for (const each of CASES) {
        const configset = `set-${scene.files.size}-${round}-${index}`;
        const [file, args, input = ''] = commandOf(tool, each, configset, scene);
        const startedMs = performance.now();
        const { code, stderr } = await run(file, args, { input, cwd: scene.dir, timeoutMs: PATIENCE_MS });
        const tookMs = performance.now() - startedMs;
        assert.equal(code, 0, `${tool}: ${stderr}`);
        assert.equal(
          Buffer.from((await client.getData(`/configs/${configset}/${name}`)).data ?? []).toString(),
          text,
        );
        console.error(`${scene.files.size} files, ${each}, ${tool}: ${Math.round(tookMs)} ms`);
        if (round > 0) times.set(`${each} ${tool}`, [...(times.get(`${each} ${tool}`) ?? []), tookMs]);
      }
  return times;
}

/** Returns a program, its arguments and its input. The peers run the classes that their scripts start. */
function commandOf(
  tool: Tool,
  each: Case,
  configset: string,
  { address, dir, files, solrJars }: Scene,
): [string, string[], string?] {
  const target = `/configs/${configset}`;
  if (tool === 'vivarium') {
    const flags = ['--target', target, '--connect', address, '--admin-port', '0', '--prune'];
    return [
      vivariumCommand.file,
      [...vivariumCommand.args, 'import', 'conf', ...flags, each === 'new' ? '--write' : '--check'],
    ];
  }
  if (tool === 'zk upconfig') {
    const flags = ['-z', address, '-n', configset, '-d', join(dir, 'conf')];
    return [
      'java',
      [
        `-Dsolr.install.dir=${dir}`,
        '-cp',
        join(solrJars, '*'),
        'org.apache.solr.cli.SolrCLI',
        'zk',
        'upconfig',
        ...flags,
      ],
    ];
  }
  const parents = new Set(
    [...files.keys()].flatMap((name) => (name.includes('/') ? `/${name.split('/')[0]}` : [])),
  );
  const script =
    each === 'new'
      ? [
          ...['', ...parents].map((path) => `create ${target}${path}`),
          ...[...files].map(([name, text]) => `create ${target}/${name} '${text}'`),
        ]
      : [...files.keys()].map((name) => `get ${target}/${name}`);
  const main = ['-cp', apacheVersionClassPath(APACHE), 'org.apache.zookeeper.ZooKeeperMain'];
  return ['java', [...main, '-server', address], `${script.join('\n')}\nquit\n`];
}
