# One server with TLS at an unusual port. As a Deployment's pod, it gets a new name whenever it is replaced.
apiVersion: v1
kind: Service
metadata: { name: secured }
spec: { selector: { app: secured }, ports: [{ name: metrics, port: 7000 }, { name: client-tls, port: 2281, targetPort: main }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: secured }
spec:
  selector: { matchLabels: { app: secured } }
  template:
    metadata: { labels: { app: secured } }
    spec:
      volumes: [{ name: tls, secret: { secretName: tls } }]
      containers:
        - name: zookeeper
          image: localhost/zookeeper:1
          ports: [{ name: main, containerPort: 12281 }]
          volumeMounts: [{ name: tls, mountPath: /tls }]
          resources: { requests: { cpu: 250m } }
          startupProbe: { tcpSocket: { port: main }, periodSeconds: 2, failureThreshold: 100 }
          command: [bash, -c]
          args:
            - |
              printf '%s\n' dataDir=/tmp/data secureClientPort=12281 ssl.clientAuth=none \
                serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory ssl.keyStore.location=/tls/server.pem >/tmp/zoo.cfg
              exec /zk/start
