import { type ConnectionDescription, describeStored, savedFile, savedIn } from '@vivarium/server';
import { UsageError } from '../flags/usage-error.ts';
import type { Terminal } from '../terminal/terminal.ts';

/**
 * Rejects a word that is the title of one connection, and also the name or the title of another.
 * @param isServed whether a running dashboard has an ensemble of that name
 */
export function checkUnambiguous(dataDir: string, word: string, isServed: boolean): void {
  const all = savedIn(savedFile(dataDir));
  const meant = all.filter(({ name, title }) => name === word || title.toLowerCase() === word.toLowerCase());
  const choices = meant.map(({ name, title }) => `${name} (titled "${title}")`);
  if (isServed && !meant.some(({ name }) => name === word))
    choices.push("the running dashboard's own ensemble");
  if (choices.length > 1)
    throw new UsageError(
      `--ensemble ${word}: may mean ${choices.join(' or ')}. Use a name or title that only one of them has, or --connect`,
    );
}

export function isSaved(dataDir: string, name: string): boolean {
  return savedIn(savedFile(dataDir)).some((each) => each.name === name);
}

/** Returns the connection that is saved under this name or title. */
export function findSaved(dataDir: string, word: string): ReturnType<typeof savedIn>[number] | undefined {
  return savedIn(savedFile(dataDir)).find(({ name, title }) => name === word || title === word);
}

/**
 * Describes the connection that the dashboard has saved under this name or title.
 * @param hasDataFlag whether `--data` has named the directory
 * @throws UsageError, ConfigError
 */
export function savedConnection(
  dataDir: string,
  name: string,
  { streams }: Terminal,
  hasDataFlag: boolean,
): Promise<ConnectionDescription> {
  const all = savedIn(savedFile(dataDir));
  checkUnambiguous(dataDir, name, false);
  const found = findSaved(dataDir, name);
  if (found !== undefined) return describeStored(found, []);
  const advice = [
    ...(all.length > 0 ? [`Use one of ${all.map((each) => each.name).join(', ')}`] : []),
    ...(all.length === 0 && !hasDataFlag ? ['Add --data DIR, --connect-config FILE or --url URL'] : []),
    'If this was the ensemble of a "vivarium up" that has stopped, replace --ensemble with its connection flags, such as --connect HOST:PORT,… or --connect-config FILE',
    ...(streams.env.VIVARIUM_URL || streams.env.VIVARIUM_CONNECT_CONFIG
      ? ['With this flag, VIVARIUM_URL and VIVARIUM_CONNECT_CONFIG are ignored']
      : []),
  ];
  throw new UsageError(`--ensemble ${name}: no such connection is saved in ${dataDir}. ${advice.join('. ')}`);
}
