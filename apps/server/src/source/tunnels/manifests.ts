type Labels = Readonly<Record<string, string>>;

interface Metadata {
  readonly name: string;
  readonly labels?: Labels;
  readonly deletionTimestamp?: string;
  readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[];
}

interface PodSpec {
  readonly hostname?: string;
  readonly subdomain?: string;
  readonly containers: readonly {
    readonly image?: string;
    readonly ports?: readonly { readonly name?: string; readonly containerPort: number }[];
  }[];
}

interface ContainerStatus {
  readonly state?: {
    readonly waiting?: { readonly reason?: string };
    readonly terminated?: { readonly reason?: string; readonly exitCode?: number; readonly signal?: number };
  };
}

export interface Pod {
  readonly metadata: Metadata;
  readonly spec: PodSpec;
  readonly status?: {
    readonly phase?: string;
    readonly podIP?: string;
    readonly reason?: string;
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

export interface KubeService {
  readonly metadata: Metadata;
  readonly spec: {
    readonly selector?: Labels;
    readonly clusterIP?: string;
    readonly ports?: readonly {
      readonly name?: string;
      readonly port: number;
      readonly targetPort?: number | string;
    }[];
  };
}

interface Selector {
  readonly matchLabels?: Labels | undefined;
  readonly matchExpressions?: readonly {
    readonly key: string;
    readonly operator: string;
    readonly values?: readonly string[];
  }[];
}

export interface StatefulSet {
  readonly metadata: Metadata;
  readonly spec: {
    readonly replicas?: number;
    readonly ordinals?: { readonly start?: number };
    readonly serviceName?: string;
    readonly selector: Selector;
    readonly template: { readonly metadata?: { readonly labels?: Labels }; readonly spec: PodSpec };
  };
}

/** The usual client ports of Apache's manual, Bitnami, Confluent and ClickHouse Keeper. */
const PORTS = { plain: [2181, 9181], tls: [2281, 3181, 2182, 9281] };
const TLS_NAME = /tls|ssl|secure/;
const OTHER_NAME = /metric|prom|jmx|admin|http|quorum|elect|follow|leader|peer|raft|server/;

/** Returns a selector as the API's `labelSelector` takes it. */
export function selectorText({ matchLabels = {}, matchExpressions = [] }: Selector): string {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === 'Exists') return key;
    return operator === 'DoesNotExist' ? `!${key}` : `${key} ${operator.toLowerCase()} (${values.join()})`;
  });
  return [...Object.entries(matchLabels).map((label) => label.join('=')), ...expressions].join();
}

/** Whether a Service leads to all pods of a StatefulSet. */
export function selects({ spec: { selector = {} } }: KubeService, { spec }: StatefulSet): boolean {
  const labels = Object.entries(selector);
  return labels.length > 0 && labels.every(([key, value]) => spec.template.metadata?.labels?.[key] === value);
}

export function ownerOf({ metadata }: Pod, kind: string): string | undefined {
  return metadata.ownerReferences?.find((owner) => owner.kind === kind)?.name;
}

/** Returns the pods that a StatefulSet should have, whether they exist at this moment or not. */
export function plannedPods({ metadata, spec }: StatefulSet): Pod[] {
  return Array.from({ length: spec.replicas ?? 1 }, (_, index) => ({
    metadata: {
      name: `${metadata.name}-${(spec.ordinals?.start ?? 0) + index}`,
      ownerReferences: [{ kind: 'StatefulSet', name: metadata.name }],
    },
    spec: { containers: spec.template.spec.containers, subdomain: spec.serviceName ?? '' },
  }));
}

/** Returns a pod's phase, or the more specific status that `kubectl get pods` shows. */
export function podStatusOf({ metadata, status }: Pod): string | undefined {
  if (metadata.deletionTimestamp) return 'Terminating';
  const { initContainerStatuses: inits = [], containerStatuses = [], conditions = [] } = status ?? {};
  const isInitialized = conditions.some((each) => each.type === 'Initialized' && each.status === 'True');
  const index = inits.findIndex(({ state }) => state?.terminated?.exitCode !== 0);
  // A sidecar is an init container that keeps running, so a later one that is in trouble is the cause.
  const trouble = inits
    .filter(({ state }) => state?.terminated?.exitCode !== 0)
    .map(stoppedReason)
    .find((reason) => reason !== undefined && reason !== 'PodInitializing');
  const initStatus = trouble === undefined ? undefined : `Init:${trouble}`;
  if (index >= 0 && !isInitialized) return initStatus ?? `Init:${index}/${inits.length}`;
  const reasons = containerStatuses.flatMap((each) => stoppedReason(each) ?? []);
  // A finished helper container says nothing about the pod.
  const stopped = reasons.find((reason) => reason !== 'Completed' || status?.phase === 'Succeeded');
  return stopped ?? initStatus ?? status?.reason ?? status?.phase;
}

