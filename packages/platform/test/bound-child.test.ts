// @module-tag needs-posix
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { commandLineOf, spawnBound } from '../src/index.ts';

it.each([true, false])(
  'stops the descendants of a bound child (uses the terminal: %s)',
  async (usesTerminal) => {
    const { child, stop } = spawnBound('sh', ['-c', '(sleep 300 & echo $!; wait) & wait'], usesTerminal);
    const pid = Number((await once(child.stdout, 'data'))[0]);
    await expect.poll(() => commandLineOf(pid)).toContain('sleep');
    stop();
    await expect.poll(() => commandLineOf(pid)).toBeFalsy();
  },
);
