import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { isSecret } from '@vivarium/applications';
import { type CloseStack, DEFAULT_DATA_DIR } from '@vivarium/platform';
import {
  type CommandConnection,
  type ConnectedEnsemble,
  type InProcessOptions,
  maskRulesOf,
  openDataFolder,
  openInProcess,
  withWatch,
} from '@vivarium/server';
import type { CommandApi, CommandOptions } from './command-api.ts';
import { resolveEnsemble } from './resolve-ensemble.ts';
import { typedCalls } from './typed-calls.ts';

export type DirectApi = CommandApi &
  Pick<Awaited<ReturnType<typeof openInProcess>>, 'decidedMode' | 'unlock'>;

/** Connects to an ensemble, and locks the data directory that stores its records. */
export async function connectDirectly(
  connection: CommandConnection,
  { notify: print, signal }: CommandOptions,
  stack: CloseStack,
): Promise<CommandApi> {
  const external = await resolveEnsemble({ ...connection, print, signal });
  const dataDir = resolve(connection.dataDir ?? DEFAULT_DATA_DIR);
  await openDataFolder(dataDir, stack, print);
  return openDirectApi(withWatch(external, { backgroundReads: false }), { dataDir, print, signal }, stack);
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
    isSecret: maskRulesOf(masks, isSecret, twins).isMasked,
    jobAddress: (job) => job,
    undoAdvice: () =>
      `To undo this, run "vivarium up" with the same connection and --data ${options.dataDir}, then open the Activity page.`,
  };
}
