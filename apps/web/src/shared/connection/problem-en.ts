import { capitalize } from '../i18n/capitalize.ts';
import type { Catalogue } from '../i18n/message.ts';

/** The name by which a container reaches its host. */
export const HOST_NAMES = { docker: 'host.docker.internal', podman: 'host.containers.internal' };
export const ADD_HOST = 'docker run --add-host host.docker.internal:host-gateway';

/** Messages for connection failures. The entry `fix.<key>` has the remedy for `<key>`. */
export const en = {
  noAddress: ({ server }) => `${server} cannot be found: its name does not resolve.`,
  'fix.noAddress': ({ about }) =>
    about === 'kubernetes'
      ? 'Check the spelling. For a service in another namespace, write SERVICE.NAMESPACE.'
      : 'Check the spelling, and the DNS of the machine that Vivarium runs on.',
  noNameServer: ({ server }) => `No DNS server answers the query for ${server}.`,
  'fix.noNameServer': 'Check the DNS of the machine that Vivarium runs on.',
  refused: ({ server, about }) =>
    about === 'forward' ? `The forwarded port ${server} has closed.` : `Nothing is listening at ${server}.`,
  'fix.refused': ({ about }) => {
    if (about === 'forward') return 'Start the forward again, or the container that publishes the port.';
    if (about === 'kubernetes')
      return 'That address is Vivarium’s own pod. Type the name of ZooKeeper’s service instead.';
    if (about === 'docker' || about === 'podman')
      return `That address is Vivarium’s own container. For a server on the container’s host, type ${HOST_NAMES[about]} instead${about === 'docker' ? `; on Linux, that needs ${ADD_HOST}` : ''}. For one in another container, join its network, and type its name.`;
    if (about === 'pagePort')
      return 'Check the port, and that ZooKeeper runs there. Vivarium holds port 8080, and a standalone ZooKeeper 3.5 to 3.9 exits if its AdminServer cannot have that port. If yours did, give Vivarium another port, as with --port 8180, and start ZooKeeper again.';
    return 'Check the port, and that ZooKeeper runs there.';
  },
  noAnswer: ({ server }) => `${server} does not answer.`,
  'fix.noAnswer': 'Check the address and the firewall.',
  noRoute: ({ server }) => `There is no route to ${server}.`,
  'fix.noRoute': 'Check the network or the VPN.',
  notTls: ({ server }) => `This connection uses TLS, but ${server} does not support it.`,
  'fix.notTls':
    'Connect to the secureClientPort of the server, or remove tls from the connection’s config file.',
  expired: ({ server }) => `The certificate of ${server} has expired.`,
  'fix.expired': 'Renew the certificate on the server.',
  notYetValid: ({ server }) => `The certificate of ${server} is not valid yet.`,
  'fix.notYetValid': 'Compare the clocks of the server and the machine that Vivarium runs on.',
  selfSigned: ({ server }) => `The certificate of ${server} is self-signed and not trusted.`,
  'fix.selfSigned': 'Set tls.ca to the certificate of this server.',
  unknownCa: ({ server }) => `The certificate of ${server} was signed by a CA that is not trusted.`,
  'fix.unknownCa': 'Set tls.ca to the certificate of the CA that signed it.',
  wrongName: ({ server, about, asked }) => `The certificate of ${server} is for ${about}, not for ${asked}.`,
  'fix.wrongName':
    'Connect with a host name listed in the certificate, or set tls.serverName to such a name.',
  clientCertificate: ({ server }) => `${server} requires a client certificate that it trusts.`,
  'fix.clientCertificate': 'Set tls.cert and tls.key to a certificate that the server’s trust store accepts.',
  handshake: ({ server, about }) => `${server} refused the TLS handshake: ${about}.`,
  'fix.handshake': 'If the server requires a client certificate, set tls.cert and tls.key.',
  ownFiles: ({ about }) => `A certificate, key or password of this connection cannot be used. ${about}`,
  'fix.ownFiles':
    'Fix the certificate, key or password file named in the connection’s config file. Vivarium rereads it automatically.',
  wantsTls: ({ server }) => `${server} requires TLS, but this connection does not use it.`,
  'fix.wantsTls': 'Turn on TLS in the connection’s form or config file, or connect to a port without TLS.',
  closed: ({ server }) => `${server} closed the connection without an answer.`,
  'fix.closed': 'The server may have reached its limit of connections per host. If so, raise maxClientCnxns.',
  notZooKeeper: ({ server }) => `The server at ${server} is not ZooKeeper.`,
  'fix.notZooKeeper': 'Check the port. The usual client port is 2181.',
  notServing: ({ server }) =>
    `${server} is running, but serves no requests: it is starting, or has not joined a quorum.`,
  'fix.notServing':
    'Check whether a majority of the members runs. If so, their logs say why no leader is elected.',
  credentials: ({ server }) => `${server} refused the login: wrong user name or password.`,
  'fix.credentials':
    'Correct the user name or the secret in the connection’s form, or under auth in its config file.',
  noSasl: ({ server }) => `${server} offers no SASL login by DIGEST-MD5.`,
  'fix.noSasl':
    'Add a "Server" section to the server’s JAAS file. ZooKeeper 3.9.6 and later also need -Dzookeeper.fips-mode=false.',
  kerberosModule: 'Kerberos needs the package koffi, which cannot be loaded.',
  'fix.kerberosModule': 'Run "npm install koffi" where Vivarium is installed, with -g if Vivarium is global.',
  kerberosLibrary: 'Kerberos needs the GSSAPI library of MIT Kerberos, which cannot be loaded.',
  'fix.kerberosLibrary':
    'On the machine that Vivarium runs on, install libgssapi-krb5-2 (Debian, Ubuntu), krb5-libs (Red Hat, Alpine) or krb5 (Homebrew).',
  kerberosNoTicket: ({ about }) => `There is no valid Kerberos ticket: ${about}`,
  'fix.kerberosNoTicket':
    'Run kinit as the user that runs Vivarium, or use a keytab. No restart is needed after kinit.',
  kerberosKeytab: ({ about }) => `The keytab has no valid key for the principal: ${about}`,
  'fix.kerberosKeytab': 'Compare the principal with the output of "klist -k", or export the keytab again.',
  kerberosPrincipal: ({ about }) => `The KDC does not accept the principal: ${about}`,
  'fix.kerberosPrincipal': 'Check its name and realm, and that it is not locked.',
  kerberosService: ({ server, about }) => `The KDC does not know the principal of ${server}: ${about}`,
  'fix.kerberosService':
    'Set --service-principal or kerberos.servicePrincipal to the principal in the server’s JAAS file.',
  kerberosClock: ({ about }) =>
    `The clocks of the KDC and of the machine that Vivarium runs on differ too much: ${about}`,
  'fix.kerberosClock': 'Synchronize them, for example with NTP. Kerberos usually allows 5 minutes.',
  kerberosNoKdc: ({ about }) => `No Kerberos KDC answers: ${about}`,
  'fix.kerberosNoKdc': 'Check the realm and its kdc in krb5.conf, and the network.',
  kerberosRefused: ({ server, about }) => `${server} refused the Kerberos ticket for ${about}.`,
  'fix.kerberosRefused':
    'Compare this principal with the server’s JAAS file, and check the server’s keytab and clock.',
  kerberosNotOffered: ({ server }) => `${server} offers no Kerberos login, or ignores ours.`,
  'fix.kerberosNotOffered':
    'Check the "Server" section of the server’s JAAS file and its log, or connect without Kerberos.',
  kerberosOther: ({ server, about }) => `The Kerberos login at ${server} failed: ${about}`,
  'fix.kerberosOther': 'Start Vivarium with KRB5_TRACE=/dev/stderr to see the steps of the login.',
  loginRequired: ({ server }) => `${server} accepts no requests without a login.`,
  'fix.loginRequired':
    'Enter a login in the connection’s form, or set auth or kerberos in its config file. Use a scheme listed in the server’s enforce.auth.schemes.',
  noChroot: ({ about }) => `The chroot ${about} does not exist in this ensemble.`,
  'fix.noChroot': 'Correct the chroot, or create this node.',
  mayNotRead: ({ about }) => `This login has no permission to read ${about}.`,
  'fix.mayNotRead':
    'Check the user name and password: ZooKeeper accepts a digest login with a wrong password, but then denies access. If both are correct, ask for read permission.',
  proxyDown: ({ about }) => `The proxy ${about} does not answer, so the state of the servers is unknown.`,
  'fix.proxyDown': 'Start the proxy, or the tunnel of ssh -D. Vivarium reconnects automatically.',
  proxyNotSocks: ({ about }) => `The program at ${about} is not a SOCKS5 proxy.`,
  'fix.proxyNotSocks': 'Check the port of the proxy. With ssh, it is the one after -D.',
  proxyLogin: ({ about }) => `The proxy ${about} refused the login.`,
  'fix.proxyLogin': 'Check the user name in the address of the proxy, and its password.',
  tunnel: 'The tunnel is down, so the state of the servers is unknown.',
  // A sentence that begins with the name of a program or host keeps its case.
  'fix.tunnel': ({ about }) => `${String(about).replace(/^(?:the|there|your) /, capitalize)}.`,
  retry: 'Retry',
  'login.title': ({ context }) => `Log in to ${context}:`,
  'login.silent': 'Look for a login page in your browser.',
  'login.cancel': 'Cancel login',
  notForwarded: ({ server }) => `The proxy could not connect to ${server}.`,
  'fix.notForwarded':
    'Check that ZooKeeper runs there, that the name resolves at the far end, and that the proxy allows forwarding.',
  'fix.jumpHost': 'Check the host name and port as the jump host sees them, and that ZooKeeper is running.',
  other: ({ server, about }) => `Connecting to ${server} failed: ${about}`,
  'fix.other': 'The log of the server may say more.',
  details: 'Test the connection',
} satisfies Catalogue;
