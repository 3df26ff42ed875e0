import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { files, importsOf, sources, text } from './sources.ts';

/** Packages that each package may import: the table of docs/development/architecture.md as data. */
const ALLOWED: Record<string, readonly string[]> = {
  'packages/jute': [],
  'packages/timeline': [],
  'packages/values': [],
  'packages/contract': ['timeline'],
  'packages/base': ['timeline', 'contract'],
  'packages/applications': ['jute', 'values', 'contract', 'base'],
  'packages/engine': ['jute', 'timeline'],
  'packages/sim': ['jute', 'engine'],
  'packages/platform': [],
  'packages/config': ['platform', 'timeline', 'values'],
  'packages/host': ['timeline', 'platform', 'jute', 'engine', 'config'],
  'packages/client': ['platform', 'jute'],
  'packages/shell': ['jute', 'values', 'client'],
  'packages/scenarios': ['timeline', 'client'],
  'packages/observe': ['platform', 'jute', 'timeline', 'engine', 'client'],
  'packages/backups': ['timeline', 'base', 'config', 'contract', 'host', 'jute', 'observe', 'platform'],
  'packages/testing': ['host', 'client'],
  'apps/server': [
    'platform',
    'jute',
    'timeline',
    'values',
    'contract',
    'base',
    'applications',
    'config',
    'host',
    'client',
    'shell',
    'observe',
    'backups',
    'scenarios',
  ],
  'apps/web': ['jute', 'timeline', 'values', 'contract', 'base'],
  'apps/cli': [
    'jute',
    'values',
    'contract',
    'applications',
    'backups',
    'timeline',
    'base',
    'platform',
    'config',
    'host',
    'client',
    'shell',
    'server',
  ],
};
/**
 * Layers within a source folder, lowest first. A folder may import itself and the layers before its own, types
 * included; folders that share a layer may not import each other. Files directly in the source folder may import
 * everything, and no folder may import them. A name can be a path (`pages/tree`); the longest match for a file counts.
 */
const LAYERS: Record<string, readonly (readonly string[])[]> = {
  'packages/timeline/src': [
    ['reason'],
    ['model'],
    ['facts', 'sessions'],
    ['judgement'],
    ['history'],
    ['readers'],
    ['stored'],
  ],
  'packages/engine/src': [
    ['tree', 'watch'],
    ['log'],
    ['ports'],
    ['quorum', 'session'],
    ['pipeline'],
    ['member'],
  ],
  'apps/server/src': [
    ['base'],
    ['storage'],
    ['stream'],
    ['tree'],
    ['source'],
    ['auth'],
    ['writes'],
    ['read-jobs', 'features'],
    ['backups'],
    ['history'],
    ['health', 'connections'],
    ['http'],
    ['team'],
    ['main'],
  ],
  'apps/server/src/writes': [
    ['acl', 'guard'],
    ['undo', 'members'],
    ['znodes', 'own-changes'],
    ['transfer'],
    ['jobs'],
    ['plans', 'compare'],
    ['operations', 'approval', 'execution'],
    ['handlers', 'shell'],
  ],
  'apps/server/src/source/ensemble': [
    ['txns', 'members'],
    ['quorum'],
    ['settings'],
    ['status', 'views'],
    ['past', 'tree'],
  ],
  'apps/server/src/history/activity': [
    ['store'],
    ['record'],
    ['format/events'],
    ['format/transactions'],
    ['format/feed'],
  ],
  'apps/web/src': [
    ['shared'],
    ['shared/i18n', 'shared/url', 'shared/http'],
    ['shared/api'],
    ['shared/stores'],
    ['shared/applications'],
    ['shared/ui'],
    [
      'shared/actions',
      'shared/alerts',
      'shared/charts',
      'shared/connection',
      'shared/demo',
      'shared/confirmation',
      'shared/failover',
      'shared/four-letter',
      'shared/guard',
      'shared/large-write',
      'shared/recipes',
      'shared/ring',
      'shared/transfer',
      'shared/values',
    ],
    ['shared/ensembles', 'shared/member', 'shared/undo'],
    ['shared/activity', 'shared/control', 'shared/jobs', 'shared/past'],
    ['shared/activity/feed', 'shared/health'],
    ['shared/impact'],
    [
      'pages/access',
      'pages/activity',
      'pages/applications',
      'pages/backups',
      'pages/connections',
      'pages/ensemble',
      'pages/ensembles',
      'pages/failover',
      'pages/files',
      'pages/health',
      'pages/load',
      'pages/metrics',
      'pages/overview',
      'pages/recipes',
      'pages/sessions',
      'pages/shell',
      'pages/tree',
      'pages/watches',
    ],
    ['app-shell'],
  ],
};
const PURE = [
  'packages/jute',
  'packages/timeline',
  'packages/values',
  'packages/contract',
  'packages/base',
  'packages/applications',
  'packages/engine',
  'packages/sim',
];
/** Matches globals that a pure package must not use: clocks, random numbers, timers and I/O. */
const IMPURE =
  /\b(Date\.now|new Date\b|Math\.random|performance\.|setTimeout|setInterval|setImmediate|queueMicrotask|process\.|console\.|fetch\(|crypto\.)/;

const roomOf = (file: string): string => file.split('/').slice(0, 2).join('/');

/** Returns the code without comments, which may mention forbidden names. */
function code(file: string): string {
  return text(file)
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/^\s*\/\/.*$/gm, '');
}

