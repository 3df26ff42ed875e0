import { existsSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { ConfigError, withFlags } from '@vivarium/config';
import { FULL_VERSION, folderWarnings, readZooConfig, trailingComments } from '@vivarium/host';
import type { Input } from '../../flags/command.ts';
import { askWord } from './ask-word.ts';
import { backgroundCommand, startInBackground, stopInBackground } from './background.ts';
import { findClientAddress, setting } from './client-address.ts';
import { configPath, type LauncherEnvironment } from './config-path.ts';
import { parseServerArguments } from './server-arguments.ts';

/** Files and environment that the subcommands of `vivarium server` use. */
export interface ServerPaths {
  /** Path of zoo.cfg. */
  readonly config: string;
  readonly pidFile: string;
  /** File that receives the output of a server that runs in the background. */
  readonly outputFile: string;
  readonly env: LauncherEnvironment;
}

/** Runs `vivarium server …` with the subcommands, output and exit codes of zkServer.sh. */
export async function run({ args }: Input): Promise<number> {
  const { verb, config, configFolder, jvmFlags } = parseServerArguments(args);
  if (verb === 'version') {
    process.stdout.write(`Vivarium ZooKeeper, version ${FULL_VERSION.replace(', built on', '')}\n`);
    return 0;
  }
  const folder = configFolder === null ? {} : { ZOOCFGDIR: configFolder };
  const flags = withFlags(process.env.SERVER_JVMFLAGS ?? '', jvmFlags);
  const env: LauncherEnvironment = { ...process.env, ...folder, SERVER_JVMFLAGS: flags };
  const path = configPath(config, env);
  process.stderr.write(`Using config: ${path}\n`);
  const paths = serverPaths(path, env);
  switch (verb) {
    case 'start-foreground':
      return (await import('./foreground.ts')).runInForeground(paths);
    case 'start':
      return start(paths);
    case 'stop':
      return stopInBackground(paths);
    case 'restart':
      return (await stopInBackground(paths)) === 0 ? start(paths) : 1;
    case 'print-cmd':
      process.stdout.write(`${backgroundCommand(paths, jvmFlags)}\n`);
      return 0;
    case 'status':
      return status(paths);
  }
}

/** Starts the server, and prints mistakes in zoo.cfg here too: a comment after `dataDir` even moves the server's log. */
async function start(paths: ServerPaths): Promise<number> {
  const { config, env } = paths;
  const code = await startInBackground(paths);
  const faults = code === 0 ? [] : faultsOf(config, env);
  const [content, name] = [readConfig(config), basename(config)];
  const comments = trailingComments(content, name)
    .filter(({ isLikely, message }) => isLikely && !faults.some((fault) => fault.includes(message)))
    .map(({ message }) => message);
  const folders = code === 0 ? folderWarnings(content, name) : [];
  const warnings = [...comments, ...folders].map((message) => `Warning: ${message}`);
  for (const line of [...faults, ...warnings]) process.stderr.write(`${line}\n`);
  return code;
}

/** @throws ConfigError if the file does not exist */
function serverPaths(config: string, env: LauncherEnvironment): ServerPaths {
  const dataDir = resolve(setting(readConfig(config), 'dataDir') ?? '.');
  if (env.ZOO_DATADIR_AUTOCREATE_DISABLE !== undefined && !existsSync(join(dataDir, 'version-2')))
    throw new ConfigError(
      `ZooKeeper data directory is missing at ${dataDir}: fix the path, or unset ZOO_DATADIR_AUTOCREATE_DISABLE`,
    );
  const name = `zookeeper-${env.USER ?? ''}-server-${env.HOSTNAME ?? hostname()}.out`;
  return {
    config,
    pidFile: env.ZOOPIDFILE ?? join(dataDir, 'zookeeper_server.pid'),
    outputFile: join(env.ZOO_LOG_DIR ?? dataDir, name),
    env,
  };
}

function readConfig(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code;
    throw new ConfigError(`cannot read the configuration ${resolve(path)}: ${code}`, { cause });
  }
}

async function status({ config, env }: ServerPaths): Promise<number> {
  const { lines, found } = findClientAddress(readConfig(config));
  for (const line of lines) process.stdout.write(`${line}\n`);
  if (found === null) {
    reportFaults(null, config, env);
    return 1;
  }
  const { host, port, secure } = found;
  process.stdout.write(`Client port found: ${port}. Client address: ${host}. Client SSL: ${secure}.\n`);
  const answer = await askWord(found, 'srvr', env);
  const mode = answer?.split('\n').find((line) => line.includes('Mode'));
  reportFaults(answer, config, env);
  process.stdout.write(`${mode ?? 'Error contacting service. It is probably not running.'}\n`);
  return mode === undefined ? 1 : 0;
}

/** Prints the `Fault:` lines of the server's answer. If the server did not answer, prints any error in its zoo.cfg. */
function reportFaults(answer: string | null, config: string, env: LauncherEnvironment): void {
  const lines = answer === null ? faultsOf(config, env) : answer.split('\n');
  for (const line of lines) if (line.startsWith('Fault: ')) process.stderr.write(`${line}\n`);
}

function faultsOf(config: string, env: LauncherEnvironment): string[] {
  try {
    readZooConfig(config, env);
    return [];
  } catch (error) {
    if (error instanceof ConfigError) return [`Fault: ${error.message}`];
    throw error;
  }
}
