import { HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import { mapping, type ValueOf } from './field.ts';
import { choice, duration, flag, password, text, texts } from './field-types.ts';
import { isWebAddress } from './web-address.ts';

/** The section `login:`. Without it, the only way to sign in is the URL that the server prints. */
export type DeclaredSignIn = ValueOf<typeof signIn>;

type WithOptional<T, Key extends keyof T> = Omit<T, Key> & Partial<Pick<T, Key>>;

const ENTRA_HOST =
  /^(?:login\.microsoftonline\.(?:com|us)|login\.partner\.microsoftonline\.cn|sts\.windows\.net)$/;

export const signIn = mapping('How users sign in.', {
  session: mapping('Session timeouts.', {
    idle: duration('Ends a session after this much inactivity.')
      .default(30 * MINUTE_MS, '30m')
      .as('idleMs'),
    longest: duration('Ends a session this long after sign-in, even if active.')
      .default(12 * HOUR_MS, '12h')
      .as('longestMs'),
  }),
  oidc: mapping('OpenID Connect provider.', {
    issuer: text('Provider URL.')
      .check((issuer) => (isWebAddress(issuer) ? null : `"${issuer}" must start with https://`))
      .map((issuer) => new URL(issuer))
      .required('specify the provider URL, such as https://sso.example.com/realms/ops'),
    clientId: text("Vivarium's client ID at the provider.").required(
      'specify the client ID registered with the provider',
    ),
    clientSecret: password("Vivarium's client secret at the provider."),
    clientAuth: choice('How the secret is sent. Default: basic if the provider offers it.', [
      'basic',
      'post',
    ]),
    scopes: texts(
      'Scopes to request besides openid. Default: email, profile, and groups if the provider grants it.',
      'Name of a scope.',
    ).map((scopes) => scopes.flatMap((scope) => scope.split(/[\s,]+/)).filter((scope) => scope !== '')),
    userClaim: text('Claim that identifies the user in access. Default: email, otherwise sub.'),
    groupsClaim: text("Claim that lists the user's groups.").default('groups'),
    /** Null shows the provider's host name. */
    title: text("Name on the sign-in button. Default: the provider's host name."),
  })
    .map((keys, at): WithOptional<typeof keys, 'clientAuth' | 'scopes' | 'userClaim'> => {
      if (keys.userClaim === null && ENTRA_HOST.test(keys.issuer.hostname))
        at.key('issuer').warn(
          'Entra ID does not verify email addresses and omits them for some users: add "userClaim: preferred_username"',
        );
      return keys;
    })
    .optional(),
  local: flag('Allows accounts created with "vivarium account add" to sign in.').default(false),
  proxy: mapping('Identity headers from a trusted proxy.', {
    user: text('Header containing the user name, such as X-Forwarded-Email.').required(
      'specify the header containing the user name, such as X-Forwarded-Email',
    ),
    groups: text('Header containing the groups, such as X-Forwarded-Groups.'),
    secret: password('Value of X-Vivarium-Proxy-Secret.').required(
      ({ unknownKey }) =>
        unknownKey ?? 'use { file: … } with the value that the proxy sends in X-Vivarium-Proxy-Secret',
    ),
  }).optional(),
});
