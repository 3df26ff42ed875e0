import type { Answer, Where } from '@vivarium/observe';
import type { AnswerCost } from './ask-members.ts';
import type { JsonAnswer, NamedHosts } from './named-hosts.ts';

/**
 * Read-only commands of Apache's AdminServer that return the same information as a four-letter command. Source:
 * org.apache.zookeeper.server.admin.Commands.
 */
const COMMANDS = {
  srvr: 'server_stats',
  mntr: 'monitor',
  conf: 'configuration',
  envi: 'environment',
  isro: 'is_read_only',
  dirs: 'dirs',
  cons: 'connections',
  dump: 'dump',
  wchs: 'watch_summary',
  wchc: 'watches',
  wchp: 'watches_by_path',
} as const;
type AdminCommandName = keyof typeof COMMANDS;

/** Ports of the AdminServer of Apache's members, and of `http_control` of ClickHouse Keeper. */
export interface AdminPorts {
  readonly zookeeper: number;
  readonly keeper: number;
}

export type AdminAnswer = JsonAnswer;

/** Fallback for four-letter commands that a member refuses: asks its AdminServer (ZooKeeper 3.5+) over HTTP. */
export class AdminServers {
  readonly #hosts: NamedHosts;
  readonly #port: number;
  /** Client port of the server behind each AdminServer, by host. */
  readonly #clientPorts = new Map<string, unknown>();

  /** @param port the AdminServer port of all members; a ZooKeeper client cannot discover it */
  constructor(hosts: NamedHosts, port: number) {
    this.#hosts = hosts;
    this.#port = port;
  }

  /**
   * Runs the AdminServer's equivalent of the four-letter command `word`. Returns null if there is no equivalent or no
   * AdminServer answers. Never rejects.
   */
  async ask(where: Where, word: string, costs?: AnswerCost[]): Promise<AdminAnswer | null> {
    if (!(word in COMMANDS) || !(await this.#belongsTo(where))) return null;
    return this.#get(where.host, COMMANDS[word as AdminCommandName], costs);
  }

  /** Returns the answer that replaces a refusal of `word` if `ask` has failed only because the AdminServer is slow. */
  lateAnswer({ host, port }: Where, word: string): Answer | null {
    if (!(word in COMMANDS) || (this.#clientPorts.get(host) ?? port) !== port) return null;
    if (!this.#hosts.isSlow(host, this.#port, `/commands/${COMMANDS[word as AdminCommandName]}`)) return null;
    return { outcome: 'timeout', reason: { code: 'slowAdmin', at: `${host}:${this.#port}` } };
  }

  /**
   * Whether the AdminServer on `host` belongs to the ZooKeeper server at `port`. If several servers share the host,
   * compares `port` with the client port that the AdminServer reports.
   */
  async #belongsTo({ host, port }: Where): Promise<boolean> {
    if (this.#hosts.serversOn(host) <= 1) return true;
    if (!this.#clientPorts.has(host)) {
      const configuration = await this.#get(host, COMMANDS.conf);
      if (configuration === null) return false;
      this.#clientPorts.set(host, configuration.json.client_port);
    }
    return this.#clientPorts.get(host) === port;
  }

  async #get(host: string, command: string, costs?: AnswerCost[]): Promise<AdminAnswer | null> {
    const answer = await this.#hosts.read(host, this.#port, `/commands/${command}`, 'command', costs);
    return answer?.json.error === null ? answer : null;
  }
}
