import { isKubeName } from '@vivarium/config';
import type { KubeChoices, KubeChoicesBody } from '@vivarium/contract';
import { isTunnelFailure, tunnelFailure } from './faults.ts';
import { findZooKeepers, listIfAllowed } from './find-zookeepers.ts';
import { findContext, type KubeContext, readKubeConfig } from './kube-config.ts';
import { kubeLogins } from './kube-logins.ts';
import { Kubectl } from './kubectl.ts';
import type { KubeService } from './manifests.ts';
import { resetKubeTunnels } from './tunnels.ts';

const ALL_MS = 45_000;

/** Lists what the form offers: the user's contexts, the namespaces of one, and the ZooKeepers of a namespace. */
export async function kubeChoices({
  retryLogin = true,
  ...requested
}: KubeChoicesBody): Promise<KubeChoices> {
  const choices: KubeChoices = { contexts: [], namespaces: [], names: [], failure: null, ...requested };
  try {
    const config = await readKubeConfig('Kubernetes');
    choices.contexts = config.contexts?.map(({ name }) => name) ?? [];
    choices.context ||= config['current-context'] || (choices.contexts[0] ?? '');
    const context = findContext(config, choices.context, choices.context || 'Kubernetes');
    choices.namespace ||= context.namespace;
    if (requested.context === '' || !isKubeName(choices.namespace)) return choices;
    if (retryLogin) {
      kubeLogins.allowRetry(context);
      resetKubeTunnels(context.name);
    }
    return { ...choices, ...(await askCluster(context, choices.namespace)) };
  } catch (error) {
    if (!isTunnelFailure(error)) throw error;
    return { ...choices, failure: error.reason };
  }
}

/** Does not wait for a person. The login goes on, and the form asks again when it has ended. @throws TunnelError */
async function askCluster(context: KubeContext, namespace: string): Promise<Partial<KubeChoices>> {
  const at = `${namespace} (${context.name})`;
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(tunnelFailure('kubeWaiting', at)), ALL_MS);
  const onLoginWait = (isWaiting: boolean): void => {
    if (isWaiting) abort.abort(tunnelFailure('kubeLoginWaiting', at));
  };
  const kubectl = new Kubectl({ context, at, signal: abort.signal, onLoginWait });
  try {
    const { items, denial } = await findZooKeepers(kubectl, namespace);
    const namespaces = await listIfAllowed<Pick<KubeService, 'metadata'>>(kubectl, '/api/v1/namespaces');
    return {
      names: [...items],
      namespaces: namespaces.items.map(({ metadata }) => metadata.name),
      failure: denial?.reason ?? null,
    };
  } finally {
    clearTimeout(timer);
  }
}
