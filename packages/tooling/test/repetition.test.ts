import { describe, expect, it } from 'vitest';
import { files, isCode, text } from './sources.ts';

/** Matches the permission to repeat in the forms of vitest, Playwright and the interop suites. */
const PERMISSION = /@module-tag\s+may-repeat|\bmayRepeat[(:]/;
const WITH_REASON = /@module-tag may-repeat: \w+ \w+|\bmayRepeat(\(|: )\s*['"]\S+ \w+/;
/** Matches other ways to make vitest or Playwright repeat a test. */
const OWN_RETRIES = /(?<!["\w])(retry|retries):|--retr(y|ies)\b|['"]may-repeat['"]/;
/** The files that implement the permission. */
const MECHANISM = ['vitest.config.ts', 'e2e/browser/may-repeat.ts', 'e2e/interop/adapter.ts'];

const tests = files
  .filter((file) => isCode(file) && /\/test\/|^e2e\/|^packages\/tooling\/|\.config\./.test(file))
  .filter((file) => !MECHANISM.includes(file) && !import.meta.filename.endsWith(file));
const repeatable = tests.filter((file) => PERMISSION.test(text(file)));

describe('repeating a failed test in CI', () => {
  it('needs a reason', () => {
    expect(repeatable).not.toEqual([]);
    expect(repeatable.filter((file) => !WITH_REASON.test(text(file)))).toEqual([]);
  });

  it('is switched on in no other way', () => {
    expect(tests.filter((file) => OWN_RETRIES.test(text(file)))).toEqual([]);
    const settings = text('vitest.config.ts').match(/^.*\bretry:.*$/gm);
    expect(settings).toEqual([expect.stringContaining("{ name: 'may-repeat', retry:")]);
  });
});
