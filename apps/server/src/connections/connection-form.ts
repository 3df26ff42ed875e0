import { isDeepStrictEqual } from 'node:util';
import { type Endpoint, formatEndpoint, parseConnectString } from '@vivarium/client';
import { kubeConnectString, proxyAddress, tunnelOf } from '@vivarium/config';
import type { AddEnsembleBody, SecretKind } from '@vivarium/contract';
import { apiError } from '../base/faults.ts';
import { adminPortsOf } from '../source/ensemble/settings/watch-settings.ts';
import { findContext, readKubeConfig } from '../source/tunnels/kube-config.ts';
import { kubeTitle } from '../source/tunnels/kubernetes.ts';
import { FormMistake } from './form-mistake.ts';
import { readPasted } from './pasted-text.ts';
import { type ConnectionSettings, withoutKeys } from './stored-connection.ts';

const TITLE_MAX = 80;

type FormOptions = NonNullable<AddEnsembleBody['options']>;

/** Reads the form, whose fields have priority over the pasted text. @throws BAD_REQUEST if it names no servers */
export async function readForm(form: AddEnsembleBody): Promise<ConnectionSettings> {
  const { servers, title, tag, login, tls, proxyPassword } = form;
  tunnelOf({ ssh: form.options?.ssh }, () => new FormMistake('jumpHost'));
  if (proxyPassword && !form.options?.proxy?.includes('@')) throw new FormMistake('proxyUser');
  const options = await withKubeDefaults({ ...form.options });
  const tunnel = tunnelOf(options);
  const isKube = tunnel?.kind === 'kube';
  const pasted = await readPasted(isKube ? kubeConnectString(tunnel) : servers, tls !== null);
  if (typeof pasted === 'string' || pasted.connect === null) throw apiError('BAD_REQUEST');
  const { connect } = pasted;
  const sasl = form.sasl ?? pasted.sasl;
  return {
    title: title.trim() || defaultTitle({ connect, options }),
    tag,
    connect,
    login: login ?? pasted.digest,
    // A session has one SASL login.
    ...(sasl === null || options.kerberos !== undefined ? {} : { sasl }),
    tls: tls ?? (pasted.isTls ? { ca: '', own: '' } : null),
    ...(proxyPassword === undefined ? {} : { proxyPassword }),
    options,
  };
}

/** A saved connection must not follow kubectl's current context to another cluster or namespace. */
async function withKubeDefaults(options: FormOptions): Promise<FormOptions> {
  const target = tunnelOf(options);
  if (target?.kind !== 'kube') return options;
  if (target.context !== null && target.namespace !== null)
    return { ...options, kubeContext: target.context };
  const at = kubeTitle(target);
  const context = findContext(await readKubeConfig(at), target.context, at);
  const prefix = target.namespace === null ? `${context.namespace}/` : '';
  return { ...options, kubeContext: context.name, kube: `${prefix}${options.kube?.trim()}` };
}

/** Returns the first address with its jump host, or the name in Kubernetes with its context. */
export function defaultTitle({
  connect,
  options = {},
}: Pick<ConnectionSettings, 'connect' | 'options'>): string {
  const tunnel = tunnelOf(options);
  const first = formatEndpoint(parseConnectString(connect).hosts[0] as Endpoint);
  if (tunnel === null) return first;
  const title = tunnel.kind === 'kube' ? kubeTitle(tunnel) : `${first} (${tunnel.destination})`;
  // The contexts of cloud providers are long, and end with the cluster's name.
  return title.length > TITLE_MAX
    ? `${title.slice(0, TITLE_MAX / 2 - 1)}…${title.slice(-TITLE_MAX / 2)}`
    : title;
}

/** Adds the saved secrets that the user keeps, unless the form replaces them or has no use for them. */
export function withSavedSecrets(
  typed: ConnectionSettings,
  saved: ConnectionSettings,
  keep: readonly SecretKind[],
): ConnectionSettings {
  const settings = structuredClone(typed);
  const { kerberos, proxy } = typed.options ?? {};
  if (keep.includes('digest')) settings.login ??= saved.login;
  if (keep.includes('sasl') && saved.sasl && !kerberos) settings.sasl ??= saved.sasl;
  if (keep.includes('certificate') && saved.tls && settings.tls) settings.tls.own ||= saved.tls.own;
  if (keep.includes('proxy') && saved.proxyPassword && proxy) settings.proxyPassword ??= saved.proxyPassword;
  return settings;
}

/**
 * Returns the addresses that would get a saved login for the first time. Behind another proxy, or with other trust in
 * certificates, every server counts as new.
 *
 * @throws ConfigError for an invalid proxy
 */
export function newRecipients(
  typed: ConnectionSettings,
  saved: ConnectionSettings,
  keep: readonly SecretKind[],
): string[] {
  const settings = withSavedSecrets(typed, saved, keep);
  const keepsKerberos = saved.options?.kerberos !== undefined && typed.options?.kerberos !== undefined;
  if (isDeepStrictEqual(settings, typed) && !keepsKerberos) return [];
  const savedAddresses = isDeepStrictEqual(routeOf(saved), routeOf(typed)) ? addressesOf(saved) : [];
  const added = addressesOf(typed).filter((address) => !savedAddresses.includes(address));
  // A backup sends the digest login to the AdminServer.
  const adminPort = adminPortsOf(typed.options?.adminPort)?.zookeeper;
  const isNewPort = adminPort !== undefined && typed.options?.adminPort !== saved.options?.adminPort;
  if (!isNewPort || settings.login === typed.login) return added;
  const { hosts } = parseConnectString(typed.connect);
  return [...new Set([...added, ...hosts.map(({ host }) => formatEndpoint({ host, port: adminPort }))])];
}

/** Whether two settings open the same sessions, so that the change needs no test and works offline. */
export function connectsAlike(one: ConnectionSettings, other: ConnectionSettings): boolean {
  const [first, second] = [one, other].map((each) => {
    const { connect, login, sasl, tls, proxyPassword, options } = each;
    return [connect, routeOf(each), login, sasl, tls?.own, proxyPassword, options?.kerberos];
  });
  return isDeepStrictEqual(first, second);
}

function routeOf({ options, tls }: ConnectionSettings): unknown {
  return [options?.proxy, tunnelOf(options ?? {}), tls && withoutKeys(tls.ca), tls?.serverName];
}

function addressesOf({ connect, options }: ConnectionSettings): string[] {
  const tunnel = tunnelOf(options ?? {});
  if (tunnel?.kind === 'kube') return [kubeTitle(tunnel)];
  const proxies = options?.proxy === undefined ? [] : [proxyAddress(options.proxy)];
  return [...parseConnectString(connect).hosts, ...proxies]
    .map(formatEndpoint)
    .concat(tunnel?.destination ?? []);
}
