import { modeCell, runStatus, type StatusReport } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { connectionOf, noEnsemble } from '../../flags/connection-flags.ts';
import { tableLines } from '../../terminal/table.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

const EXIT_CODES = { serving: 0, partial: 1, broken: 2, unknown: 3 } as const;
const HEADINGS = ['ID', 'MEMBER', 'MODE', 'ZXID', 'CLIENTS'];

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const report = await runStatus({ ...(connectionOf(flags) ?? noEnsemble()), print: terminal.notify });
  if (flags.json) terminal.printJson(report, 2);
  else terminal.write(`${textOf(report)}\n`);
  return EXIT_CODES[report.state];
}

function textOf({ members, summary, advice = [] }: StatusReport): string {
  const rows = members.map((row) =>
    [row.server, row.pod ?? row.name, modeCell(row), row.zxid, row.clients].map((cell) =>
      String(cell ?? '-'),
    ),
  );
  const causes = members.flatMap(({ name, cause }) => {
    if (cause === null) return [];
    return cause.includes(name) ? cause : `${name}: ${cause}`;
  });
  return [...tableLines([HEADINGS, ...rows]), '', summary, ...new Set(causes), ...advice].join('\n');
}
