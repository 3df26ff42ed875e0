/** The settings that a member logs at its start; null where the part of the log that was read has none. */
export interface LoggedSetUp {
  /** The release of its last start, such as "3.9.6". */
  readonly release: string | null;
  /** The release that ran before it, if the log shows another. */
  readonly earlierRelease: string | null;
  /** Its `jute.maxbuffer`. Apache prints it only when it refuses a request, or as a flag of the JVM. */
  readonly maxBuffer: number | null;
  /** The folders `version-2` with its snapshots and with its transaction logs. */
  readonly folders: { readonly data: string; readonly log: string } | null;
  readonly tickMs: number | null;
  readonly initTicks: number | null;
  /** The address at which it listens for votes, as Java prints it: `zk-1/127.0.1.1:3888`. */
  readonly electionAddress: string | null;
  /** Its quorum address, if it could not listen there when this process was last elected. */
  readonly failedQuorumAddress: string | null;
}

export const UNKNOWN_SET_UP: LoggedSetUp = {
  release: null,
  earlierRelease: null,
  maxBuffer: null,
  folders: null,
  tickMs: null,
  initTicks: null,
  electionAddress: null,
  failedQuorumAddress: null,
};

type Reader = (groups: readonly string[], setUp: LoggedSetUp) => Partial<LoggedSetUp>;

const PATTERNS: readonly (readonly [RegExp, Reader])[] = [
  [
    /Server environment:zookeeper\.version=(\d+\.\d+\.\d+)/,
    ([release = ''], setUp) => (release === setUp.release ? {} : { release, earlierRelease: setUp.release }),
  ],
  [/jute\.maxbuffer=(\d+)\b/, ([bytes]) => ({ maxBuffer: Number(bytes) })],
  // Older releases call the folder of the transaction logs "datadir" here.
  [
    /Created server with .* (?:dataLogdir|datadir) (.+) snapdir (.+version-2)/,
    ([log = '', data = '']) => ({ folders: { data, log } }),
  ],
  [/tickTime set to (\d+)/, ([ms]) => ({ tickMs: Number(ms) })],
  [/initLimit set to (\d+)/, ([ticks]) => ({ initTicks: Number(ticks) })],
  [/[Mm]y election bind port: (\S+)/, ([electionAddress = '']) => ({ electionAddress })],
  [/Couldn't bind to \/?(\S+)/, ([failedQuorumAddress = '']) => ({ failedQuorumAddress })],
  [/Reading configuration from|Have quorum of supporters/, () => ({ failedQuorumAddress: null })],
];

/** Returns `setUp`, updated with what the first line of an entry says. */
export function setUpAfter(setUp: LoggedSetUp, head: string): LoggedSetUp {
  for (const [pattern, read] of PATTERNS) {
    const match = pattern.exec(head);
    if (match !== null) return { ...setUp, ...structuredClone(read(match.slice(1), setUp)) };
  }
  return setUp;
}
