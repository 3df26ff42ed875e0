/**
 * One SASL login of a client. The host (the code that does a member's I/O) implements this interface, because a login
 * needs hashes and random numbers.
 */
export interface SaslLogin {
  /** The user, once logged in; null before. */
  readonly user: string | null;
  /**
   * Returns the answer to a client's token.
   *
   * @throws SaslError if the login has failed
   */
  answer(token: Uint8Array): Uint8Array;
}

/** SASL settings of the server. `begin` starts the login of one client. */
export interface SaslLogins {
  /** Users who bypass all ACL checks. */
  readonly superUsers: ReadonlySet<string>;
  /** allowSaslFailedClients: a client whose login fails stays connected, without a SASL identity. */
  readonly keepsFailed: boolean;
  begin(): SaslLogin;
}
