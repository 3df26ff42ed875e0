# A pod as people write it for the official image. The `containers` suite runs its command and its probes.
apiVersion: v1
kind: Pod
metadata: { name: zk-1 }
spec:
  containers:
    - name: zookeeper
      image: vivarium
      command:
        - sh
        - -c
        - export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) && exec /docker-entrypoint.sh zkServer.sh start-foreground
      startupProbe:
        exec: { command: [sh, -c, nc -z localhost 2181] }
      livenessProbe:
        exec: { command: [sh, -c, 'test "$(echo ruok | nc -w 2 localhost 2181)" = imok'] }
      readinessProbe:
        exec: { command: [bin/zkServer.sh, status] }
