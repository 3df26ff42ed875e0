/** A Kerberos login. `{}` uses the ticket that `kinit` has fetched. */
export interface KerberosCredentials {
  /** The principal that logs in. Default: the first principal in the keytab, or the owner of the ticket cache. */
  readonly principal?: string;
  /** Path of a keytab. Tickets are fetched and renewed with it, and kept in memory only. */
  readonly keytab?: string;
  /**
   * Path of a ticket cache, or `TYPE:name`; it is read again for each connection. If `keytab` is set too, the keytab is
   * used while the cache has no valid ticket. Default: the system's cache, unless `keytab` is set.
   */
  readonly ticketCache?: string;
  /**
   * Principal of the servers, in which `_HOST` stands for the host (Apache's `zookeeper.server.principal`). Default:
   * `zookeeper/_HOST`.
   */
  readonly servicePrincipal?: string;
  /** Replaces `zookeeper` in the default principal of the servers (`zookeeper.sasl.client.username`). */
  readonly serviceName?: string;
  /**
   * Realm of the servers if their principal names none (`zookeeper.server.realm`). Default: the one that krb5.conf maps
   * the host to, or else that of the client.
   */
  readonly serverRealm?: string;
  /**
   * Whether `_HOST` is the name that reverse DNS returns for the server's address, instead of the host in the connect
   * string (`zookeeper.sasl.client.canonicalize.hostname`). Default: true.
   */
  readonly canonicalizeHostname?: boolean;
  /** Path of a krb5.conf (`java.security.krb5.conf`). Default: `KRB5_CONFIG`, or /etc/krb5.conf. */
  readonly krb5Conf?: string;
}
