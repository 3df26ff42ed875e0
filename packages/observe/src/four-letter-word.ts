import type { ConnectionOptions } from 'node:tls';
import {
  type Dialled,
  dial,
  dialTls,
  isStranger,
  isTunnel,
  JumpHostError,
  NOT_FORWARDED,
  ProxyError,
  type Route,
  TunnelError,
} from '@vivarium/client';
import type { FailureKind, Reason } from '@vivarium/timeline';
import { afterAwake } from './after-awake.ts';

export const MAX_ANSWER_BYTES = 1024 * 1024;
export const ANSWER_TIMEOUT_MS = 5_000;

/** The endpoint of a server. */
export interface Where {
  readonly host: string;
  readonly port: number;
  /** TLS options, or a function that returns them and is called for each connection. */
  readonly tls?: ConnectionOptions | (() => ConnectionOptions);
}

/**
 * Result of a four-letter command: the reply text, or the reason it failed. If the server answers "not currently
 * serving requests", `rest` holds any further lines of that answer. `cutOffAt` is the number of bytes that had arrived
 * when an answer reached its limit of time or size.
 */
export type Answer =
  | { readonly outcome: 'text'; readonly text: string }
  | {
      readonly outcome: FailureKind;
      readonly rest?: string;
      readonly cutOffAt?: number;
      readonly reason: Reason;
    };

/** Sends one command to one server. Never rejects. */
export type Ask = (where: Where, word: string) => Promise<Answer>;

const REFUSED_WORD = /^\S{4} is not executed because it is not in the whitelist\./;
/** Matches the "not serving" answer of Apache and Vivarium, and ClickHouse Keeper's variant of it. */
const NOT_SERVING = /^This (?:ZooKeeper )?instance is not currently serving requests/;

/** A server writes these answers at once, so closing our direction after their first byte cuts nothing off. */
const SHORT_ANSWERS: ReadonlySet<string> = new Set(['srvr', 'mntr', 'conf']);

export interface AnswerLimits {
  readonly timeoutMs: number;
  readonly maxBytes: number;
}

/**
 * Creates a function that connects to a server, sends a four-letter command and reads the whole answer. By default, an
 * answer is limited to 1 MiB and 5 s.
 */
export function fourLetterWord(limits: Partial<AnswerLimits> = {}, route: Route = {}): Ask {
  const { timeoutMs = ANSWER_TIMEOUT_MS, maxBytes = MAX_ANSWER_BYTES } = limits;
  return (where, word) =>
    new Promise((resolve) => converse(where, word, { timeoutMs, maxBytes }, route, resolve));
}

export const askFourLetterWord: Ask = fourLetterWord();

function converse(
  where: Where,
  word: string,
  limits: AnswerLimits,
  route: Route,
  resolve: (answer: Answer) => void,
): void {
  const { tls } = where;
  const at = whereText(where);
  const chunks: Buffer[] = [];
  let bytes = 0;
  let connected = false;
  let socket: Dialled;
  try {
    socket = open(where, route);
  } catch (error) {
    // The certificate or key file cannot be read.
    resolve(failure(error as Error, where));
    return;
  }
  const end = (answer: Answer) => {
    stopTimer();
    socket.removeAllListeners();
    // Ignore late socket errors such as ECONNRESET. Without a listener, they would crash the process.
    socket.on('error', () => undefined);
    socket.destroy();
    resolve(answer);
  };
  const heard = () => readAnswer(Buffer.concat(chunks).toString('utf8'), where);
  const stopTimer = afterAwake(limits.timeoutMs, () => {
    const code = connected ? 'noAnswer' : 'noConnection';
    const cutOff = bytes === 0 ? {} : { cutOffAt: bytes };
    end({ outcome: 'timeout', ...cutOff, reason: { code, at, withinMs: limits.timeoutMs } });
  });
  socket.on(tls === undefined ? 'connect' : 'secureConnect', () => {
    if (route.proxy === undefined && isStranger(where)) {
      end({ outcome: 'refused', reason: { code: 'otherProgram', at } });
      return;
    }
    connected = true;
    socket.write(word);
  });
  socket.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > limits.maxBytes) {
      const reason: Reason = { code: 'answerTooLong', at, command: word, maxBytes: limits.maxBytes };
      end({ outcome: 'not-zookeeper', cutOffAt: bytes, reason });
    } else {
      chunks.push(chunk);
      if (isTunnel(route.proxy) && route.proxy.delaysClose && SHORT_ANSWERS.has(word)) socket.end();
    }
  });
  socket.on('error', (error: NodeJS.ErrnoException) => end(bytes > 0 ? heard() : failure(error, where)));
  socket.on('close', () => end(heard()));
}

function open(where: Where, route: Route): Dialled {
  const { tls } = where;
  return tls === undefined
    ? dial(where, route)
    : dialTls(where, typeof tls === 'function' ? tls() : tls, route);
}

/** Returns the reason for a failure of the proxy itself; null for any other error. */
export function proxyReason(error: Error): Reason | null {
  if (error instanceof TunnelError) return error.reason as Reason;
  return error instanceof ProxyError ? { code: 'proxyFailed', at: error.proxy, fault: error.fault } : null;
}

/** Returns the reason for an error with the code `NOT_FORWARDED`. */
export function notForwardedReason(error: Error, where: Where): Reason {
  const reason = { code: 'notForwarded', at: whereText(where) } as const;
  return error instanceof JumpHostError
    ? { ...reason, jumpHost: error.jumpHost, said: error.detail }
    : reason;
}

/** Whether the port accepted no connection. Through `ssh -D`, that looks the same as an unknown name. */
export function isRefused({ code }: NodeJS.ErrnoException): boolean {
  return code === 'ECONNREFUSED' || code === NOT_FORWARDED;
}

/** A tunnel into Kubernetes adds `podStatus` to a refusal. */
function failure(error: NodeJS.ErrnoException & { readonly podStatus?: string }, where: Where): Answer {
  const at = whereText(where);
  if (error.code === 'ECONNREFUSED') {
    const { podStatus } = error;
    const reason = { code: 'nothingListens', at } as const;
    return { outcome: 'refused', reason: podStatus === undefined ? reason : { ...reason, podStatus } };
  }
  if (error.code === NOT_FORWARDED) return { outcome: 'refused', reason: notForwardedReason(error, where) };
  const ofProxy = proxyReason(error);
  if (ofProxy !== null) return { outcome: 'unreachable', reason: ofProxy };
  const text = error.message || (error.code ?? '');
  return { outcome: 'unreachable', reason: { code: 'connectionFailed', at, error: text } };
}

function whereText({ host, port }: Where): string {
  return `${host}:${port}`;
}

/** Recognizes the refusals that ZooKeeper sends instead of an answer. All lines of the result end with LF. */
export function readAnswer(received: string, where: Where): Answer {
  // On Windows, Apache ends lines with CRLF. A path cannot contain CR, so this never changes one.
  const text = received.replaceAll('\r\n', '\n');
  const at = whereText(where);
  if (text === '') return { outcome: 'unreachable', reason: { code: 'closedUnanswered', at } };
  if (REFUSED_WORD.test(text)) {
    const command = text.slice(0, 4);
    return { outcome: 'not-whitelisted', reason: { code: 'notWhitelisted', command, at } };
  }
  if (NOT_SERVING.test(text)) {
    const rest = text.slice(text.indexOf('\n') + 1);
    const reason: Reason = { code: 'notServing', at };
    return { outcome: 'not-serving', reason, ...(rest === '' || !text.includes('\n') ? {} : { rest }) };
  }
  return { outcome: 'text', text };
}
