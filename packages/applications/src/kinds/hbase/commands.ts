import { shellWord } from '@vivarium/jute';
import type { Model } from '../../model/model.ts';

export const LIST_PEERS = 'echo list_peers | hbase shell -n';
export const LIST_PROCESSES = "pgrep -af 'HMaster|HRegionServer'";

/** Returns a command of HBase's shell. Its argument is a Ruby string in single quotes, in which nothing expands. */
export function inShell(command: string, argument: string): string {
  const line = `${command} '${argument.replace(/['\\]/g, '\\$&')}'`;
  const quoted = /^[\w ':.-]+$/.test(line) ? `echo "${line}"` : `printf '%s\\n' ${shellWord(line)}`;
  return `${quoted} | hbase shell -n`;
}

export const hasLive = ({ processes }: Model, role: string): boolean =>
  processes?.some((each) => each.role === role && each.state === 'live') === true;
