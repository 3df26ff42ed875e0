import { text } from './field-types.ts';
import { proxy } from './proxy.ts';
import { flagNamesOf, withTextFlag } from './text-flags.ts';

/** The options that choose how the servers are reached. Each entry declares a YAML key, its type and its flag. */
export const ROUTE_FIELDS = {
  /** SOCKS5 proxy for all connections to external servers: `socks5://HOST:PORT`. Default: none. */
  proxy: withTextFlag('proxy', proxy),
  /** Jump host to which `ssh` opens a tunnel for all connections: `[USER@]HOST[:PORT]`. */
  ssh: withTextFlag('ssh', text('SSH jump host: HOST, USER@HOST or USER@HOST:PORT.')),
  /** A Service or StatefulSet that `kubectl` reaches, in place of `connect`: `[NAMESPACE/]NAME[:PORT][/CHROOT]`. */
  kube: withTextFlag(
    'kube',
    text('NAMESPACE/NAME of a Service or StatefulSet to reach through kubectl. Replaces connect.'),
  ),
  /** Default: kubectl's current context at the start. */
  kubeContext: withTextFlag(
    'kube-context',
    text('kubectl context. Default: the current context at startup.'),
  ),
};

/** The route options as flags and the connection form give them. */
export type RouteOptions = { readonly [Key in keyof typeof ROUTE_FIELDS]?: string };

export const ROUTE_FLAGS = flagNamesOf(ROUTE_FIELDS);
