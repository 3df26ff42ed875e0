{{- $route := .Values.httpRoute | default dict }}
{{- if $route.parentRefs }}
{{- if include "vivarium.isForwarded" . }}
{{- fail "publicUrl: an HTTPRoute needs the address at which people open the dashboard" }}
{{- end }}
{{- $url := urlParse .Values.publicUrl }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "vivarium.labels" . }}
  annotations: {{ toJson ($route.annotations | default dict) }}
spec:
  parentRefs: {{ toJson $route.parentRefs }}
  hostnames: [{{ lower $url.hostname | quote }}]
  rules:
    - matches:
        - path: { type: PathPrefix, value: {{ trimSuffix "/" $url.path | default "/" | quote }} }
      {{- /* After `helm upgrade --reuse-values` the key can be missing, so only an empty text removes the field. */}}
      {{- with ternary $route.timeout "0s" (hasKey $route "timeout") }}
      timeouts: { request: {{ quote . }} }
      {{- end }}
      backendRefs:
        - { name: {{ .Release.Name }}, port: {{ (.Values.service | default dict).port | default 8080 }} }
{{- end }}