function stoppedReason({ state: { waiting, terminated } = {} }: ContainerStatus): string | undefined {
  if (terminated === undefined) return waiting?.reason || undefined;
  const { reason, signal, exitCode } = terminated;
  return reason || (signal ? `Signal:${signal}` : `ExitCode:${exitCode}`);
}

/** Returns the ports of a Service and then those of its pod, each with the pod's port to which it leads. */
function portsOf(service: KubeService | null, { containers }: PodSpec) {
  const ofPod = containers.flatMap(({ ports = [] }) => ports);
  return [
    ...(service?.spec.ports ?? []).flatMap(({ name = '', port, targetPort = port }) => {
      // Clients of a headless Service connect to the pods themselves, so nothing translates the port.
      if (service?.spec.clusterIP === 'None') return [{ name, port, target: port }];
      const target =
        typeof targetPort === 'number'
          ? targetPort
          : ofPod.find((each) => each.name === targetPort)?.containerPort;
      return target === undefined ? [] : [{ name, port, target }];
    }),
    ...ofPod.map(({ name = '', containerPort: port }) => ({ name, port, target: port })),
  ];
}

/** Translates a Service's port as `kubectl port-forward service/NAME` does. A port that the pod is known to have stays. */
export function podPort(service: KubeService | null, pod: PodSpec, given: number): number {
  const ports = portsOf(service, pod);
  if (ports.some(({ target }) => target === given)) return given;
  return ports.find(({ port }) => port === given)?.target ?? given;
}

/** Returns the port of the pod that clients use, judged by the names and numbers in the manifests. */
export function clientPort(service: KubeService | null, pod: PodSpec, isTls: boolean): number {
  const ports = portsOf(service, pod);
  const possible = ports.filter(({ name, port }) => !OTHER_NAME.test(name) && port !== 2888 && port !== 3888);
  const secure = possible.filter(({ name, port }) => TLS_NAME.test(name) || PORTS.tls.includes(port));
  const plain = [
    ...possible.filter(({ name }) => name.includes('client') && !TLS_NAME.test(name)),
    ...ports.filter(({ port }) => PORTS.plain.includes(port)),
  ];
  return [...(isTls ? secure : []), ...plain, ...possible][0]?.target ?? 2181;
}

/** Returns the names of the ZooKeepers in a namespace. A StatefulSet stands for the Services that lead to it. */
export function zooKeepersAmong(services: readonly KubeService[], sets: readonly StatefulSet[]): string[] {
  const isClientPort = (port: number): boolean => [...PORTS.plain, ...PORTS.tls].includes(port);
  const likely = services.filter(
    ({ spec }) => spec.selector && spec.ports?.some(({ port }) => isClientPort(port)),
  );
  const ensembles = sets.filter(
    (set) =>
      likely.some((service) => selects(service, set)) ||
      set.spec.template.spec.containers.some(
        ({ image = '', ports = [] }) =>
          /zookeeper|clickhouse-keeper/.test(image) ||
          ports.some(({ containerPort }) => isClientPort(containerPort)),
      ),
  );
  const others = likely.filter((service) => ensembles.filter((set) => selects(service, set)).length !== 1);
  // A name alone means the Service, which may lead to other pods.
  const nameOf = (set: StatefulSet): string => {
    const { name } = set.metadata;
    const namesake = services.find(({ metadata }) => metadata.name === name);
    return namesake === undefined || (selects(namesake, set) && !others.includes(namesake))
      ? name
      : `sts/${name}`;
  };
  return [...ensembles.map(nameOf), ...others.map(({ metadata }) => metadata.name)].sort();
}
