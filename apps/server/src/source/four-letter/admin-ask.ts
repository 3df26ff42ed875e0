import type { Answer, Ask, Where } from '@vivarium/observe';
import type { AdminAnswer, AdminServers } from './admin-server.ts';
import { adminPairs } from './command-answer.ts';
import { isRefusal } from './refusals.ts';

/**
 * How long a refused command is not retried, ms. The member logs each refusal, and its whitelist changes only with a
 * restart.
 */
const REFUSAL_TTL_MS = 600_000;

const LAID_OUT: Readonly<Record<string, (answer: AdminAnswer) => string | null>> = { srvr, mntr };

/**
 * Wraps `ask` with a fallback: if a member refuses `srvr` or `mntr`, fetches the values from its AdminServer and
 * formats them like the output of the refused command.
 */
export function askOrAdmin(ask: Ask, admin: AdminServers): Ask {
  const refusals = new Map<string, { readonly answer: Answer; readonly untilMs: number }>();
  return async (where: Where, word) => {
    const layOut = LAID_OUT[word];
    if (layOut === undefined) return ask(where, word);
    const key = `${word} ${where.host} ${where.port}`;
    const cached = refusals.get(key);
    const answer =
      cached !== undefined && performance.now() < cached.untilMs ? cached.answer : await ask(where, word);
    if (!isRefusal(answer)) return answer;
    const reply = await admin.ask(where, word);
    const text = reply === null ? null : layOut(reply);
    // A timeout of `srvr` would mean that the member itself is silent.
    const late = word === 'srvr' ? null : admin.lateAnswer(where, word);
    const instead: Answer | null = text === null ? late : { outcome: 'text', text };
    if (instead === null) {
      refusals.delete(key);
      return answer;
    }
    if (answer !== cached?.answer) refusals.set(key, { answer, untilMs: performance.now() + REFUSAL_TTL_MS });
    return instead;
  };
}

function mntr(answer: AdminAnswer): string {
  return adminPairs('mntr', answer)
    .map(([name, value]) => `${name}\t${value}\n`)
    .join('');
}

/** Formats an AdminServer's answer as `srvr` output; null if a required value is missing. */
function srvr({ json }: AdminAnswer): string | null {
  const stats = (json.server_stats ?? {}) as Readonly<Record<string, unknown>>;
  const latency = ['min', 'avg', 'max'].map((which) => stats[`${which}_latency`]).join('/');
  const zxid = Number(stats.last_processed_zxid);
  if (!Number.isSafeInteger(zxid)) return null;
  const figures: readonly (readonly [string, unknown])[] = [
    ['Zookeeper version', json.version],
    ['Latency min/avg/max', latency],
    ['Received', stats.packets_received],
    ['Sent', stats.packets_sent],
    ['Connections', stats.num_alive_client_connections],
    ['Outstanding', stats.outstanding_requests],
    ['Zxid', `0x${BigInt.asUintN(64, BigInt(zxid)).toString(16)}`],
    ['Mode', json.read_only === true ? 'read-only' : stats.server_state],
    ['Node count', json.node_count],
  ];
  if (figures.some(([, value]) => value == null)) return null;
  return figures.map(([name, value]) => `${name}: ${value}\n`).join('');
}
