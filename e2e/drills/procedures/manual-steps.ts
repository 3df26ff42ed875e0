import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { DrillMember } from '../drill-member.ts';
import type { Scene } from '../scene.ts';
import { type Printed, shell, type Values, valuesOf, zkServer } from './shell.ts';

const GUIDE = new URL('../../../docs/guide/', import.meta.url);

/** Thrown where the manual says "Stop here". */
export class Stopped extends Error {
  readonly step: number;

  constructor(step: number, output: string) {
    super(`stopped at step ${step}: ${output}`);
    this.step = step;
  }
}

interface Occasion {
  readonly on?: DrillMember;
  readonly values?: Values;
  /** Default: the exit code is not 0. */
  readonly stopsIf?: (printed: Printed) => boolean;
}

export type Step = (number: number, occasion?: Occasion) => Promise<string>;

/** Returns a function that runs the commands of a step as the manual prints them, and resolves to the last output. */
export function stepsOf(scene: Scene, title: string, count: number, page = 'recovery.md'): Step {
  const steps =
    readFileSync(new URL(page, GUIDE), 'utf8')
      .split(/^## /m)
      .find((section) => section.startsWith(title))
      ?.split(/^\d+\. /m) ?? [];
  assert.equal(steps.length - 1, count, `the number of steps of "${title}"`);
  return async (number, { on, values, stopsIf = ({ code }: Printed) => code !== 0 } = {}) => {
    const block =
      /```console\n(.*?)\n *```/s.exec(steps[number] ?? '')?.[1] ??
      assert.fail(`step ${number} has no command`);
    let output = '';
    for (const line of block.split('\n')) {
      const verb = /zkServer\.sh (\w+)/.exec(line)?.[1];
      const printed = await (verb && on
        ? zkServer(scene, verb, on)
        : shell(scene, line, { ...(on && valuesOf(on)), ...values }));
      if (stopsIf(printed)) throw new Stopped(number, printed.output);
      output = printed.output;
    }
    return output;
  };
}
