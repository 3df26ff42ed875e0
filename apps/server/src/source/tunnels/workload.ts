import type { Endpoint } from '@vivarium/client';
import { isKubeName, type KubeTarget } from '@vivarium/config';
import { isTunnelFailure, type TunnelFailure, tunnelFailure, withCandidates } from './faults.ts';
import { findZooKeepers } from './find-zookeepers.ts';
import type { Kubectl } from './kubectl.ts';
import {
  clientPort,
  type KubeService,
  ownerOf,
  type Pod,
  plannedPods,
  podPort,
  podStatusOf,
  type StatefulSet,
  selectorText,
  selects,
} from './manifests.ts';

const DOMAIN = 'svc.cluster.local';
/** Kubernetes keeps these pods out of a Service. */
const ENDED_PHASES = ['Failed', 'Succeeded'];

/** The pods of a Service or a StatefulSet, and the host names by which Vivarium dials them. */
export class Workload {
  readonly #kubectl: Kubectl;
  readonly #target: KubeTarget & { readonly namespace: string };
  /** A second namespace to search: a lone word may be a namespace, and `svc/NAME` is kubectl's syntax. */
  readonly #otherNamespace: string;
  #selector = '';
  #pods: readonly Pod[] = [];
  #planned: readonly Pod[] = [];
  #setName: string | null = null;
  #listing: Promise<void> | null = null;
  /** All pods of the last listing, and when it was requested. Null after a failed listing. */
  #listed: { readonly pods: readonly Pod[]; readonly atMs: number } | null = null;
  #port = 0;
  #denial: TunnelFailure | null = null;

  constructor(kubectl: Kubectl, target: KubeTarget) {
    this.#kubectl = kubectl;
    const { namespace } = kubectl.context;
    this.#target = { ...target, namespace: target.namespace ?? namespace };
    this.#otherNamespace = target.namespace === null ? target.name : namespace;
  }

