import type { SettingsPlace } from '../connections/connection.ts';
import {
  CONTAINER_HOSTS,
  type Diagnosis,
  DOCKER_ADD_HOST,
  formatExpiry,
  type MistakeTexts,
  type ProblemTexts,
  type SettingNames,
} from './problem-text.ts';

const NAMES: SettingNames = {
  ca: {
    form: '“Server CA certificates”',
    file: 'tls.ca',
    flags: 'the trust store in the --client-config file',
  },
  certificate: {
    form: '“Client certificate and key”',
    file: 'tls.cert and tls.key',
    flags: 'the key store in the --client-config file',
  },
  credentials: {
    form: 'under “Credentials”',
    file: 'under auth in the configuration file',
    flags: 'in the --client-config file',
  },
  servicePrincipal: {
    form: '“Service principal”',
    file: 'kerberos.servicePrincipal',
    flags: '--service-principal',
  },
};

/** A sentence that begins with the name of a program or host keeps its case. */
function toSentence(text: string): string {
  return `${text.replace(/^(?:the|there|your) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;
}

function refusalFix(about: string): string {
  if (about === 'forward') return 'Restart the port forward or the container that publishes the port.';
  if (about === 'kubernetes')
    return 'That address is Vivarium’s own pod. Enter the name of the ZooKeeper service instead.';
  if (about === 'docker' || about === 'podman')
    return `That address is Vivarium’s own container. For a server on the container’s host, use ${CONTAINER_HOSTS[about]} instead${about === 'docker' ? `; on Linux, this requires ${DOCKER_ADD_HOST}` : ''}. For a server in another container, join that container’s network and use its name.`;
  if (about === 'pagePort')
    return 'Check that the port is correct and ZooKeeper is running on it. Vivarium is using port 8080, and standalone ZooKeeper 3.5 to 3.9 exits if its AdminServer cannot bind to that port. If that happened, give Vivarium another port (for example, --port 8180) and start ZooKeeper again.';
  return 'Check that the port is correct and ZooKeeper is running on it.';
}

function describeExpiry(server: string, about: string, place: SettingsPlace): Diagnosis | null {
  const expiry = formatExpiry(about);
  if (expiry === null) return null;
  return {
    cause: `This connection’s client certificate expired on ${expiry}, and ${server} did not accept the connection.`,
    fix: `Set ${NAMES.certificate[place]} to a renewed certificate and its key.`,
  };
}

export const enProblems: ProblemTexts = {
  noAddress: ({ server, about }) => ({
    cause: `Could not resolve the host name of ${server}.`,
    fix:
      about === 'kubernetes'
        ? 'Check the spelling. For a service in another namespace, use SERVICE.NAMESPACE.'
        : 'Check the spelling, and the DNS and VPN settings of the machine running Vivarium. A Kubernetes name resolves only inside its cluster.',
  }),
  noNameServer: ({ server }) => ({
    cause: `No DNS server responded to the query for ${server}.`,
    fix: 'Check the DNS and VPN settings of the machine running Vivarium.',
  }),
  refused: ({ server, about, reason }) => {
    const podStatus = reason?.code === 'nothingListens' ? reason.podStatus : undefined;
    if (podStatus !== undefined)
      return {
        cause: `Nothing is listening at ${server} (pod status: ${podStatus}).`,
        fix: 'Check the pod with "kubectl describe pod".',
      };
    return {
      cause:
        about === 'forward'
          ? `The forwarded port ${server} is no longer open.`
          : `Nothing is listening at ${server}.`,
      fix: refusalFix(about),
    };
  },
  noAnswer: ({ server, about }) => ({
    cause: `${server} is not responding.`,
    fix:
      about === 'accepted'
        ? 'The port accepted the connection. Check whether the server is overloaded or paused, and whether the port and this connection agree on using TLS.'
        : 'Check the address and the firewall.',
  }),
  noRoute: ({ server }) => ({
    cause: `There is no route to ${server}.`,
    fix: 'Check the network or the VPN.',
  }),
  notTls: ({ server, place }) => ({
    cause: `This connection uses TLS, but ${server} does not support it.`,
    fix: `Connect to the server’s secureClientPort, or ${{ form: 'turn off “The client port uses TLS”', file: 'remove tls from the configuration file', flags: 'turn off TLS in the --client-config file' }[place]}.`,
  }),
  expired: ({ server }) => ({
    cause: `The certificate for ${server} has expired.`,
    fix: 'Renew the certificate on the server.',
  }),
  notYetValid: ({ server }) => ({
    cause: `The certificate for ${server} is not valid yet.`,
    fix: 'Check the clocks on the server and on the machine running Vivarium.',
  }),
  selfSigned: ({ server, place }) => ({
    cause: `The certificate for ${server} is self-signed and not trusted.`,
    fix: `Set ${NAMES.ca[place]} to this server’s certificate.`,
  }),
  unknownCa: ({ server, place }) => ({
    cause: `The certificate for ${server} was signed by an untrusted CA.`,
    fix: `Set ${NAMES.ca[place]} to the certificate of the CA that signed it.`,
  }),
  wrongName: ({ server, about, asked, place }) => ({
    cause: `The certificate presented by ${server} is for ${about}, not ${asked}.`,
    fix: `Connect using a host name listed in the certificate${{ form: ', or enter one under “Host name in the server certificates”', file: ', or set tls.serverName to one', flags: '' }[place]}.`,
  }),
  clientCertificate: ({ server, about, place }) =>
    describeExpiry(server, about, place) ?? {
      cause: `${server} requires a trusted client certificate.`,
      fix: `Set ${NAMES.certificate[place]} to a certificate that the server’s trust store accepts.`,
    },
  handshake: ({ server, about, place }) => ({
    cause: `${server} rejected the TLS handshake: ${about}.`,
    fix: `If the server requires a client certificate, set ${NAMES.certificate[place]}.`,
  }),
  ownFiles: ({ about, place }) => ({
    cause: `This connection’s certificate, key, or password cannot be used. ${about}`,
    fix:
      place === 'form'
        ? 'Edit the connection to correct it.'
        : 'Correct the file. Vivarium reads it again for each connection.',
  }),
  wantsTls: ({ server, place }) => ({
    cause: `${server} requires TLS, but this connection does not use it.`,
    fix: `${{ form: 'Turn on “The client port uses TLS”', file: 'Add tls to the configuration file', flags: 'Configure TLS with --connect-config FILE or --client-config FILE' }[place]}, or connect to a port without TLS.`,
  }),
  closed: ({ server, about, place }) =>
    describeExpiry(server, about, place) ?? {
      cause: `${server} closed the connection without responding.`,
      fix: 'Count the connections from this host; maxClientCnxns allows 60 by default. "Too many connections" in the server’s log confirms that the limit was reached. If a tunnel, proxy, or Docker forwards the port, the server behind it may have stopped instead.',
    },
  notZooKeeper: ({ server }) => ({
    cause: `The server at ${server} is not ZooKeeper.`,
    fix: 'Check the port. The usual client port is 2181.',
  }),
  notServing: ({ server }) => ({
    cause: `${server} is running but not serving requests. It is either starting or has not joined a quorum.`,
    fix: 'Check whether a majority of the members are running. If they are, check their logs to see why no leader has been elected.',
  }),
  credentials: ({ server, place }) => ({
    cause: `${server} rejected the credentials: incorrect username or password.`,
    fix: `Correct the username or password ${NAMES.credentials[place]}.`,
  }),
  noSasl: ({ server }) => ({
    cause: `${server} does not support SASL authentication with DIGEST-MD5.`,
    fix: 'Add a "Server" section to the server’s JAAS file. ZooKeeper 3.9.6 and later also need -Dzookeeper.fips-mode=false.',
  }),
  kerberosModule: () => ({
    cause: 'Kerberos requires the koffi package, which could not be loaded.',
    fix: 'Run "npm install koffi" where Vivarium is installed. Add -g if Vivarium is installed globally.',
  }),
  kerberosLibrary: () => ({
    cause: 'Kerberos requires the MIT Kerberos GSSAPI library, which could not be loaded.',
    fix: 'On the machine running Vivarium, install libgssapi-krb5-2 (Debian, Ubuntu), krb5-libs (Red Hat, Alpine), or krb5 (Homebrew).',
  }),
  kerberosNoTicket: ({ about }) => ({
    cause: `There is no valid Kerberos ticket: ${about}`,
    fix: 'Run kinit as the user that runs Vivarium, or use a keytab. No restart is needed after kinit.',
  }),
  kerberosKeytab: ({ about }) => ({
    cause: `The keytab has no valid key for the principal: ${about}`,
    fix: 'Compare the principal with the output of "klist -k", or export the keytab again.',
  }),
  kerberosPrincipal: ({ about }) => ({
    cause: `The KDC rejected the principal: ${about}`,
    fix: 'Check that the name and realm are correct and that the principal is not locked.',
  }),
  kerberosService: ({ server, about, place }) => ({
    cause: `The KDC does not recognize the principal for ${server}: ${about}`,
    fix: `Set ${NAMES.servicePrincipal[place]} to the principal in the server’s JAAS file.`,
  }),
  kerberosClock: ({ about }) => ({
    cause: `The clock skew between the KDC and the machine running Vivarium is too large: ${about}`,
    fix: 'Synchronize the clocks, for example with NTP. Kerberos usually allows a skew of 5 minutes.',
  }),
  kerberosNoKdc: ({ about }) => ({
    cause: `No Kerberos KDC is responding: ${about}`,
    fix: 'Check the network, and the realm and kdc settings in krb5.conf.',
  }),
  kerberosRefused: ({ server, about }) => ({
    cause: `${server} rejected the Kerberos ticket for ${about}.`,
    fix: 'Compare this principal with the server’s JAAS file, and check the server’s keytab and clock.',
  }),
  kerberosNotOffered: ({ server }) => ({
    cause: `${server} does not support Kerberos authentication or ignored Vivarium’s request.`,
    fix: 'Check the server’s log and the "Server" section of its JAAS file, or connect without Kerberos.',
  }),
  kerberosOther: ({ server, about }) => ({
    cause: `Kerberos authentication with ${server} failed: ${about}`,
    fix: 'Start Vivarium with KRB5_TRACE=/dev/stderr to trace the authentication steps.',
  }),
  loginRequired: ({ server, place }) => ({
    cause: `${server} requires authentication.`,
    fix: `Add a login ${NAMES.credentials[place]}, or use Kerberos. The scheme must be listed in the server’s enforce.auth.schemes.`,
  }),
  noChroot: ({ about }) => ({
    cause: `The chroot ${about} does not exist in this ensemble.`,
    fix: 'Correct the chroot or create the znode.',
  }),
  mayNotRead: ({ about }) => ({
    cause: `These credentials do not have permission to read ${about}.`,
    fix: 'Check the username and password: ZooKeeper accepts digest credentials with an incorrect password but then denies access. If both are correct, ask for read permission.',
  }),
  proxyDown: ({ about }) => ({
    cause: `The proxy ${about} is not responding, so the status of the servers is unknown.`,
    fix: 'Start the proxy or the ssh -D tunnel. Vivarium will reconnect automatically.',
  }),
  proxyNotSocks: ({ about }) => ({
    cause: `The service at ${about} is not a SOCKS5 proxy.`,
    fix: 'Check the proxy port. With ssh, this is the port after -D.',
  }),
  proxyLogin: ({ about }) => ({
    cause: `The proxy ${about} rejected the credentials.`,
    fix: 'Check the username in the proxy address and the proxy password.',
  }),
  tunnel: ({ about }) => ({
    cause: 'The tunnel is down, so the status of the servers is unknown.',
    fix: toSentence(about),
  }),
  notForwarded: ({ server, about, reason }) =>
    reason === undefined
      ? {
          cause: `The proxy could not connect to ${server}.`,
          fix: 'Check that ZooKeeper is running at that address, the proxy can resolve the name, and the proxy allows forwarding.',
        }
      : {
          cause: toSentence(about),
          fix: 'Check that ZooKeeper is running and that the host name and port are correct as seen from the jump host.',
        },
  other: ({ server, about }) => ({
    cause: `Could not connect to ${server}: ${about}`,
    fix: 'Check the server’s log for details.',
  }),
};

export const enMistakes: MistakeTexts = {
  noCa: (place) => `There is no PEM certificate in ${NAMES.ca[place]}.`,
  noCertificate: (place) =>
    `There is no PEM certificate in ${NAMES.certificate[place]}. Provide both the certificate and its private key.`,
  noKey: (place) =>
    `There is no private key in ${NAMES.certificate[place]}. Provide both the certificate and its private key.`,
  encryptedKey: (place) =>
    `The private key in ${NAMES.certificate[place]} is encrypted. ${place === 'form' ? 'Paste the output of "openssl pkey -in KEY_FILE" instead.' : 'Check its password.'}`,
  keyMismatch: (place) =>
    `The private key in ${NAMES.certificate[place]} does not belong to the certificate.`,
  jumpHost: () =>
    '“Jump host” must be HOST, USER@HOST, or USER@HOST:PORT. Keys and other options belong in ~/.ssh/config.',
  proxyUser: () => 'A proxy password requires a user. Enter the proxy as socks5://USER@HOST:PORT.',
};
