import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { readTeamFile } from '@vivarium/server';
import type { FlagValues } from './flag.ts';
import type { STORE_FLAGS } from './store-flags.ts';
import { teamSource } from './team-source.ts';
import { UsageError } from './usage-error.ts';

const DEFAULT_CONFIG = 'vivarium.yaml';

export interface LoginStore {
  readonly dataDir: string;
  /** Public URL of the dashboard; null if only the data folder is known. */
  readonly publicUrl: URL | null;
}

/** Returns the server's data folder, from `--data` or its configuration. @throws UsageError, ConfigError */
export async function openLoginStore({ config, data }: FlagValues<typeof STORE_FLAGS>): Promise<LoginStore> {
  if (data !== undefined && config === undefined) return { dataDir: resolve(data), publicUrl: null };
  if (data !== undefined) throw new UsageError('--data cannot be combined with --config');
  const file = teamSource(config) ?? DEFAULT_CONFIG;
  if (config === undefined && typeof file === 'string' && !existsSync(file))
    throw new UsageError(`${file} was not found here: specify the server's configuration with --config FILE`);
  const { server } = await readTeamFile(file);
  return { dataDir: server.dataDir, publicUrl: server.publicUrl };
}
