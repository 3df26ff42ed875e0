import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { Scope } from '../harness/scope.ts';
import { isRelease } from './form.ts';
import { inOneLine, type Suite, SuiteReport } from './report.ts';

const MINUTE_MS = 60_000;
const SHORT_FORM_MINUTES = 10;
const LONG_FORM_MINUTES = 120;
const RESULTS = join(import.meta.dirname, '../../test-results/interop');

/**
 * Registers a suite as one test of vitest, because its checks share servers and depend on their order. Whether it passes,
 * fails or runs out of time, its processes end with it. Only a failed suite keeps the traces of its browsers.
 */
export function register(suite: Suite): void {
  if (suite.isEmpty) return;
  const minutes = isRelease ? LONG_FORM_MINUTES : (suite.timeoutMinutes ?? SHORT_FORM_MINUTES);
  const options = {
    concurrent: suite.runsAlone !== true,
    timeout: minutes * MINUTE_MS,
    tags: suite.mayRepeat === undefined ? [suite.tag] : [suite.tag, 'may-repeat'],
  };
  it(suite.name, options, async ({ task, skip, onTestFinished }) => {
    const obstacle = (await suite.obstacle?.()) ?? null;
    if (obstacle !== null) {
      if (suite.tag === 'ci') throw new Error(`CI needs this suite, but it cannot run here: ${obstacle}`);
      // The JSON report has a test's metadata, but not the note of `skip`.
      Object.assign(task.meta, { obstacle });
      skip(obstacle);
    }

    const report = new SuiteReport(suite.name);
    const attempt = 1 + (task.result?.retryCount ?? 0);
    const scope = new Scope(join(RESULTS, `${suite.name.replace(/\W+/g, '-')}-${attempt}`));
    const removeTraces = (): void => rmSync(scope.traces, { recursive: true, force: true });
    let hasPassed = false;
    removeTraces();
    onTestFinished(async () => {
      report.conclude();
      await scope.end();
      if (hasPassed) removeTraces();
    });

    await scope.run(() => suite.run(report));
    if (report.failures.length > 0) throw new Error(report.failures.map(inOneLine).join('\n'));
    if (report.passed === 0) throw new Error('the suite checked nothing');
    hasPassed = true;
  });
}
