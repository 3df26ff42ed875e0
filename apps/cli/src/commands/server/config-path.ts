import { accessSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConfigError } from '@vivarium/config';

export type LauncherEnvironment = Readonly<Record<string, string | undefined>>;

/** The folder `conf` beside the scripts' folder `bin`, as in Apache's distribution. */
const INSTALLED_CONF = fileURLToPath(new URL('../../../conf', import.meta.url));

/**
 * Returns the path of zoo.cfg. As in zkServer.sh, a plain name is a file in ZOOCFGDIR, and a name with a
 * folder is used as given. Without ZOOCFGDIR the working folder is searched first, and then the installation.
 *
 * @throws ConfigError if that search finds nothing
 */
export function configPath(given: string | null, env: LauncherEnvironment): string {
  if (given !== null && (dirname(given) !== '.' || given.startsWith('.'))) return given;
  const name = given ?? env.ZOOCFG ?? 'zoo.cfg';
  if (env.ZOOCFGDIR !== undefined) return join(env.ZOOCFGDIR, name);
  const local = given ?? join('conf', name);
  const installed = join(INSTALLED_CONF, name);
  const fault = accessFault(local);
  if (fault === undefined) return local;
  if (accessFault(installed) === undefined) return installed;
  throw new ConfigError(
    `cannot read the configuration ${resolve(local)}: ${fault}. ` +
      `Specify another file, or copy ${join(INSTALLED_CONF, 'zoo_sample.cfg')} to ${installed}`,
  );
}

/** Returns the code of the error that hides a file, such as ENOENT, or EACCES for a folder of another user. */
function accessFault(path: string): string | undefined {
  try {
    accessSync(path);
    return undefined;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}
