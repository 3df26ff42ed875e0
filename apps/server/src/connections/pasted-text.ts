import { formatConnectString, formatEndpoint, parseConnectString } from '@vivarium/client';
import { ConfigError, type PastedConnection, readPastedConnection } from '@vivarium/config';
import type { ReadConnectionBody, ReadConnectionResult } from '@vivarium/contract';
import { chineseMistake } from './chinese-mistakes.ts';

const HOSTS_MAX = 16;
const WILDCARD = /^(?:0\.0\.0\.0|[0:]+)$/;

/** Reads the text of "Add an ensemble". Returns what is wrong with it as a string. */
export async function readPasted(text: string, isTls: boolean): Promise<PastedConnection | string> {
  try {
    const pasted = await readPastedConnection(text, isTls);
    if (pasted.connect === null) return pasted;
    const parsed = parseConnectString(pasted.connect);
    if (parsed.hosts.length > HOSTS_MAX) return `the text lists more than ${HOSTS_MAX} servers`;
    const hosts = parsed.hosts.filter(({ host }) => !WILDCARD.test(host));
    const unnamed = parsed.hosts
      .filter((server) => !hosts.includes(server))
      .map((server) => ({ key: formatEndpoint(server), place: 'text', why: 'noHost' as const }));
    return {
      ...pasted,
      connect: hosts.length === 0 ? null : formatConnectString({ ...parsed, hosts }),
      skipped: [...unnamed, ...pasted.skipped],
    };
  } catch (error) {
    if (error instanceof ConfigError || error instanceof TypeError) return error.message;
    throw error;
  }
}

/** Returns what the page shows about pasted text. It contains no password. */
export async function describePasted({ servers, isTls }: ReadConnectionBody): Promise<ReadConnectionResult> {
  const pasted = await readPasted(servers, isTls);
  if (typeof pasted === 'string')
    return {
      connect: null,
      isTls: false,
      digestUser: null,
      saslUser: null,
      skipped: [],
      mistake: pasted,
      mistakeZh: chineseMistake(pasted),
    };
  return {
    connect: pasted.connect,
    isTls: pasted.isTls,
    digestUser: pasted.digest?.split(':', 1)[0] ?? null,
    saslUser: pasted.sasl?.username ?? null,
    ...(pasted.steps.length > 0 && { steps: [...pasted.steps] }),
    skipped: [...new Map(pasted.skipped.map(({ key, why }) => [key, { key, why }])).values()],
    mistake: null,
  };
}
