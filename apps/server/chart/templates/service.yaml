{{- /* `helm upgrade --reuse-values` has no defaults for values that the installed chart lacked. */}}
{{- $service := .Values.service | default dict }}
{{- $type := $service.type | default "ClusterIP" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "vivarium.labels" . }}
  {{- with $service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ $type }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {{ include "vivarium.labels" . }}
  ports:
    - name: http
      port: {{ $service.port | default 8080 }}
      targetPort: http
      {{- with $service.appProtocol }}
      appProtocol: {{ quote . }}
      {{- end }}
      {{- with $service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- if ne $type "ClusterIP" }}
---
# The metrics need no login, so they stay inside the cluster.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-metrics
  labels: {{ include "vivarium.labels" . }}
spec:
  selector: {{ include "vivarium.labels" . }}
  ports:
{{- end }}
    - { name: metrics, port: 9180, targetPort: metrics }
