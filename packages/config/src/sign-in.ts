import { mapping, type ValueOf } from './field.ts';
import { duration, flag, secret, text } from './field-types.ts';
import { isWebAddress } from './web-address.ts';

/** The section `login:`. Without it, the only way to sign in is the URL that the server prints. */
export type DeclaredSignIn = ValueOf<typeof signIn>;

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;

export const signIn = mapping('How people sign in.', {
  session: mapping('When sessions end.', {
    idle: duration('Without use.')
      .default(30 * MINUTE_MS)
      .as('idleMs'),
    longest: duration('In any case.')
      .default(12 * HOUR_MS)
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
    clientSecret: secret('Client secret of Vivarium at the provider.'),
    groupsClaim: text('Claim with the groups. Default: groups.').default('groups'),
    /** Null shows the provider's host name. */
    title: text('Name on the button.'),
  }).optional(),
  local: flag('Accounts made with "vivarium account add".').default(false),
  proxy: mapping('Headers in which a trusted proxy names the person.', {
    user: text('Such as X-Forwarded-User.').required(
      'the header with the name of the person, as X-Forwarded-User',
    ),
    groups: text('Such as X-Forwarded-Groups.'),
    secret: secret('Value of X-Vivarium-Proxy-Secret.').required(
      ({ unknownKey }) => unknownKey ?? '{ file: … } with what the proxy sends in X-Vivarium-Proxy-Secret',
    ),
  }).optional(),
});
