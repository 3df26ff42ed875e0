import type { DeclaredSignIn } from './declared-team.ts';
import { isWebAddress } from './web-address.ts';
import type { YamlFields } from './yaml-fields.ts';

const DEFAULT_IDLE_MS = 30 * 60_000;
const DEFAULT_LONGEST_MS = 12 * 3_600_000;

/** Reads `login:`. If the section is missing (null), the only way to sign in is the URL that the server prints. */
export function signInOf(login: YamlFields | null, folder: string): DeclaredSignIn {
  const session = login?.fields('session');
  const found: DeclaredSignIn = {
    oidc: login === null ? null : oidcIn(login, folder),
    local: login?.switch('local') ?? false,
    proxy: login === null ? null : proxyIn(login, folder),
    session: {
      idleMs: session?.duration('idle') ?? DEFAULT_IDLE_MS,
      longestMs: session?.duration('longest') ?? DEFAULT_LONGEST_MS,
    },
  };
  session?.end();
  login?.end();
  return found;
}

function oidcIn(login: YamlFields, folder: string): DeclaredSignIn['oidc'] {
  const oidc = login.fields('oidc');
  if (oidc === null) return null;
  const issuer = oidc.required('issuer', 'address of the provider, as https://sso.example.com/realms/ops');
  if (!isWebAddress(issuer)) throw oidc.wrong('issuer', `"${issuer}" does not begin with https://`);
  const found = {
    issuer: new URL(issuer),
    clientId: oidc.required('clientId', 'the name of this application at the provider'),
    clientSecret: oidc.secret('clientSecret', folder),
    groupsClaim: oidc.text('groupsClaim') ?? 'groups',
    title: oidc.text('title'),
  };
  oidc.end();
  return found;
}

function proxyIn(login: YamlFields, folder: string): DeclaredSignIn['proxy'] {
  const proxy = login.fields('proxy');
  if (proxy === null) return null;
  const user = proxy.required('user', 'the header with the name of the person, as X-Forwarded-User');
  const groups = proxy.text('groups');
  const secret = proxy.secret('secret', folder);
  proxy.end();
  if (secret === null)
    throw login.wrong(
      'proxy',
      'secret is missing: { file: … } with what the proxy sends in X-Vivarium-Proxy-Secret',
    );
  return { user, groups, secret };
}
