import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { readTeamFile } from '@vivarium/server';
import { teamSource } from './team-source.ts';
import { UsageError } from './usage-error.ts';

const DEFAULT_CONFIG = 'vivarium.yaml';

/** Options that tell `vivarium account` and `vivarium token` where the server's data folder is. */
export const STORE_OPTIONS = { config: { type: 'string' }, data: { type: 'string' } } as const;

export interface LoginStore {
  readonly dataDir: string;
  /** Public URL of the dashboard; null if only the data folder is known. */
  readonly publicUrl: URL | null;
}

/** Returns the server's data folder, from `--data` or its configuration. @throws UsageError, ConfigError */
export async function openLoginStore({
  config,
  data,
}: {
  readonly config?: string | undefined;
  readonly data?: string | undefined;
}): Promise<LoginStore> {
  if (data !== undefined && config === undefined) return { dataDir: resolve(data), publicUrl: null };
  if (data !== undefined) throw new UsageError('--data cannot be combined with --config');
  const file = teamSource(config) ?? DEFAULT_CONFIG;
  if (config === undefined && typeof file === 'string' && !existsSync(file))
    throw new UsageError(`${file} was not found here: specify the server's configuration with --config FILE`);
  const { server } = await readTeamFile(file);
  return { dataDir: server.dataDir, publicUrl: server.publicUrl };
}

/** Runs an argument parser. @throws UsageError with the message of any error that `parse` throws */
export function parsed<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
