import { text } from './field-types.ts';
import { proxy } from './proxy.ts';
import { textFlagsOf, withTextFlag } from './text-flags.ts';

/** The options that choose how the servers are reached. Each entry declares a YAML key, its type and its flag. */
export const ROUTE_FIELDS = {
  /** SOCKS5 proxy for all connections to external servers: `socks5://HOST:PORT`. Default: none. */
  proxy: withTextFlag(
    {
      name: 'proxy',
      value: 'socks5://HOST:PORT',
      help: 'connect and resolve names through a SOCKS5 proxy, such as ssh -D; with USER@HOST, set the password in VIVARIUM_PROXY_PASSWORD',
    },
    proxy,
  ),
  /** Jump host to which `ssh` opens a tunnel for all connections: `[USER@]HOST[:PORT]`. */
  ssh: withTextFlag(
    {
      name: 'ssh',
      value: 'USER@HOST',
      help: 'reach the servers through this jump host using your ssh client; accepts a :PORT suffix',
    },
    text('SSH jump host: HOST, USER@HOST or USER@HOST:PORT.'),
  ),
  /** A Service or StatefulSet that `kubectl` reaches, in place of `connect`: `[NAMESPACE/]NAME[:PORT][/CHROOT]`. */
  kube: withTextFlag(
    {
      name: 'kube',
      value: 'NAMESPACE/NAME',
      help: "connect to a Service's or StatefulSet's pods through kubectl instead of --connect; accepts :PORT and /CHROOT suffixes. NAME alone uses the context's namespace",
    },
    text('NAMESPACE/NAME of a Service or StatefulSet to reach through kubectl. Replaces connect.'),
  ),
  /** Default: kubectl's current context at the start. */
  kubeContext: withTextFlag(
    {
      name: 'kube-context',
      value: 'NAME',
      help: 'kubectl context (default: the current context at startup)',
    },
    text('kubectl context. Default: the current context at startup.'),
  ),
};

/** The route options as flags and the connection form give them. */
export type RouteOptions = { readonly [Key in keyof typeof ROUTE_FIELDS]?: string };

export const ROUTE_FLAGS = textFlagsOf(ROUTE_FIELDS);
