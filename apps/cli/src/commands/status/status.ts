import { operatorMessage } from '@vivarium/host';
import { modeCell, runStatus, type StatusReport } from '@vivarium/server';
import { noEnsemble, parseWithConnection } from '../../flags/connection-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { COULD_NOT_CHECK } from '../../terminal/progress-line.ts';

const EXIT_CODES = { serving: 0, partial: 1, broken: 2, unknown: COULD_NOT_CHECK } as const;
const HEADINGS = ['ID', 'MEMBER', 'MODE', 'ZXID', 'CLIENTS'];

/** Runs `vivarium status`. */
export async function statusCommand(args: readonly string[]): Promise<number> {
  const print = (line: string): void => void process.stderr.write(`${line}\n`);
  try {
    const { values, connection } = parseWithConnection(args, { json: { type: 'boolean' } });
    if (connection === null) throw noEnsemble();
    const report = await runStatus({ ...connection, print });
    process.stdout.write(`${values.json === true ? JSON.stringify(report, null, 2) : textOf(report)}\n`);
    return EXIT_CODES[report.state];
  } catch (error) {
    const knownError = error instanceof UsageError ? error.message : operatorMessage(error);
    print(`vivarium status: ${knownError ?? (error as Error).stack}`);
    return COULD_NOT_CHECK;
  }
}

function textOf({ members, summary, advice = [] }: StatusReport): string {
  const rows = members.map((row) =>
    [row.server, row.pod ?? row.name, modeCell(row), row.zxid, row.clients].map((cell) =>
      String(cell ?? '-'),
    ),
  );
  const widths = HEADINGS.map((heading, index) =>
    Math.max(heading.length, ...rows.map((row) => row[index]?.length ?? 0)),
  );
  const table = [HEADINGS, ...rows].map((row) =>
    row
      .map((cell, index) => cell.padEnd(widths[index] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  const causes = members.flatMap(({ name, cause }) => {
    if (cause === null) return [];
    return cause.includes(name) ? cause : `${name}: ${cause}`;
  });
  return [...table, '', summary, ...new Set(causes), ...advice].join('\n');
}
