{{- if not .Values.ensembles }}{{ fail "ensembles: list at least one, with name and connect" }}{{ end }}
{{- if not (or .Values.admin.passwordSecret .Values.env) }}
{{- fail "admin.passwordSecret: name a Secret with the key password, or set a login in env" }}
{{- end }}
{{- if and (not .Values.publicUrl) .Values.ingress.enabled (or .Values.trustedProxies .Values.ingress.className .Values.ingress.tlsSecret) }}
{{- fail "publicUrl: an ingress needs the address at which people open the dashboard" }}
{{- end }}
{{- $ensembleKeys := splitList " " "name title tag connect chroot auth kerberos tls proxy watch writes mask maskSecrets backups applications" }}
{{- include "vivarium.warnings" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "vivarium.labels" . }}
spec:
  # Only one process may use the data folder.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: {{ include "vivarium.labels" . }}
  template:
    metadata:
      labels: {{ merge (include "vivarium.labels" . | fromYaml) (.Values.podLabels | default dict) | toJson }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- range $key := list "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" }}
      {{- with get $.Values $key }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      automountServiceAccountToken: false
      # The links of a service named vivarium-server would look like settings.
      enableServiceLinks: false
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      containers:
        - name: vivarium
          image: {{ required "image: name the image that you built" .Values.image | quote }}
          args: [vivarium, serve]
          env:
            - { name: VIVARIUM_SERVER_LISTEN, value: "0.0.0.0:8080" }
            - { name: VIVARIUM_SERVER_METRICS_LISTEN, value: "0.0.0.0:9180" }
            - { name: VIVARIUM_SERVER_DATA_DIR, value: /data/vivarium }
            - name: VIVARIUM_SERVER_PUBLIC_URL
              value: {{ include "vivarium.publicUrl" . | quote }}
            {{- if not (include "vivarium.isForwarded" .) }}
            - name: VIVARIUM_SERVER_TRUSTED_PROXIES
              value: {{ join "," .Values.trustedProxies | required "trustedProxies: list the networks of the ingress controller" | quote }}
            {{- end }}
            {{- if .Values.admin.passwordSecret }}
            - { name: VIVARIUM_ADMIN_USER, value: {{ quote .Values.admin.user }} }
            - { name: VIVARIUM_ADMIN_PASSWORD_FILE, value: /secrets/{{ .Values.admin.passwordSecret }}/password }
            {{- end }}
            {{- range $index, $ensemble := .Values.ensembles }}
            {{- range $key, $_ := $ensemble }}
            {{- if not (has $key $ensembleKeys) }}
            {{- fail (printf "ensembles[%d].%s: there is no such key: there are %s" $index $key (join ", " $ensembleKeys)) }}
            {{- end }}
            {{- end }}
            {{- include "vivarium.variables" (list (printf "VIVARIUM_ENSEMBLES_%d" $index) $ensemble) | trim | nindent 12 }}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: http, containerPort: 8080 }
            - { name: metrics, containerPort: 9180 }
          # /readyz would take the only pod out of service when its volume is full, and hide the page that says so.
          startupProbe:
            httpGet: { port: metrics, path: /healthz }
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: { port: metrics, path: /healthz }
            timeoutSeconds: 10
          livenessProbe:
            httpGet: { port: metrics, path: /healthz }
            timeoutSeconds: 10
            failureThreshold: 6
          resources: {{ toJson .Values.resources }}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          {{- $secrets := append (.Values.secrets | default list) .Values.admin.passwordSecret | compact | uniq }}
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            {{- range $index, $name := $secrets }}
            - { name: secret-{{ $index }}, mountPath: /secrets/{{ $name }}, readOnly: true }
            {{- end }}
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: {{ .Release.Name }} } }
        - { name: tmp, emptyDir: {} }
        {{- range $index, $name := $secrets }}
        - { name: secret-{{ $index }}, secret: { secretName: {{ quote $name }} } }
        {{- end }}
