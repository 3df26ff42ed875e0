// Guards what docs/reference/stability.md promises. Remove a line from the snapshot only with an entry in the changelog.
import { jobView, ROUTES, type Route } from '@vivarium/contract';
import { expect, it } from 'vitest';
import * as client from '../../packages/client/src/published.ts';
import * as testing from '../../packages/testing/src/index.ts';
import { files, sources, text } from '../../packages/tooling/test/sources.ts';
import type { Schema } from './names.ts';

const routes = Object.values(ROUTES).flatMap((table) => Object.entries<Route>(table));
const publicRoutes = routes.filter(([, { isPublic }]) => isPublic).sort(([a], [b]) => (a < b ? -1 : 1));
const publicKeys = publicRoutes.map(([key]) => key);
const getPath = (key: string): string => key.replace(/^\w+ /, '');

/** Returns the top-level fields of a schema, with `?` after the optional ones. */
function formatFields({ anyOf, properties = {}, required = [] }: Schema): string {
  if (anyOf !== undefined) return anyOf.map(formatFields).join(' | ');
  return Object.keys(properties)
    .map((name) => (required.includes(name) ? name : `${name}?`))
    .join(' ');
}

function formatRoute([key, { query, body, response }]: [string, Route]): string[] {
  const parts = Object.entries({ query, body, response }).flatMap(([part, schema]) =>
    schema === undefined ? [] : `  ${part}: ${formatFields(schema as Schema)}`,
  );
  return [key, ...parts];
}

/** Returns the values that a library exports. The suite `install` compares the packed libraries with the same list. */
function listExports(name: string, library: object): string[] {
  return Object.keys(library)
    .sort()
    .map((exported) => `${name} ${exported}`);
}

it('keeps the public routes, metrics and exports; after an addition, renew the list with --update', async () => {
  // A test of the server generates this page from the metrics themselves.
  const [stableMetrics = ''] = text('docs/reference/metrics.md').split('## Internal metrics');
  const lines = [
    ...publicRoutes.flatMap(formatRoute),
    `job: ${formatFields(jobView as object)}`,
    ...(stableMetrics.match(/(?<=^\| `)[^`]+/gm) ?? []),
    ...listExports('vivarium', client),
    ...listExports('vivarium/testing', testing),
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('public-surface.txt');
});

it('has no internal route that neither the web app nor a command calls', () => {
  const codeOf = (app: string): string =>
    sources
      .filter((file) => file.startsWith(`apps/${app}/src/`))
      .map(text)
      .join('\n');
  const [webApp, commands] = [codeOf('web'), codeOf('cli')];
  // A path can have both methods, so a call with the other method does not count.
  const isCalled = (key: string): boolean =>
    new RegExp(`(?<!\\b${key.startsWith('GET') ? 'post' : 'get'}\\(\\s*)'${getPath(key)}'`).test(webApp) ||
    commands.includes(`'${key}'`);
  expect(routes.filter(([key, { isPublic }]) => !isPublic && !isCalled(key)).map(([key]) => key)).toEqual([]);
});

it('names only public routes in the user docs', () => {
  const known = new Set([...publicKeys, ...publicKeys.map(getPath)]);
  const unknown = files
    .filter((file) => /^(README|docs\/(?!development\/).*)\.md$/.test(file))
    .flatMap((page) =>
      (text(page).match(/((GET|POST) )?\/api\/(?!c\/)[\w./-]*\w/g) ?? [])
        .filter((route) => !known.has(route))
        .map((route) => `${page}: ${route}`),
    );
  expect(unknown).toEqual([]);
});

it('names every public route in the user docs', () => {
  const reference = text('docs/reference/http-api.md');
  expect(publicKeys.filter((key) => !new RegExp(`\`${key}[\`?]`).test(reference))).toEqual([]);
});
