import { tunnelFailure } from './faults.ts';
import { parseOutput, runKubectl } from './run-kubectl.ts';

interface KubeConfig {
  readonly 'current-context'?: string;
  readonly contexts?:
    | readonly {
        readonly name: string;
        readonly context: { readonly namespace?: string; readonly user?: string };
      }[]
    | null;
  readonly users?: readonly { readonly name: string; readonly user?: { readonly exec?: object } }[] | null;
}

export interface KubeContext {
  readonly name: string;
  readonly namespace: string;
  /** The kubeconfig's user if a plugin logs it in, and otherwise null. */
  readonly pluginUser: string | null;
}

/** Reads the user's contexts without contacting a cluster. @throws TunnelError */
export async function readKubeConfig(
  at: string,
  signal: AbortSignal = new AbortController().signal,
): Promise<KubeConfig> {
  return parseOutput<KubeConfig>(await runKubectl(['config', 'view', '--output=json'], { signal }), at) ?? {};
}

/**
 * Returns the named context, or else the current one. Without a context, kubectl would try localhost:8080, which is
 * often Vivarium itself.
 * @throws TunnelError
 */
export function findContext(config: KubeConfig, name: string | null, at: string): KubeContext {
  const entry = config.contexts?.find((each) => each.name === (name ?? config['current-context']));
  if (entry === undefined) throw tunnelFailure('kubeContext', at);
  const user = config.users?.find((each) => each.name === entry.context.user);
  return {
    name: entry.name,
    namespace: entry.context.namespace || 'default',
    pluginUser: user?.user?.exec ? user.name : null,
  };
}