  /** Reads the manifests, and returns the client address of each pod, ready or not. @throws TunnelError */
  async load(isTls: boolean): Promise<Endpoint[]> {
    const { name, namespace, port } = this.#target;
    const { at } = this.#kubectl;
    const service = this.#target.isStatefulSet
      ? null
      : await this.#readIfAllowed<KubeService>(`/api/v1/namespaces/${namespace}/services/${name}`);
    let set = service?.spec.selector === undefined ? await this.#readSet(name) : null;
    if (service === null && set === null) throw await this.#notFound();
    this.#selector = selectorText(set?.spec.selector ?? { matchLabels: service?.spec.selector });
    // An empty selector would list every pod of the namespace.
    if (this.#selector !== '') await this.refresh();
    if (set === null && service !== null) {
      const owner = await this.#readSet(
        this.#pods.flatMap((pod) => ownerOf(pod, 'StatefulSet') ?? [])[0] ?? name,
      );
      if (owner !== null && selects(service, owner)) set = owner;
    }
    this.#setName = set?.metadata.name ?? null;
    this.#planned = set === null ? [] : plannedPods(set);
    const pods = [...this.#planned, ...this.#pods];
    if (pods[0] === undefined) throw tunnelFailure('kubeNoPods', at);
    this.#port =
      port === null ? clientPort(service, pods[0].spec, isTls) : podPort(service, pods[0].spec, port);
    return this.servers;
  }

  /** The client addresses by the last listing. */
  get servers(): Endpoint[] {
    const pods = [...this.#planned, ...this.#pods];
    return [...new Set(pods.map((pod) => this.#hostOf(pod)))].map((host) => ({ host, port: this.#port }));
  }

  /** Lists the pods again. Calls at the same time share one request. @throws TunnelError */
  refresh(): Promise<void> {
    const query = new URLSearchParams({ labelSelector: this.#selector });
    const atMs = performance.now();
    this.#listing ??= this.#kubectl
      .list<Pod>(`/api/v1/namespaces/${this.#target.namespace}/pods?${query}`)
      .then((pods) => {
        this.#listed = { pods, atMs };
        this.#pods = pods.filter(
          (pod) => ownerOf(pod, 'Job') === undefined && !ENDED_PHASES.includes(pod.status?.phase ?? ''),
        );
      })
      .catch((error: unknown) => {
        this.#listed = null;
        throw error;
      })
      .finally(() => {
        this.#listing = null;
      });
    return this.#listing;
  }

  /** Lists the pods again, together with those that the StatefulSet should have. @throws TunnelError */
  async relist(): Promise<void> {
    const [set] = await Promise.all([
      this.#setName === null ? null : this.#readSet(this.#setName),
      this.refresh(),
    ]);
    if (set !== null) this.#planned = plannedPods(set);
  }

  /** Returns the status of the pod at an address; undefined unless the pods were listed after `sinceMs`. */
  podStatusAt({ host }: Endpoint, sinceMs: number): string | undefined {
    if (this.#listed === null || this.#listed.atMs < sinceMs) return undefined;
    const stable = this.#stablePod(host);
    const pods = this.#listed.pods.filter((pod) => pod.metadata.name === stable || this.#isAt(pod, host));
    const pod = pods.find((each) => this.#pods.includes(each)) ?? pods[0];
    if (pod !== undefined) return podStatusOf(pod);
    return stable === null ? undefined : 'NotFound';
  }

  /**
   * Returns the pod and port behind an address; null if there is none. It never leads outside the workload, whatever
   * host a server line names.
   * @throws TunnelError
   */
  async locate({ host, port }: Endpoint): Promise<{ readonly pod: string; readonly port: number } | null> {
    const stable = this.#stablePod(host);
    if (stable !== null) return { pod: stable, port };
    await this.refresh();
    const { name, namespace, port: given } = this.#target;
    const isService = host === name || host === `${name}.${namespace}.${DOMAIN}`;
    const fitting = this.#pods.filter((pod) => isService || this.#isAt(pod, host));
    const pod = fitting.find(isReady) ?? fitting[0];
    if (pod === undefined) return null;
    return { pod: pod.metadata.name, port: isService && port === (given ?? 2181) ? this.#port : port };
  }

  /** Whether an address is the client port of a pod that was ready at the last listing. */
  isReadyAt({ host, port }: Endpoint): boolean {
    return port === this.#port && this.#pods.some((pod) => isReady(pod) && isNameOf(host, this.#hostOf(pod)));
  }

  /** Lists what the user may have meant. Even a single candidate is not used, because it may be another ensemble. */
  async #notFound(): Promise<TunnelFailure> {
    const failure = this.#denial ?? tunnelFailure('kubeNotFound', this.#kubectl.at);
    const candidates: string[] = [];
    let isComplete = false;
    for (const namespace of new Set([this.#target.namespace, this.#otherNamespace])) {
      const { items, denial } = await findZooKeepers(this.#kubectl, namespace);
      candidates.push(...items.map((name) => `${namespace}/${name}`));
      if (namespace === this.#target.namespace) isComplete = denial === null;
    }
    return isComplete || candidates.length > 0 ? withCandidates(failure, candidates) : failure;
  }

  /** The name of a StatefulSet's pod follows from its host, also if the pod was replaced or added since the listing. */
  #stablePod(host: string): string | null {
    const [, name = '', set] = /^(([^.]+)-\d+)(?:\.|$)/.exec(host) ?? [];
    if (!isKubeName(name)) return null;
    const sibling = [...this.#planned, ...this.#pods].find((pod) => ownerOf(pod, 'StatefulSet') === set);
    return sibling !== undefined && isNameOf(host, this.#hostOf(sibling).replace(/^[^.]+/, name))
      ? name
      : null;
  }

  #isAt(pod: Pod, host: string): boolean {
    return pod.status?.podIP === host || isNameOf(host, this.#hostOf(pod));
  }

  #readSet(name: string): Promise<StatefulSet | null> {
    return this.#readIfAllowed(`/apis/apps/v1/namespaces/${this.#target.namespace}/statefulsets/${name}`);
  }

  /** Uses the name in the cluster's DNS, which server lines and certificates have too. */
  #hostOf(pod: Pod): string {
    const { hostname = this.#lastingName(pod), subdomain } = pod.spec;
    return [hostname, subdomain, this.#target.namespace, DOMAIN].filter(Boolean).join('.');
  }

  /** The successor of a Deployment's pod has another name, so its only pod is called after the Deployment. */
  #lastingName(pod: Pod): string {
    const owner = ownerOf(pod, 'ReplicaSet');
    const replicas = this.#pods.filter(
      (each) => ownerOf(each, 'ReplicaSet') === owner && !each.metadata.deletionTimestamp,
    );
    return owner === undefined || replicas.length > 1 ? pod.metadata.name : owner.replace(/-[^-]+$/, '');
  }

  /** The right to read either the Service or the StatefulSet is enough. */
  async #readIfAllowed<T>(path: string): Promise<T | null> {
    try {
      return await this.#kubectl.get<T>(path);
    } catch (error) {
      if (!isTunnelFailure(error) || error.reason.tunnel !== 'kubeForbidden') throw error;
      this.#denial ??= error;
      return null;
    }
  }
}

/** Whether `host` is a full name, a short form of it, or the same in a cluster with another domain. */
function isNameOf(host: string, full: string): boolean {
  return full.startsWith(`${host.replace(/\.svc\..*$/, '.svc')}.`);
}

function isReady({ metadata, status }: Pod): boolean {
  const conditions = status?.conditions ?? [];
  return (
    !metadata.deletionTimestamp && conditions.some((each) => each.type === 'Ready' && each.status === 'True')
  );
}
