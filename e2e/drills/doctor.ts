import { run, vivariumCommand } from '../harness/index.ts';

export interface DoctorFinding {
  readonly rule: string;
  readonly level: 'now' | 'soon' | 'advice';
  readonly subject: unknown;
  readonly text: string;
  readonly evidence: string;
  readonly consequence?: string;
  readonly fix: string;
  readonly symptomOf?: unknown;
}

/** The fields of `vivarium doctor --json` that the drills read. */
export interface DoctorReport {
  readonly state?: string;
  readonly findings: readonly DoctorFinding[];
  readonly unchecked: readonly {
    readonly rule: string;
    readonly reason: string;
    readonly setting?: string;
  }[];
  readonly exitCode: number | null;
}

/** Time that `doctor` may need beyond `--for`, on a very busy machine. */
const MARGIN_MS = 180_000;
/** Longest run of `doctor` without `--for`. */
const SETTLE_SECONDS = 600;

/** Runs `vivarium doctor --json`; without `seconds`, until it has settled. Rejects if it prints no report. */
export async function askDoctor(
  flags: readonly string[],
  seconds?: number,
  hasOnlySrvr = false,
): Promise<DoctorReport> {
  const time = seconds === undefined ? [] : ['--for', `${seconds}s`];
  // Do not query the default AdminServer port: an unrelated server may listen there.
  const args = ['doctor', '--json', ...time, '--admin-port', '0', ...flags];
  const preload = hasOnlySrvr ? ['--require', `${import.meta.dirname}/only-srvr.cjs`] : [];
  const { code, stdout, stderr } = await run(
    vivariumCommand.file,
    [...preload, ...vivariumCommand.args, ...args],
    {
      timeoutMs: (seconds ?? SETTLE_SECONDS) * 1_000 + MARGIN_MS,
    },
  );
  if (!stdout.startsWith('{'))
    throw new Error(`vivarium ${args.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
  return { ...(JSON.parse(stdout) as DoctorReport), exitCode: code };
}

export const isAlarm = ({ level }: DoctorFinding): boolean => level !== 'advice';

export function describeFinding({ level, rule, subject, text }: DoctorFinding): string {
  return `${level} ${rule} ${JSON.stringify(subject)}: ${text}`;
}
