import { describe, expect, it } from 'vitest';
import { files, isCode, sources, text } from './sources.ts';

const FILE_LINES_MAX = 450;
const FUNCTION_LINES_MAX = 90;

/** Private words for things that have a usual name, such as "means" for a data source. */
const PRIVATE_WORD =
  /\b(desk|book|soil|troupe|theatre|story|stories|strata|stratum|means|door|picture|(?<!thundering )herd|play|plate)s?\b/;
/** Matches the names of variables, functions, types, aliases, fields and methods where they are declared. */
const DECLARED_NAME =
  /(?<=\b(?:const|let|function\*?|class|interface|type|as|private|readonly|async|get) |#)\w+|(?<=^ +)\w+(?=\(.*\{$)/gm;

function hasPrivateWord(name: string): boolean {
  const words = name.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[_-]/g, ' ');
  return PRIVATE_WORD.test(words.toLowerCase());
}

/**
 * Returns functions and methods that are longer than the limit. It relies on formatted code, in which a body ends at
 * the indentation of its first line.
 */
function longFunctions(file: string): string[] {
  const lines = text(file).split('\n');
  const found: string[] = [];
  lines.forEach((line, start) => {
    const head = /^(\s*)(?:export )?(?:private |static |async |override )*(?:function\*? )?(\w+)\(.*\{$/.exec(
      line,
    );
    if (head === null || /^\s*(if|for|while|switch|catch)\b/.test(line)) return;
    // A method of an object literal ends with a comma.
    const ends = [`${head[1]}}`, `${head[1]}},`];
    const end = lines.findIndex((each, at) => at > start && ends.includes(each));
    if (end - start > FUNCTION_LINES_MAX)
      found.push(`${file}:${start + 1} ${head[2]} (${end - start} lines)`);
  });
  return found;
}

describe('the repository', () => {
  it('has only known files and folders at the top', () => {
    const top = new Set(files.map((file) => file.split('/')[0] as string));
    const expected =
      /^(package\.json|package-lock\.json|apps|packages|e2e|docs|docker-compose\.yml|README\.md|LICENSE|\..+)$/;
    const ofTools = /^(biome\.json|knip\.jsonc|tsconfig\.json|\w+\.config\.\w+)$/;
    expect([...top].filter((name) => !expected.test(name) && !ofTools.test(name))).toEqual([]);
  });

  it('keeps files short', () => {
    // Text catalogues and the indexes of packages may be longer, because each is one table.
    const long = sources
      .filter((file) => !/\/i18n\/[a-z]+\.ts$|^packages\/\w+\/src\/index\.ts$/.test(file))
      .filter((file) => text(file).split('\n').length > FILE_LINES_MAX)
      .map((file) => `${file}: ${text(file).split('\n').length} lines`);
    expect(long).toEqual([]);
  });

  it('keeps functions short', () => {
    expect(sources.filter((file) => file.endsWith('.ts')).flatMap(longFunctions)).toEqual([]);
  });

  it('names files in kebab case and after a concept', () => {
    const vague = /(^|[/-])(util|utils|helper|helpers|manager|misc|common)([.-]|$)/;
    const odd = sources.filter((file) => vague.test(file) || /[A-Z]/.test(file.split('/').at(-1) as string));
    expect(odd).toEqual([]);
  });

  it('uses no private words in the names of files and declarations', () => {
    const declared = files.filter(isCode).flatMap((file) => {
      const code = text(file).replace(/^\s*(\/\/|\/?\*).*$/gm, '');
      const names = [...new Set(code.match(DECLARED_NAME))];
      return names.filter(hasPrivateWord).map((name) => `${file}: ${name}`);
    });
    expect([...files.filter(hasPrivateWord), ...declared]).toEqual([]);
  });

  it('exports by name', () => {
    // The contract exists to be imported, so its index is derived from its modules.
    expect(sources.filter((file) => /^export \*/m.test(text(file)))).toEqual([
      'packages/contract/src/index.ts',
    ]);
  });

  it('contains no skipped tests and no open markers', () => {
    const skipped = /\b(describe|it|test)\.(skip|only|todo|fixme)\b/;
    const open = new RegExp(String.raw`\b(TO${''}DO|FIX${''}ME|XX${''}X|HA${''}CK)\b`);
    const here = 'packages/tooling/test/tidy.test.ts';
    const broken = files.filter(
      (file) => isCode(file) && file !== here && (skipped.test(text(file)) || open.test(text(file))),
    );
    expect(broken).toEqual([]);
  });

  it('publishes nothing and names no download host', () => {
    const manifests = files.filter((file) => file.endsWith('package.json'));
    expect(manifests.filter((file) => JSON.parse(text(file)).private !== true)).toEqual([]);
    expect(text('package-lock.json')).not.toMatch(/"resolved": *"https?:/);
  });

  it('has the same version in the package, the server and the chart', () => {
    const { version } = JSON.parse(text('package.json'));
    expect(text('packages/host/src/version.ts')).toContain(`VIVARIUM_VERSION = '${version}'`);
    expect(text('apps/server/chart/Chart.yaml')).toContain(`appVersion: ${version}\n`);
  });

  it('pins every dependency to one version', () => {
    const loose: string[] = [];
    for (const file of files.filter((name) => name.endsWith('package.json'))) {
      const { dependencies = {}, devDependencies = {} } = JSON.parse(text(file));
      for (const [name, version] of Object.entries({ ...dependencies, ...devDependencies })) {
        if (!/^\d+\.\d+\.\d+$/.test(version as string)) loose.push(`${file}: ${name} ${version}`);
      }
    }
    expect(loose).toEqual([]);
  });
});

describe('the rules of the engine (SPEC.md)', () => {
  const RULE = /\b([A-Z]{2}\d+)\b/g;
  const rules = new Set(
    [...text('packages/engine/SPEC.md').matchAll(/^(?:[-*#]+ )?(?:\*\*)?([A-Z]{2}\d+)\b/gm)].map(
      (match) => match[1] as string,
    ),
  );
  const titles = files
    .filter((file) => file.startsWith('packages/engine/test/') && file.endsWith('.test.ts'))
    .flatMap((file) => [
      ...text(file).matchAll(/\b(?:it|test|describe)(?:\.each\([^)]*\))?\(\s*['"`]([^'"`]*)/g),
    ])
    .map((match) => match[1] as string);
  const cited = new Set(
    titles.flatMap((title) => [...title.matchAll(RULE)].map((match) => match[1] as string)),
  );

  it('exist', () => {
    expect(rules.size).toBeGreaterThan(0);
  });

  it('are each cited by a test', () => {
    expect([...rules].filter((rule) => !cited.has(rule))).toEqual([]);
  });

  it('are known when a test cites them', () => {
    const prefixes = new Set([...rules].map((rule) => rule.slice(0, 2)));
    expect([...cited].filter((rule) => prefixes.has(rule.slice(0, 2)) && !rules.has(rule))).toEqual([]);
  });
});
