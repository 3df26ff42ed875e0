import { createReadStream } from 'node:fs';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { isSecret } from '@vivarium/applications';
import { ConfigError } from '@vivarium/config';
import { type CloseStack, DEFAULT_DATA_DIR } from '@vivarium/platform';
import {
  connectedEnsemble,
  type DashboardOptions,
  guardRoutes,
  jobRoutes,
  maskRulesOf,
  openDataFolder,
  openUnserved,
  terminalAuthor,
  transferRoutes,
  undoAdvice,
  wholeExport,
  withWatch,
} from '@vivarium/server';
import type { CommandApi, CommandOptions } from './command-api.ts';

/** Connects to an ensemble, and calls the handlers of the dashboard's routes in this process. */
export async function openDirectApi(
  connection: DashboardOptions,
  { notify: print, signal }: CommandOptions,
  stack: CloseStack,
): Promise<CommandApi> {
  const external = await connectedEnsemble({ ...connection, signal }, (text) => print(`Warning: ${text}`));
  if (external === null) throw new ConfigError('specify the ensemble with --connect or --connect-config');
  const dataDir = resolve(connection.dataDir ?? DEFAULT_DATA_DIR);
  await openDataFolder(dataDir, stack, print);
  const quiet = withWatch(external, { backgroundReads: false });
  const deps = await openUnserved(quiet, { dataDir, print, signal }, stack);
  const { jobs } = deps;
  const handlers = Object.assign(
    {},
    ...[guardRoutes, jobRoutes, transferRoutes].map((routes) => routes(deps).handlers),
  );
  const { from: ip, ...principal } = terminalAuthor();
  const call = async (key: string, parts: object) => handlers[key]({ principal, ip, ...parts });
  // Known secrets are hidden even without a mask, because what a command prints may end up in a log.
  const { mask = [], twins } = external.fileGuards ?? {};
  const masks = { mask, chroot: external.clients.chroot, maskSecrets: true };
  return {
    get: (key, query) => call(key, { query }),
    post: (key, body) => call(key, { body }),
    upload: (file, query) => call('POST /api/transfer/upload', { raw: Readable.from(file), query }),
    download: async (job) => createReadStream((await wholeExport(jobs.folder(job), jobs.view(job))).path),
    pause: (job, ms) => Promise.race([jobs.ended(job), delay(ms, undefined, { ref: false })]),
    isSecret: maskRulesOf(masks, isSecret, twins).isMasked,
    jobAddress: (job) => job,
    undoAdvice: () => undoAdvice(dataDir),
  };
}
