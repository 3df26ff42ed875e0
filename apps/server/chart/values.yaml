# Required: the image that you built from apps/server/Dockerfile, such as registry.example.com/vivarium:1.
image: ""
imagePullSecrets: []

# The address at which people open the dashboard, such as https://zk.example.com. Other hosts are refused.
# Without it, the dashboard is at localhost, behind `kubectl port-forward`, and has no ingress.
publicUrl: ""
# The networks of the ingress controller or gateway, such as 10.244.0.0/16. Only they may name a visitor's address.
# Required unless `publicUrl` is empty or a loopback address.
trustedProxies: []

# Required: each ensemble has `name` and `connect`. A headless name finds all members. It can also have every other key
# of an ensemble in vivarium.yaml, such as `tag`, `mask`, `writes`, `auth` and `backups`.
#   - { name: orders, connect: orders-zookeeper-headless, tag: PROD, mask: [/orders/keys] }
ensembles: []

admin:
  user: admin
  # The name of an existing Secret whose key `password` has at least 10 characters. Required unless `env` sets a login.
  passwordSecret: ""

# Further variables, as in a container's `env`. Every key of vivarium.yaml has one: docs/reference/team-reference.md.
env: []
# Names of existing Secrets with logins or certificates. Each is mounted as /secrets/NAME.
secrets: []

service:
  # With another type, the port for metrics, which needs no login, moves to the internal service NAME-metrics.
  type: ClusterIP
  port: 8080
  nodePort: null
  # kubernetes.io/ws declares the page's WebSocket to a gateway that passes none by default.
  appProtocol: ""
  loadBalancerSourceRanges: []
  annotations: {}

ingress:
  enabled: true
  className: ""
  # The name of an existing Secret with the certificate for `publicUrl`.
  tlsSecret: ""
  # These lift the body limit and the timeout of ingress-nginx, which imports and exports exceed. Others ignore them.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"

# With a gateway in `parentRefs`, the chart creates an HTTPRoute of the Gateway API instead of the ingress.
#   - { name: public, namespace: gateways, sectionName: https }
httpRoute:
  parentRefs: []
  # 0s turns off the gateway's timeout for requests, which exports exceed.
  # "" leaves the field out, as GKE requires; null does not.
  timeout: 0s
  annotations: {}

# The volume for accounts, the audit log, undo records and history. `helm uninstall` keeps it.
storage:
  size: 5Gi
  className: ""

# If the platform assigns the ids, as OpenShift does, set `runAsUser` and `fsGroup` to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }

# Enough for 25 small ensembles; see "Size the server" in the team guide.
resources:
  requests: { cpu: 175m, memory: 512Mi }

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
