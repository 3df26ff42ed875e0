import type { StatusReport, StatusRow } from '@vivarium/contract';
import { modeCell, runStatus } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { targetOf } from '../../flags/target-flags.ts';
import type { Cell } from '../../terminal/table.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

const EXIT_CODES = { serving: 0, partial: 1, broken: 2, unknown: 3 } as const;
const HEADINGS = ['ID', 'MEMBER', 'MODE', 'ZXID', 'CLIENTS'];

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const via = await targetOf(flags, terminal);
  const report =
    'url' in via
      ? await (await import('./served-status.ts')).servedStatus(via)
      : await runStatus({ ...via.connection, print: terminal.notify });
  if (flags.json) terminal.printJson(report, 2);
  else printReport(report, terminal);
  return EXIT_CODES[report.state];
}

function modeOf(row: StatusRow): Cell {
  if (row.state !== 'serving') return { text: modeCell(row), style: 'red' };
  return row.mode === 'leader' ? { text: row.mode, style: 'yellow' } : modeCell(row);
}

export function printReport({ members, summary, advice = [] }: StatusReport, terminal: Terminal): void {
  const text = (value: string | number | null): string => String(value ?? '-');
  terminal.printTable(
    HEADINGS,
    members.map((row) => [
      text(row.server),
      row.pod ?? row.name,
      modeOf(row),
      text(row.zxid),
      text(row.clients),
    ]),
  );
  const causes = members.flatMap(({ name, cause }) => {
    if (cause === null) return [];
    return cause.includes(name) ? cause : `${name}: ${cause}`;
  });
  for (const text of ['', summary, ...new Set(causes), ...advice])
    for (const line of text.split('\n')) terminal.print(line);
}
