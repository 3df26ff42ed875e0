import { type ConnectionDescription, describeStored, savedFile, savedIn } from '@vivarium/server';
import { UsageError } from '../flags/usage-error.ts';
import type { Terminal } from '../terminal/terminal.ts';

/** Describes the connection that the dashboard has saved under this name or title. @throws UsageError, ConfigError */
export function savedConnection(
  dataDir: string,
  name: string,
  { streams }: Terminal,
): Promise<ConnectionDescription> {
  const all = savedIn(savedFile(dataDir));
  const titled = all.filter(({ title }) => title === name);
  const found = all.find((each) => each.name === name) ?? (titled.length === 1 ? titled[0] : undefined);
  if (found !== undefined) return describeStored(found, []);
  const advice = [
    all.length > 0
      ? `Use one of ${all.map((each) => each.name).join(', ')}`
      : 'Add --data DIR, --connect-config FILE or --url URL',
    ...(streams.env.VIVARIUM_URL || streams.env.VIVARIUM_CONNECT_CONFIG
      ? ['With this flag, VIVARIUM_URL and VIVARIUM_CONNECT_CONFIG are ignored']
      : []),
  ];
  throw new UsageError(`--ensemble ${name}: no such connection is saved in ${dataDir}. ${advice.join('. ')}`);
}
