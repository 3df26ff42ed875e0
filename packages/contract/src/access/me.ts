import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull } from '../scalars.ts';

/** Sign-in method: the URL printed in the terminal, a local account, an OpenID provider, a proxy, or an API token. */
export const signInWay = Type.Union([
  Type.Literal('address'),
  Type.Literal('password'),
  Type.Literal('oidc'),
  Type.Literal('proxy'),
  Type.Literal('token'),
]);
export type SignInWay = Static<typeof signInWay>;

/** The requesting user and their session. */
export const me = Type.Object(
  {
    /** User id as in the access rules; null for a session opened with the printed sign-in URL. */
    id: orNull(Type.String()),
    /** Display name; null if `id` is null. */
    name: orNull(Type.String()),
    /** The user's groups, as reported by the OpenID provider or the authenticating proxy. */
    groups: Type.Array(Type.String()),
    how: signInWay,
    /** When the session started or the token was created. ISO 8601. */
    since: Type.String(),
    /** When the API token expires, or when the session will expire if it stays idle. ISO 8601. */
    until: Type.String(),
  },
  noExtraKeys,
);
export type Me = Static<typeof me>;

/** Result of signing out. */
export const leaveResult = Type.Object({
  /** Logout URL of the OpenID provider, which ends the session there too. */
  next: Type.Optional(Type.String()),
});
export type LeaveResult = Static<typeof leaveResult>;
