import { randomBytes } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import fastifyStatic from '@fastify/static';
import { FILES_CAPABILITIES, LIVE_CAPABILITIES, type Since } from '@vivarium/contract';
import type { FastifyPluginAsync } from 'fastify';
import { type AddressSettings, basePathOf } from '../../auth/public-address.ts';
import type { Principal } from '../../base/principal.ts';
import { contentPolicy } from '../session/policy.ts';

const HASHED = 'private, max-age=31536000, immutable';
const MANUAL_FOLDER = /^manual-[\da-f]{8}$/;
/** The build lists them, so that a visit to Tree can request them with the entry. */
const TREE_FILES = /<template data-tree>(.*?)<\/template>/gs;
const ROOT_SCRIPTS = ['theme.js', 'early-keys.js', 'early-reads.js'] as const;
const PAGES = [
  '/',
  '/add',
  '/access',
  '/c/*',
  '/jobs',
  '/jobs/*',
  '/connections',
  '/connections/*',
  '/settings',
] as const;

interface PageRouteDeps extends AddressSettings {
  /** Folder of the built web app; null if no web app is served, as in API tests. */
  readonly webRoot: string | null;
  /** Present if the server shows opened files. Returns the name of the copy that pages open by default. */
  readonly firstCopy?: (() => Promise<string>) | undefined;
  /** Returns the key of the browser's storage for the ensemble at `/c/NAME`; undefined if this user sees none there. */
  readonly browserScopeOf?: (name: string, principal: Principal) => string | undefined;
  /** Returns the present position of an ensemble's stream. */
  readonly streamPositionOf?: (name: string) => Since | undefined;
  /** Begins to read what the Overview of an ensemble shows. */
  readonly prepareOverview?: (name: string) => void;
}

/**
 * Serves the built web app: static files, and index.html for every page URL. `onlyOne` returns the ensemble to which
 * `/` redirects; null for no redirect.
 */
export const pageRoutes =
  (deps: PageRouteDeps, onlyOne: (principal: Principal) => string | null = () => null): FastifyPluginAsync =>
  async (app) => {
    const { webRoot, firstCopy } = deps;
    if (webRoot === null) return;
    const capabilities = firstCopy === undefined ? LIVE_CAPABILITIES : FILES_CAPABILITIES;
    await app.register(fastifyStatic, {
      root: webRoot,
      serve: false,
      dotfiles: 'deny',
      cacheControl: false,
      preCompressed: true,
    });
    const config = { right: 'view', proof: 'cookie' } as const;
    // Browsers may cache built assets, because their names contain a content hash.
    app.get<{ Params: { '*': string } }>('/assets/*', { config }, async ({ params }, reply) => {
      const moved = await inCurrentManual(webRoot, params['*']);
      if (moved !== null) return reply.header('cache-control', 'no-store').redirect(moved);
      return reply.header('cache-control', HASHED).sendFile(`assets/${params['*']}`);
    });
    // index.html asks for these with their content hash as `v`.
    for (const file of ROOT_SCRIPTS) {
      app.get<{ Querystring: { v?: string } }>(`/${file}`, { config }, ({ query }, reply) =>
        reply.header('cache-control', query.v === undefined ? 'no-store' : HASHED).sendFile(file),
      );
    }
    // Browsers ask for the icon at each change of the address.
    app.get('/favicon.svg', { config: { right: 'open' } }, (_request, reply) =>
      reply.header('cache-control', 'max-age=86400').sendFile('favicon.svg'),
    );
    for (const url of PAGES) {
      app.get<{ Params: { '*'?: string } }>(url, { config }, async ({ principal, params }, reply) => {
        if (firstCopy !== undefined && url !== '/c/*')
          return reply
            .header('cache-control', 'no-store')
            .redirect(`/c/${encodeURIComponent(await firstCopy())}/files`);
        const only = url === '/' ? onlyOne(principal) : null;
        // Redirect to a relative URL, because a proxy may serve the dashboard below a path prefix.
        if (only !== null)
          return reply.header('cache-control', 'no-store').redirect(`c/${encodeURIComponent(only)}`);
        const nonce = randomBytes(16).toString('base64');
        const built = await readFile(join(webRoot, 'index.html'), 'utf8');
        const [name = ''] = (params['*'] ?? '').split('/');
        const scope = url === '/c/*' ? deps.browserScopeOf?.(name, principal) : undefined;
        if (scope !== undefined && params['*'] === name) deps.prepareOverview?.(name);
        const ofEnsemble = scope === undefined ? '' : ` data-scope="${scope}"`;
        const position = scope === undefined ? undefined : deps.streamPositionOf?.(name);
        const ofStream = position ? ` data-stream="${position.stream}" data-seq="${position.seq}"` : '';
        const user = encodeURIComponent(principal.person?.id ?? '');
        // The page chooses its frame, its menu and its storage by these, before its first request.
        const document = built
          .replace(TREE_FILES, params['*'] === `${name}/tree` ? '$1' : '')
          .replace(
            '<html',
            `<html data-capabilities="${capabilities.join(' ')}" data-user="${user}"${ofEnsemble}${ofStream}`,
          );
        return reply
          .header('cache-control', 'no-store')
          .header('content-security-policy', contentPolicy(nonce))
          .type('text/html; charset=utf-8')
          .send(withNonce(document, nonce, basePathOf(deps)));
      });
    }
  };

/**
 * Returns the relative address of the same page in the current manual, if `asset` is in that of another build; otherwise
 * null. The manual's folder has a content hash, but people bookmark its pages.
 */
async function inCurrentManual(webRoot: string, asset: string): Promise<string | null> {
  const folder = posix.dirname(asset);
  if (!MANUAL_FOLDER.test(folder)) return null;
  const current = (await readdir(join(webRoot, 'assets'))).find((name) => MANUAL_FOLDER.test(name));
  if (current === undefined || current === folder) return null;
  return `../${current}/${encodeURIComponent(posix.basename(asset))}`;
}

/**
 * Adds two tags to index.html. `<base>` holds the server's base path, for relative URLs. `<meta>` holds the CSP nonce
 * for the editor's style element; it uses the `nonce` attribute, which CSS selectors cannot read.
 */
export function withNonce(document: string, nonce: string, basePath = '/'): string {
  return document
    .replace('<head>', () => `<head><base href="${basePath}" />`)
    .replace('</head>', () => `<meta name="csp-nonce" nonce="${nonce}" /></head>`);
}