describe('imports', () => {
  it('follow the table of allowed packages and use only package indexes', () => {
    const broken: string[] = [];
    for (const file of sources) {
      const allowed = ALLOWED[roomOf(file)];
      if (allowed === undefined) continue;
      for (const target of importsOf(file)) {
        if (!target.startsWith('@vivarium/')) continue;
        if (!allowed.includes(target.slice('@vivarium/'.length))) broken.push(`${file} imports ${target}`);
      }
    }
    expect(broken).toEqual([]);
  });

  it('never leave their package with a relative path', () => {
    // `npm run dev` patches classes of the server, which exports nothing for that purpose. The set-up of vitest
    // uses the harness, as tests do.
    const bound = sources.filter((file) => !/^packages\/tooling\/(dev\/|vitest\.setup)/.test(file));
    const broken = bound.flatMap((file) =>
      importsOf(file)
        .filter((target) => target.startsWith('.'))
        .filter((target) => !new URL(target, `file:///${file}`).pathname.startsWith(`/${roomOf(file)}/`))
        .map((target) => `${file} imports ${target}`),
    );
    expect(broken).toEqual([]);
  });

  it('have a rule for every package', () => {
    const rooms = new Set(
      files.filter((file) => /^(packages|apps)\/[^/]+\/src\//.test(file)).map((file) => roomOf(file)),
    );
    expect([...rooms].sort()).toEqual(Object.keys(ALLOWED).sort());
  });
});

describe.each(Object.entries(LAYERS))('layers of %s', (root, layers) => {
  const heights = new Map(layers.flatMap((folders, height) => folders.map((folder) => [folder, height])));
  const inside = sources.filter((file) => file.startsWith(`${root}/`));

  /**
   * Returns the folder in `layers` that contains the file; '' if the file is directly in `root`, undefined if its
   * folder is not in `layers`.
   */
  function folderOf(file: string): string | undefined {
    let folder = posix.relative(root, posix.dirname(file));
    if (folder === '') return '';
    while (folder !== '.' && !heights.has(folder)) folder = posix.dirname(folder);
    return folder === '.' ? undefined : folder;
  }

  it('include every folder, and only folders that exist', () => {
    expect(inside.filter((file) => folderOf(file) === undefined)).toEqual([]);
    const found = new Set(inside.map(folderOf));
    expect([...heights.keys()].filter((folder) => !found.has(folder))).toEqual([]);
  });

  it('import only lower layers', () => {
    const broken: string[] = [];
    for (const file of inside) {
      const from = folderOf(file) ?? '';
      if (from === '') continue;
      for (const target of importsOf(file).filter((each) => each.startsWith('.'))) {
        const imported = posix.join(posix.dirname(file), target);
        if (!imported.startsWith(`${root}/`)) continue;
        const to = folderOf(imported) ?? '';
        const isLower = (heights.get(to) ?? layers.length) < (heights.get(from) ?? 0);
        if (to !== from && !isLower) broken.push(`${file} imports ${target}`);
      }
    }
    expect(broken).toEqual([]);
  });
});

it.each(['source/ensemble', 'writes'])('has no circle of imports through %s, types included', (folder) => {
  const importedBy = (file: string): string[] =>
    importsOf(file)
      .filter((target) => target.startsWith('.'))
      .map((target) => posix.join(posix.dirname(file), target));
  const server = new Map(
    sources.filter((file) => roomOf(file) === 'apps/server').map((file) => [file, importedBy(file)]),
  );
  const reachesItself = (file: string): boolean => {
    const reached = new Set(server.get(file));
    for (const each of reached) for (const next of server.get(each) ?? []) reached.add(next);
    return reached.has(file);
  };
  const inside = sources.filter((file) => file.startsWith(`apps/server/src/${folder}/`));
  expect(inside).not.toEqual([]);
  expect(inside.filter(reachesItself)).toEqual([]);
});

describe('requests of the page', () => {
  const API = 'apps/web/src/shared/api/';
  const page = sources.filter((file) => file.startsWith('apps/web/src/'));
  const outside = page.filter(
    (file) => !file.startsWith(API) && !file.startsWith('apps/web/src/shared/http/'),
  );

  it('are sent only by the resource modules', () => {
    expect(
      outside.filter((file) => importsOf(file).some((target) => target.endsWith('/http/call.ts'))),
    ).toEqual([]);
    expect(outside.filter((file) => /['"`]\/api\/|\bXMLHttpRequest\b/.test(code(file)))).toEqual([]);
  });

  it('have their query keys only in the resource modules', () => {
    const KEYS = /\b(queryKey|[gs]etQuer(y|ies)Data|(invalidate|refetch|remove|reset)Queries)\b/;
    expect(outside.filter((file) => KEYS.test(code(file)))).toEqual([]);
  });

  it('run mutations only through useSubmit, which never sends one twice', () => {
    expect(page.filter((file) => /\buseMutation\b/.test(code(file)))).toEqual([`${API}use-submit.ts`]);
  });
});

describe('pure packages', () => {
  const pure = sources.filter((file) => PURE.includes(roomOf(file)));

  it('compile without any platform types', () => {
    for (const room of PURE) {
      expect(JSON.parse(text(`${room}/tsconfig.json`)).extends, room).toMatch(
        /^\.\.\/tooling\/tsconfig\.(pure|browser)\.json$/,
      );
    }
    expect(JSON.parse(text('packages/tooling/tsconfig.browser.json')).extends).toBe('./tsconfig.pure.json');
  });

  it('import no platform module', () => {
    const broken = pure.flatMap((file) =>
      importsOf(file)
        .filter((target) => target.startsWith('node:'))
        .map((target) => `${file} imports ${target}`),
    );
    expect(broken).toEqual([]);
  });

  it('use no clock, randomness, timer or console', () => {
    const broken = pure.filter((file) => IMPURE.test(code(file)));
    expect(broken).toEqual([]);
  });
});
