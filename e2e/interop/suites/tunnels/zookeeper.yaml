# Apache's ensemble with names and settings like those of Bitnami's chart, and the least rights that reach it.
apiVersion: v1
kind: Service
metadata: { name: zookeeper-headless }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: zookeeper }
  ports: [{ name: follower, port: 2888 }, { name: election, port: 3888 }, { name: client, port: 2181 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zookeeper }
spec:
  serviceName: zookeeper-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: zookeeper } }
  volumeClaimTemplates:
    - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
  template:
    metadata: { labels: { app: zookeeper } }
    spec:
      containers:
        - name: zookeeper
          image: localhost/zookeeper:1
          env: [{ name: MEMBERS, value: "3" }]
          resources: { requests: { cpu: 250m } }
          volumeMounts: [{ name: data, mountPath: /data }]
          readinessProbe:
            exec:
              command: [bash, -c, "test ! -e /tmp/unready && exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && grep Mode <&3"]
            periodSeconds: 2
            timeoutSeconds: 5
          command: [bash, -c]
          args:
            - |
              expr ${HOSTNAME##*-} + 1 >/data/myid
              printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 dataDir=/data clientPort=2181 >/tmp/zoo.cfg
              for id in $(seq $MEMBERS); do echo "server.$id=zookeeper-$((id - 1)).${DOMAIN:-$(hostname -d)}:2888:3888;2181"; done >>/tmp/zoo.cfg
              # The pod's hosts file lacks its short name. Apache's server exits if that does not resolve when it starts.
              for _ in $(seq 150); do getent hosts $HOSTNAME.${DOMAIN:-$(hostname -d)} | grep -qw "$(hostname -i)" && break; sleep 0.2; done
              exec >>/data/$HOSTNAME.log 2>&1
              /zk/start &
              trap 'echo "$(date -u +%FT%T.%3NZ) Peer state changed: stopping"; kill $!; wait' TERM
              wait
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: read }
rules: [{ apiGroups: ["", apps], resources: [pods, services, statefulsets], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: forward }
rules: [{ apiGroups: [""], resources: [pods/portforward], verbs: [create] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: read }
roleRef: { kind: Role, name: read }
subjects: [{ kind: User, name: developer }, { kind: User, name: reader }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: forward }
roleRef: { kind: Role, name: forward }
subjects: [{ kind: User, name: developer }]
