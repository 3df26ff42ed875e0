import type { AddEnsembleBody, ConnectionOptions, SavedConnection } from '@vivarium/contract';

/** The values of the connection form. An empty text stands for the default. */
export interface ConnectionFields {
  readonly route: 'direct' | 'ssh' | 'kube';
  readonly ssh: string;
  readonly kubeContext: string;
  readonly kubeNamespace: string;
  /** A port and a chroot may follow the name. */
  readonly kubeName: string;
  readonly servers: string;
  readonly title: string;
  readonly tag: string;
  readonly scheme: 'digest' | 'sasl';
  readonly user: string;
  readonly password: string;
  readonly isKerberos: boolean;
  readonly principal: string;
  readonly keytab: string;
  readonly ticketCache: string;
  readonly servicePrincipal: string;
  readonly trustFoundMembers: boolean;
  readonly isTls: boolean;
  readonly ca: string;
  readonly own: string;
  readonly serverName: string;
  readonly proxy: string;
  readonly proxyPassword: string;
  readonly probe: boolean;
  readonly tap: boolean;
  readonly backgroundReads: boolean;
  readonly adminPort: string;
  /** One file a line. */
  readonly serverLog: string;
  readonly zookeeperAudit: string;
}

/** Returns the first values of the form. Secrets start empty, because the server does not send them. */
export function fieldsOf(saved: Partial<SavedConnection> = {}): ConnectionFields {
  const { connect = '', title = '', tag, tls = null, options = {}, secrets = [] } = saved;
  const { kerberos, proxy = '', probe = false, tap = false, serverLog = [], zookeeperAudit = [] } = options;
  const { ssh = '', kube = '', kubeContext = '' } = options;
  const [kubeNamespace = '', ...name] = kube.split('/');
  return {
    route: (['ssh', 'kube'] as const).find((route) => route in options) ?? 'direct',
    ssh,
    kubeContext,
    kubeNamespace,
    kubeName: name.join('/'),
    servers: kube === '' ? connect : '',
    title,
    tag: tag ?? '',
    scheme: secrets[0]?.kind === 'sasl' ? 'sasl' : 'digest',
    user: '',
    password: '',
    isKerberos: kerberos !== undefined,
    principal: '',
    keytab: '',
    ticketCache: '',
    servicePrincipal: '',
    ...kerberos,
    trustFoundMembers: options.trustFoundMembers ?? false,
    isTls: tls !== null,
    ca: '',
    own: '',
    serverName: '',
    ...tls,
    proxy,
    proxyPassword: '',
    probe,
    tap,
    backgroundReads: options.backgroundReads ?? true,
    adminPort: String(options.adminPort ?? ''),
    serverLog: serverLog.join('\n'),
    zookeeperAudit: zookeeperAudit.join('\n'),
  };
}

export function bodyOf(fields: ConnectionFields): AddEnsembleBody {
  const { servers, title, tag, scheme, user, password, isTls, ca, own, serverName, proxyPassword } = fields;
  const hasLogin = user !== '' || password !== '';
  return {
    servers: routeOf(fields).kube ?? servers,
    title,
    tag: tag === '' ? null : tag,
    login: hasLogin && scheme === 'digest' ? `${user}:${password}` : null,
    ...(hasLogin && scheme === 'sasl' ? { sasl: { username: user, password } } : {}),
    tls: isTls ? { ca, own, ...filledIn({ serverName }) } : null,
    ...(proxyPassword === '' || fields.route !== 'direct' ? {} : { proxyPassword }),
    options: optionsOf(fields),
  };
}

function optionsOf(fields: ConnectionFields): ConnectionOptions {
  const { probe, tap, adminPort, isKerberos, principal, keytab, ticketCache, servicePrincipal } = fields;
  const serverLog = splitNonEmptyLines(fields.serverLog);
  const zookeeperAudit = splitNonEmptyLines(fields.zookeeperAudit);
  const options: ConnectionOptions = { probe, tap };
  if (!fields.backgroundReads) options.backgroundReads = false;
  if (fields.trustFoundMembers) options.trustFoundMembers = true;
  if (adminPort !== '') options.adminPort = Number(adminPort);
  if (isKerberos) options.kerberos = filledIn({ principal, keytab, ticketCache, servicePrincipal });
  if (serverLog.length > 0) options.serverLog = serverLog;
  if (zookeeperAudit.length > 0) options.zookeeperAudit = zookeeperAudit;
  return { ...options, ...routeOf(fields) };
}

function routeOf({
  route,
  proxy,
  ssh,
  kubeContext,
  kubeNamespace,
  kubeName,
}: ConnectionFields): ConnectionOptions {
  if (route === 'kube') return filledIn({ kube: `${kubeNamespace}/${kubeName}`, kubeContext });
  return route === 'ssh' ? filledIn({ ssh }) : filledIn({ proxy });
}

/** Whether the fields name the servers and the way to them. */
export function isComplete({ route, servers, ssh, kubeNamespace, kubeName }: ConnectionFields): boolean {
  const needed = { direct: [servers], ssh: [ssh, servers], kube: [kubeNamespace, kubeName] };
  return needed[route].every((text) => text.trim() !== '');
}

function filledIn<Texts extends Record<string, string>>(texts: Texts): Partial<Texts> {
  const entries = Object.entries(texts).map(([name, text]) => [name, text.trim()]);
  return Object.fromEntries(entries.filter(([, text]) => text !== ''));
}

function splitNonEmptyLines(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}
