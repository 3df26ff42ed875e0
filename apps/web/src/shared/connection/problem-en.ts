import { capitalize } from '../i18n/capitalize.ts';
import type { Catalogue } from '../i18n/message.ts';

/** The name by which a container reaches its host. */
export const HOST_NAMES = { docker: 'host.docker.internal', podman: 'host.containers.internal' };
export const ADD_HOST = 'docker run --add-host host.docker.internal:host-gateway';

/** Messages for connection failures. The entry `fix.<key>` has the remedy for `<key>`. */
export const en = {
  noAddress: ({ server }) => `Could not resolve the host name of ${server}.`,
  'fix.noAddress': ({ about }) =>
    about === 'kubernetes'
      ? 'Check the spelling. For a service in another namespace, use SERVICE.NAMESPACE.'
      : 'Check the spelling and the DNS settings of the machine running Vivarium.',
  noNameServer: ({ server }) => `No DNS server responded to the query for ${server}.`,
  'fix.noNameServer': 'Check the DNS settings of the machine running Vivarium.',
  refused: ({ server, about }) =>
    about === 'forward'
      ? `The forwarded port ${server} is no longer open.`
      : `Nothing is listening at ${server}.`,
  'fix.refused': ({ about }) => {
    if (about === 'forward') return 'Restart the port forward or the container that publishes the port.';
    if (about === 'kubernetes')
      return 'That address is Vivarium’s own pod. Enter the name of the ZooKeeper service instead.';
    if (about === 'docker' || about === 'podman')
      return `That address is Vivarium’s own container. For a server on the container’s host, use ${HOST_NAMES[about]} instead${about === 'docker' ? `; on Linux, this requires ${ADD_HOST}` : ''}. For a server in another container, join that container’s network and use its name.`;
    if (about === 'pagePort')
      return 'Check that the port is correct and ZooKeeper is running on it. Vivarium is using port 8080, and standalone ZooKeeper 3.5 to 3.9 exits if its AdminServer cannot bind to that port. If that happened, give Vivarium another port (for example, --port 8180) and start ZooKeeper again.';
    return 'Check that the port is correct and ZooKeeper is running on it.';
  },
  noAnswer: ({ server }) => `${server} is not responding.`,
  'fix.noAnswer': 'Check the address and the firewall.',
  noRoute: ({ server }) => `There is no route to ${server}.`,
  'fix.noRoute': 'Check the network or the VPN.',
  notTls: ({ server }) => `This connection uses TLS, but ${server} does not support it.`,
  'fix.notTls': 'Connect to the server’s secureClientPort, or remove tls from the connection’s config file.',
  expired: ({ server }) => `The certificate for ${server} has expired.`,
  'fix.expired': 'Renew the certificate on the server.',
  notYetValid: ({ server }) => `The certificate for ${server} is not valid yet.`,
  'fix.notYetValid': 'Check the clocks on the server and on the machine running Vivarium.',
  selfSigned: ({ server }) => `The certificate for ${server} is self-signed and not trusted.`,
  'fix.selfSigned': 'Set tls.ca to this server’s certificate.',
  unknownCa: ({ server }) => `The certificate for ${server} was signed by an untrusted CA.`,
  'fix.unknownCa': 'Set tls.ca to the certificate of the CA that signed it.',
  wrongName: ({ server, about, asked }) =>
    `The certificate presented by ${server} is for ${about}, not ${asked}.`,
  'fix.wrongName':
    'Connect using a host name listed in the certificate, or set tls.serverName to one of those names.',
  clientCertificate: ({ server }) => `${server} requires a trusted client certificate.`,
  'fix.clientCertificate': 'Set tls.cert and tls.key to a certificate that the server’s trust store accepts.',
  handshake: ({ server, about }) => `${server} rejected the TLS handshake: ${about}.`,
  'fix.handshake': 'If the server requires a client certificate, set tls.cert and tls.key.',
  ownFiles: ({ about }) => `This connection’s certificate, key, or password cannot be used. ${about}`,
  'fix.ownFiles':
    'Fix the certificate, key, or password file referenced in the connection’s config file. Vivarium will reload the file automatically.',
  wantsTls: ({ server }) => `${server} requires TLS, but this connection does not use it.`,
  'fix.wantsTls': 'Turn on TLS in the connection’s form or config file, or connect to a port without TLS.',
  closed: ({ server }) => `${server} closed the connection without responding.`,
  'fix.closed': 'The server may have reached its per-host connection limit. If so, raise maxClientCnxns.',
  notZooKeeper: ({ server }) => `The server at ${server} is not ZooKeeper.`,
  'fix.notZooKeeper': 'Check the port. The usual client port is 2181.',
  notServing: ({ server }) =>
    `${server} is running but not serving requests. It is either starting or has not joined a quorum.`,
  'fix.notServing':
    'Check whether a majority of the members are running. If they are, check their logs to see why no leader has been elected.',
  credentials: ({ server }) => `${server} rejected the credentials: incorrect username or password.`,
  'fix.credentials':
    'Correct the username or secret in the connection’s form, or under auth in its config file.',
  noSasl: ({ server }) => `${server} does not support SASL authentication with DIGEST-MD5.`,
  'fix.noSasl':
    'Add a "Server" section to the server’s JAAS file. ZooKeeper 3.9.6 and later also need -Dzookeeper.fips-mode=false.',
  kerberosModule: 'Kerberos requires the koffi package, which could not be loaded.',
  'fix.kerberosModule':
    'Run "npm install koffi" where Vivarium is installed. Add -g if Vivarium is installed globally.',
  kerberosLibrary: 'Kerberos requires the MIT Kerberos GSSAPI library, which could not be loaded.',
  'fix.kerberosLibrary':
    'On the machine running Vivarium, install libgssapi-krb5-2 (Debian, Ubuntu), krb5-libs (Red Hat, Alpine), or krb5 (Homebrew).',
  kerberosNoTicket: ({ about }) => `There is no valid Kerberos ticket: ${about}`,
  'fix.kerberosNoTicket':
    'Run kinit as the user that runs Vivarium, or use a keytab. No restart is needed after kinit.',
  kerberosKeytab: ({ about }) => `The keytab has no valid key for the principal: ${about}`,
  'fix.kerberosKeytab': 'Compare the principal with the output of "klist -k", or export the keytab again.',
  kerberosPrincipal: ({ about }) => `The KDC rejected the principal: ${about}`,
  'fix.kerberosPrincipal': 'Check that the name and realm are correct and that the principal is not locked.',
  kerberosService: ({ server, about }) => `The KDC does not recognize the principal for ${server}: ${about}`,
  'fix.kerberosService':
    'Set --service-principal or kerberos.servicePrincipal to the principal in the server’s JAAS file.',
  kerberosClock: ({ about }) =>
    `The clock skew between the KDC and the machine running Vivarium is too large: ${about}`,
  'fix.kerberosClock':
    'Synchronize the clocks, for example with NTP. Kerberos usually allows a skew of 5 minutes.',
  kerberosNoKdc: ({ about }) => `No Kerberos KDC is responding: ${about}`,
  'fix.kerberosNoKdc': 'Check the network, and the realm and kdc settings in krb5.conf.',
  kerberosRefused: ({ server, about }) => `${server} rejected the Kerberos ticket for ${about}.`,
  'fix.kerberosRefused':
    'Compare this principal with the server’s JAAS file, and check the server’s keytab and clock.',
  kerberosNotOffered: ({ server }) =>
    `${server} does not support Kerberos authentication or ignored Vivarium’s request.`,
  'fix.kerberosNotOffered':
    'Check the server’s log and the "Server" section of its JAAS file, or connect without Kerberos.',
  kerberosOther: ({ server, about }) => `Kerberos authentication with ${server} failed: ${about}`,
  'fix.kerberosOther': 'Start Vivarium with KRB5_TRACE=/dev/stderr to trace the authentication steps.',
  loginRequired: ({ server }) => `${server} requires authentication.`,
  'fix.loginRequired':
    'Enter credentials in the connection’s form, or set auth or kerberos in its config file. Use a scheme listed in the server’s enforce.auth.schemes.',
  noChroot: ({ about }) => `The chroot ${about} does not exist in this ensemble.`,
  'fix.noChroot': 'Correct the chroot or create the znode.',
  mayNotRead: ({ about }) => `These credentials do not have permission to read ${about}.`,
  'fix.mayNotRead':
    'Check the username and password: ZooKeeper accepts digest credentials with an incorrect password but then denies access. If both are correct, ask for read permission.',
  proxyDown: ({ about }) => `The proxy ${about} is not responding, so the status of the servers is unknown.`,
  'fix.proxyDown': 'Start the proxy or the ssh -D tunnel. Vivarium will reconnect automatically.',
  proxyNotSocks: ({ about }) => `The service at ${about} is not a SOCKS5 proxy.`,
  'fix.proxyNotSocks': 'Check the proxy port. With ssh, this is the port after -D.',
  proxyLogin: ({ about }) => `The proxy ${about} rejected the credentials.`,
  'fix.proxyLogin': 'Check the username in the proxy address and the proxy password.',
  tunnel: 'The tunnel is down, so the status of the servers is unknown.',
  // A sentence that begins with the name of a program or host keeps its case.
  'fix.tunnel': ({ about }) => `${String(about).replace(/^(?:the|there|your) /, capitalize)}.`,
  retry: 'Retry',
  'login.title': ({ context }) => `Log in to ${context}:`,
  'login.silent': 'Look for a login page in your browser.',
  'login.cancel': 'Cancel login',
  notForwarded: ({ server }) => `The proxy could not connect to ${server}.`,
  'fix.notForwarded':
    'Check that ZooKeeper is running at that address, the proxy can resolve the name, and the proxy allows forwarding.',
  'fix.jumpHost':
    'Check that ZooKeeper is running and that the host name and port are correct as seen from the jump host.',
  other: ({ server, about }) => `Could not connect to ${server}: ${about}`,
  'fix.other': 'Check the server’s log for details.',
  details: 'Test the connection',
} satisfies Catalogue;
