import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { isSecret } from '@vivarium/applications';
import { StartError } from '@vivarium/host';
import { type CloseStack, DEFAULT_DATA_DIR } from '@vivarium/platform';
import {
  type CommandConnection,
  type ConnectedEnsemble,
  factsOf,
  type InProcessOptions,
  maskRulesOf,
  openDataFolder,
  openFolderCopy,
  openInProcess,
  settingsOf,
  withWatch,
} from '@vivarium/server';
import type { CommandOptions, Transport } from './command-api.ts';
import { resolveEnsemble } from './resolve-ensemble.ts';
import { findInUp } from './running-up.ts';
import { typedCalls } from './typed-calls.ts';

export type DirectApi = Transport & Pick<Awaited<ReturnType<typeof openInProcess>>, 'decidedMode' | 'unlock'>;

const DIFFERENCES = {
  servers: 'is not connected to these servers',
  chroot: 'uses another chroot on these servers',
  credentials: 'uses other credentials for these servers',
  settings: "lacks this connection's name or safeguards",
};

/** Connects as `access` says. @throws StartError if the command needs a data directory that is in use */
export async function connectDirectly(
  connection: CommandConnection,
  { notify: print, signal, access = 'write' }: CommandOptions,
  stack: CloseStack,
): Promise<Transport> {
  const external = await resolveEnsemble({ ...connection, print, signal });
  const dataDir = resolve(connection.dataDir ?? DEFAULT_DATA_DIR);
  const up = await findInUp(dataDir, { connection: factsOf(external.clients, settingsOf(external)) });
  if (up?.address) return (await import('./http-api.ts')).httpApi(up.address, signal, stack, print);
  const isReading = access === 'read' || access === 'records' || access === 'observe';
  if (up !== null && !isReading && external.clients.tunnel?.kind === 'kube')
    throw new StartError(
      `${dataDir} is in use by the dashboard at ${up.url}, which may be connected to another Kubernetes cluster. Name its ensemble with only --ensemble NAME, or choose another directory with --data`,
    );
  if (up !== null && !isReading)
    throw new StartError(
      `${dataDir} is in use by the dashboard at ${up.url}, which ${DIFFERENCES[up.differs ?? 'servers']}. Use the same connection as the dashboard, or choose another directory with --data`,
    );
  if (access === 'dashboard')
    throw new StartError(
      `no "vivarium up" is running on ${dataDir}. Add the --data directory of a running one, or use a team server with --url`,
    );
  if (!isReading) await openDataFolder(dataDir, stack, print);
  const folder = isReading ? await openFolderCopy(dataDir, stack, access === 'records') : dataDir;
  // The tap makes the leader send its whole tree, so only a flag turns it on for a command.
  const quiet = withWatch(external, { backgroundReads: false, tap: connection.tap === true });
  return openDirectApi(quiet, { dataDir: folder, observes: access === 'observe', print, signal }, stack);
}

/** Calls the routes of an ensemble in this process. */
export async function openDirectApi(
  external: ConnectedEnsemble,
  options: InProcessOptions,
  stack: CloseStack,
): Promise<DirectApi> {
  const { call, jobEnded, ...guard } = await openInProcess(external, options, stack);
  // Known secrets are hidden even without a mask, because what a command prints may end up in a log.
  const { mask = [], twins } = external.fileGuards ?? {};
  const masks = { mask, chroot: external.clients.chroot, maskSecrets: true };
  return {
    ...typedCalls(call),
    ...guard,
    download: async (key, query) => Readable.from((await call(key, { query })) as string | Readable),
    pause: (job, ms) => Promise.race([jobEnded(job), delay(ms, undefined, { ref: false })]),
    isSecret: maskRulesOf(masks, isSecret, twins).hasMask,
    jobAddress: (job) => job,
  };
}
