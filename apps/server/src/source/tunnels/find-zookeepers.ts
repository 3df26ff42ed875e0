import { isTunnelFailure, type TunnelFailure } from './faults.ts';
import type { Kubectl } from './kubectl.ts';
import { type KubeService, type StatefulSet, zooKeepersAmong } from './manifests.ts';

interface Listing<T> {
  readonly items: readonly T[];
  /** Set if the user may not list everything. */
  readonly denial: TunnelFailure | null;
}

/** Lists the names of the Services and StatefulSets in a namespace that look like ZooKeeper. @throws TunnelError */
export async function findZooKeepers(kubectl: Kubectl, namespace: string): Promise<Listing<string>> {
  // One request at a time, because a kubectl wrapper may have a login of its own.
  const services = await listIfAllowed<KubeService>(kubectl, `/api/v1/namespaces/${namespace}/services`);
  const sets = await listIfAllowed<StatefulSet>(
    kubectl,
    `/apis/apps/v1/namespaces/${namespace}/statefulsets`,
  );
  return { items: zooKeepersAmong(services.items, sets.items), denial: sets.denial ?? services.denial };
}

/** @throws TunnelError */
export async function listIfAllowed<T>(kubectl: Kubectl, path: string): Promise<Listing<T>> {
  try {
    return { items: await kubectl.list<T>(path), denial: null };
  } catch (error) {
    if (!isTunnelFailure(error) || error.reason.tunnel !== 'kubeForbidden') throw error;
    return { items: [], denial: error };
  }
}
