import { HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import { mapping, type ValueOf } from './field.ts';
import { choice, duration, flag, password, text, texts } from './field-types.ts';
import { isWebAddress } from './web-address.ts';

/** The section `login:`. Without it, the only way to sign in is the URL that the server prints. */
export type DeclaredSignIn = ValueOf<typeof signIn>;

type WithOptional<T, Key extends keyof T> = Omit<T, Key> & Partial<Pick<T, Key>>;

const ENTRA_HOST =
  /^(?:login\.microsoftonline\.(?:com|us)|login\.partner\.microsoftonline\.cn|sts\.windows\.net)$/;

export const signIn = mapping('How people sign in.', {
  session: mapping('When sessions end.', {
    idle: duration('A session ends after this time without use.')
      .default(30 * MINUTE_MS, '30m')
      .as('idleMs'),
    longest: duration('A session ends this long after the sign-in, even if it is in use.')
      .default(12 * HOUR_MS, '12h')
      .as('longestMs'),
  }),
  oidc: mapping('A provider of OpenID Connect.', {
    issuer: text('Address of the provider.')
      .check((issuer) => (isWebAddress(issuer) ? null : `"${issuer}" does not begin with https://`))
      .map((issuer) => new URL(issuer))
      .required('address of the provider, as https://sso.example.com/realms/ops'),
    clientId: text('Client id of Vivarium at the provider.').required(
      'the name of this application at the provider',
    ),
    clientSecret: password('Client secret of Vivarium at the provider.'),
    clientAuth: choice('How the secret is sent. Default: basic if the provider offers it.', [
      'basic',
      'post',
    ]),
    scopes: texts(
      'Scopes to request beside openid. Default: email, profile, and groups if the provider grants it.',
      'Name of a scope.',
    ).map((scopes) => scopes.flatMap((scope) => scope.split(/[\s,]+/)).filter((scope) => scope !== '')),
    userClaim: text('Claim that names the person in access. Default: email, or else sub.'),
    groupsClaim: text('Claim with the groups.').default('groups'),
    /** Null shows the provider's host name. */
    title: text('Name on the sign-in button. Default: the host name of the provider.'),
  })
    .map((keys, at): WithOptional<typeof keys, 'clientAuth' | 'scopes' | 'userClaim'> => {
      if (keys.userClaim === null && ENTRA_HOST.test(keys.issuer.hostname))
        at.key('issuer').warn(
          'Entra ID does not verify e-mail addresses, and omits them for some people: add "userClaim: preferred_username"',
        );
      return keys;
    })
    .optional(),
  local: flag('Allows sign-in with accounts made with "vivarium account add".').default(false),
  proxy: mapping('Headers in which a trusted proxy names the person.', {
    user: text('Header with the name of the person, such as X-Forwarded-Email.').required(
      'the header with the name of the person, as X-Forwarded-Email',
    ),
    groups: text('Header with their groups, such as X-Forwarded-Groups.'),
    secret: password('Value of X-Vivarium-Proxy-Secret.').required(
      ({ unknownKey }) => unknownKey ?? '{ file: … } with what the proxy sends in X-Vivarium-Proxy-Secret',
    ),
  }).optional(),
});
