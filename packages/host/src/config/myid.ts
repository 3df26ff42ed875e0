import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import { readPlainText } from './plain-text.ts';

/**
 * Returns the server id in the first line of `myid`; null if the file does not exist. A standalone server does not need
 * the file.
 *
 * @throws ConfigError if the file does not contain a number
 */
export function readMyid(dataDir: string): number | null {
  const file = join(dataDir, 'myid');
  if (!existsSync(file)) return null;
  const { text, hasByteOrderMark } = readPlainText(file);
  if (hasByteOrderMark)
    throw new ConfigError(
      `${file} begins with a byte-order mark, which ZooKeeper cannot read: save it as UTF-8 without BOM`,
    );
  const line = text.split(/\r?\n/)[0]!;
  if (/^[+-]?[0-9]{1,15}$/.test(line)) return Number(line);
  const remedy = /^\s*[0-9]+\s*$/.test(line) ? ': remove the whitespace' : '';
  throw new ConfigError(`${file} contains "${line}", which is not a number${remedy}`);
}
