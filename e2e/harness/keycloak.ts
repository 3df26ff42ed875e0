import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { spawnGroup } from './children.ts';
import { freePort } from './free-port.ts';
import { installOnce } from './install-once.ts';
import { until } from './until.ts';
import { freshDirectory } from './work-directory.ts';

const VERSION = '26.7.3';
const UNPACK = `mkdir -p "$0"; cd "$0"
mvn -q -B dependency:copy -Dartifact=org.keycloak:keycloak-quarkus-dist:${VERSION}:tar.gz -DoutputDirectory=.
tar -xzf keycloak-*.tar.gz --strip-components=1; rm keycloak-*.tar.gz`;
const ADMIN = { username: 'admin', password: 'only for this test' };

export interface Keycloak {
  readonly issuer: string;
  /** Sends a request to the realm's admin API, and returns the JSON of the response, if it has any. */
  admin(method: string, path: string): Promise<unknown>;
  stop(): void;
}

/** Starts Keycloak on loopback with one realm, which is given in Keycloak's own import format. */
export async function startKeycloak(realm: { readonly realm: string }): Promise<Keycloak> {
  const installed = await installOnce(`keycloak-${VERSION}`, (target) => ['sh', '-ec', UNPACK, target]);
  // Keycloak writes its database and its build into its own directory.
  const home = freshDirectory('keycloak');
  cpSync(installed, home, { recursive: true });
  mkdirSync(join(home, 'data/import'), { recursive: true });
  writeFileSync(join(home, `data/import/${realm.realm}-realm.json`), JSON.stringify(realm));
  const port = await freePort();
  const origin = `http://127.0.0.1:${port}`;
  const server = spawnGroup(
    join(home, 'bin/kc.sh'),
    ['start-dev', '--import-realm', '--http-host=127.0.0.1', `--http-port=${port}`, '--log=file'],
    {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: {
        ...process.env,
        // Most of its life is its start, which the optimizing compiler only slows down.
        JAVA_OPTS_APPEND: '-XX:TieredStopAtLevel=1',
        KC_BOOTSTRAP_ADMIN_USERNAME: ADMIN.username,
        KC_BOOTSTRAP_ADMIN_PASSWORD: ADMIN.password,
      },
    },
  );
  const issuer = `${origin}/realms/${realm.realm}`;
  await until('Keycloak serves the realm', () => {
    if (server.exitCode !== null) throw new Error(`Keycloak has exited; see ${home}/data/log`);
    return fetch(issuer).then(
      ({ ok }) => ok,
      () => false,
    );
  });
  return {
    issuer,
    async admin(method, path) {
      const body = new URLSearchParams({ ...ADMIN, grant_type: 'password', client_id: 'admin-cli' });
      const grant = await fetch(`${origin}/realms/master/protocol/openid-connect/token`, {
        method: 'POST',
        body,
      });
      const { access_token: token } = (await grant.json()) as { access_token: string };
      const headers = { authorization: `Bearer ${token}` };
      const response = await fetch(`${origin}/admin/realms/${realm.realm}${path}`, { method, headers });
      if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
      return response.status === 204 ? undefined : response.json();
    },
    stop: () => void server.kill('SIGTERM'),
  };
}
