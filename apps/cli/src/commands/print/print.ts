import { printLog, printSnapshot } from '@vivarium/host';
import type { Input } from '../../flags/command.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';

export const printer = (name: 'log' | 'snapshot') => ({
  async run({ operands: [verb, file, ...more] }: Input, terminal: Terminal): Promise<number> {
    if (verb !== 'print' || file === undefined || more.length > 0)
      throw new UsageError(`usage: "vivarium ${name} print FILE"`);
    terminal.exitOnClosedPipe();
    await (name === 'log' ? printLog : printSnapshot)(file, (line) => terminal.write(`${line}\n`));
    return 0;
  },
});
