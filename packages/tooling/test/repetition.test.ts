import { describe, expect, it } from 'vitest';
import { files, isCode, text } from './sources.ts';

/** Words of durability, undo, audit and access. They count in a file's path, titles, code and comments. */
const AT_STAKE = [
  /acknowledged|durab|data loss|loses? (no|nothing)|without a loss|after a restart|kill -9/i,
  /undo(?!c)/i,
  /audit/i,
  /(?<![a-z])(access|acls?)\b|noauth|authentic|sign(s|ed|ing)?[ -]?in\b|login|password|token|isMasked|guard|protected/i,
];
/** Words of the three main uses: editing znodes, watching a failover and checking modes. */
const MAIN_USES = [
  /EDITOR|[dD]raft|'Save'|\/api\/tree\/(create|set|delete)/,
  /failover|kill.*leader|leader.*kill/i,
  /Mode: |['`]mode['`]|statusModes|sameModes|vivarium status/,
];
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
  it('is allowed in no file about a main use, durability, undo, audit or access', () => {
    expect(repeatable).not.toEqual([]);
    const found = repeatable.flatMap((file) =>
      [...AT_STAKE, ...MAIN_USES]
        .flatMap((words) => words.exec(`${file}\n${text(file)}`)?.[0] ?? [])
        .map((word) => `${file} mentions "${word}"`),
    );
    expect(found).toEqual([]);
  });

  it('needs a reason', () => {
    expect(repeatable.filter((file) => !WITH_REASON.test(text(file)))).toEqual([]);
  });

  it('is switched on in no other way', () => {
    expect(tests.filter((file) => OWN_RETRIES.test(text(file)))).toEqual([]);
    const settings = text('vitest.config.ts').match(/^.*\bretry:.*$/gm);
    expect(settings).toEqual([expect.stringContaining("{ name: 'may-repeat', retry:")]);
  });
});
