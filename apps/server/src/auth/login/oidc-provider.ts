import { type DeclaredSignIn, readSecret } from '@vivarium/config';
import { outgoingFetch } from '@vivarium/platform';
import { HOUR_MS } from '@vivarium/timeline';
import type { ClientAuth, Configuration } from 'openid-client';
import type { TeamSettings } from '../../base/team-settings.ts';

type OidcSettings = NonNullable<DeclaredSignIn['oidc']>;

/** State of one sign-in attempt, kept until the provider redirects the user back. */
export interface SignInAttempt {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  /** Whether the scope `groups` was requested only because the provider lists it. */
  readonly triesGroups: boolean;
}

/** Result of a completed sign-in: the provider's claims about the user, and the ID token. */
export interface SignedIn {
  readonly claims: Readonly<Record<string, unknown>>;
  readonly idToken: string | null;
  /** HTTP status with which the provider rejected the userinfo request. The claims are then those of the ID token. */
  readonly userinfoStatus?: number;
}

/** How long the provider's discovery document is cached, ms. It expires because the endpoints in it may change. */
const DISCOVERED_MS = HOUR_MS;
const TIMEOUT_S = 10;
/** Tolerated clock skew between this server and the provider, in seconds. */
const CLOCKS_S = 30;
/** The statuses with which a server rejects an access token (RFC 6750, section 3.1). */
const REJECTIONS: readonly number[] = [400, 401, 403];

/** The OpenID provider named in the configuration file. `openid-client` is only loaded when it is first needed. */
export class OidcProvider {
  readonly #team: TeamSettings;
  readonly #nowMs: () => number;
  #discovered: { readonly key: string; readonly atMs: number; readonly config: Configuration } | null = null;

  constructor(team: TeamSettings, nowMs: () => number) {
    this.#team = team;
    this.#nowMs = nowMs;
  }

  get declared(): OidcSettings | null {
    return this.#team.current().signIn.oidc;
  }

  /**
   * Starts a sign-in: returns the provider's authorization URL, and the state for checking its response. Keycloak lists
   * the scopes of all its clients and refuses those that this one lacks; start again with `mayTryGroups` false then.
   */
  async begin(
    callback: URL,
    mayTryGroups: boolean,
  ): Promise<{ readonly url: URL; readonly attempt: SignInAttempt }> {
    const client = await import('openid-client');
    const config = await this.#configuration();
    const configured = this.declared?.scopes ?? [];
    const isOffered = config.serverMetadata().scopes_supported?.includes('groups') === true;
    const triesGroups = mayTryGroups && isOffered && configured.length === 0;
    const scopes =
      configured.length > 0 ? configured : ['email', 'profile', ...(triesGroups ? ['groups'] : [])];
    const attempt = {
      triesGroups,
      state: client.randomState(),
      nonce: client.randomNonce(),
      verifier: client.randomPKCECodeVerifier(),
    };
    const url = client.buildAuthorizationUrl(config, {
      redirect_uri: callback.href,
      scope: [...new Set(['openid', ...scopes])].join(' '),
      state: attempt.state,
      nonce: attempt.nonce,
      code_challenge: await client.calculatePKCECodeChallenge(attempt.verifier),
      code_challenge_method: 'S256',
    });
    return { url, attempt };
  }

  /** Completes a sign-in by verifying the provider's response. @throws an error that `causeOf` can explain */
  async finish(answer: URL, { state, nonce, verifier }: SignInAttempt): Promise<SignedIn> {
    const client = await import('openid-client');
    const config = await this.#configuration();
    const tokens = await client.authorizationCodeGrant(config, answer, {
      expectedState: state,
      expectedNonce: nonce,
      pkceCodeVerifier: verifier,
    });
    const claims = tokens.claims() ?? { sub: '' };
    const idToken = tokens.id_token ?? null;
    if (config.serverMetadata().userinfo_endpoint === undefined) return { claims, idToken };
    try {
      // Many providers return name and groups only from the userinfo endpoint.
      const more = await client.fetchUserInfo(config, tokens.access_token, claims.sub);
      return { claims: { ...more, ...claims }, idToken };
    } catch (error) {
      // AD FS and Entra ID reject an access token that was issued for the application. An outage must still fail the
      // sign-in, or the user would silently lose roles.
      const status = statusOf(error);
      if (status === undefined || !REJECTIONS.includes(status)) throw error;
      return { claims, idToken, userinfoStatus: status };
    }
  }

  /** Returns the provider's sign-out URL; null if the provider has none. */
  async endUrl(idToken: string, next: URL): Promise<URL | null> {
    if (this.declared === null) return null;
    const client = await import('openid-client');
    const config = await this.#configuration();
    if (config.serverMetadata().end_session_endpoint === undefined) return null;
    return client.buildEndSessionUrl(config, { id_token_hint: idToken, post_logout_redirect_uri: next.href });
  }

  async #configuration(): Promise<Configuration> {
    const { declared } = this;
    if (declared === null) throw new Error('no OpenID provider is configured');
    const { issuer, clientId } = declared;
    const key = `${issuer.href} ${clientId}`;
    const cached = this.#discovered;
    if (cached?.key === key && this.#nowMs() - cached.atMs < DISCOVERED_MS) return cached.config;
    const client = await import('openid-client');
    const metadata = { [client.clockTolerance]: CLOCKS_S };
    const config = await client.discovery(issuer, clientId, metadata, this.#authentication(client), {
      timeout: TIMEOUT_S,
      [client.customFetch]: (url, init) => outgoingFetch(new URL(url), init as RequestInit),
      // Verify the token's signature, even though the token comes directly from the provider. Allow plain HTTP only if
      // the issuer's URL begins with `http:`.
      execute: [
        client.enableNonRepudiationChecks,
        ...(issuer.protocol === 'http:' ? [client.allowInsecureRequests] : []),
      ],
    });
    this.#discovered = { key, atMs: this.#nowMs(), config };
    return config;
  }

  /**
   * Returns a function that adds the client secret to a request, in a form that the provider supports. The secret is
   * read again for each request, because it may have been replaced.
   */
  #authentication(client: typeof import('openid-client')): ClientAuth {
    return (server, ...request) => {
      const source = this.declared?.clientSecret ?? null;
      if (source === null) return client.None()(server, ...request);
      const secret = readSecret(source, 'login.oidc.clientSecret');
      const forms = server.token_endpoint_auth_methods_supported ?? ['client_secret_basic'];
      const form = this.declared?.clientAuth ?? (forms.includes('client_secret_basic') ? 'basic' : 'post');
      const authenticate = form === 'basic' ? basicAuth(secret) : client.ClientSecretPost(secret);
      return authenticate(server, ...request);
    };
  }
}

/** The library puts the status on the error if the response has a challenge, and otherwise gives the response as the cause. */
function statusOf(error: unknown): number | undefined {
  const { status, cause } = error as { status?: number; cause?: { status?: number } };
  return status ?? cause?.status;
}

/** Encodes only what must be encoded. The library also encodes `-`, `.` and `_`, which Google does not decode. */
function basicAuth(secret: string): ClientAuth {
  return (_server, { client_id: id }, _body, headers) => {
    const login = `${encodeURIComponent(id)}:${encodeURIComponent(secret)}`;
    headers.set('authorization', `Basic ${Buffer.from(login).toString('base64')}`);
  };
}
