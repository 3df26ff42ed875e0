{{- define "vivarium.publicUrl" -}}
{{ .Values.publicUrl | default "http://localhost:8080" }}
{{- end }}

{{/* Not empty if people reach the dashboard through a forwarded port, without a proxy. */}}
{{- define "vivarium.isForwarded" -}}
{{- $host := (urlParse (include "vivarium.publicUrl" .)).hostname | lower }}
{{- if and (has $host (list "localhost" "127.0.0.1" "::1")) (not (and .Values.publicUrl .Values.trustedProxies)) }}true{{ end }}
{{- end }}

{{/* Takes a variable's name and a part of vivarium.yaml, and prints an entry of `env` for each value in that part. */}}
{{- define "vivarium.variables" }}
{{- $name := first . }}
{{- $value := last . }}
{{- if kindIs "map" $value }}
{{- range $key, $inner := $value }}
{{- include "vivarium.variables" (list (printf "%s_%s" $name (regexReplaceAll "([A-Z])" $key "_${1}" | upper)) $inner) }}
{{- else }}
{{- if regexMatch "_(TLS|KERBEROS)$" $name }}{{ include "vivarium.variables" (list $name true) }}{{ end }}
{{- end }}
{{- else if kindIs "slice" $value }}
{{- range $index, $inner := $value }}
{{- include "vivarium.variables" (list (printf "%s_%d" $name $index) $inner) }}
{{- end }}
{{- else if kindIs "invalid" $value }}
- { name: {{ quote $name }}, value: "" }
{{- else }}
- { name: {{ quote $name }}, value: {{ ternary $value (toJson $value) (kindIs "string" $value) | quote }} }
{{- end }}
{{- end }}

{{/* Prints a comment for each value that probably does not do what was meant. */}}
{{- define "vivarium.warnings" }}
{{- $sections := dict
  "admin" (list "user" "passwordSecret")
  "service" (list "type" "port" "nodePort" "appProtocol" "loadBalancerSourceRanges" "annotations")
  "ingress" (list "enabled" "className" "tlsSecret" "annotations")
  "httpRoute" (list "parentRefs" "timeout" "annotations")
  "storage" (list "size" "className") }}
{{- $others := list
  "global" "enabled" "image" "imagePullSecrets" "publicUrl" "trustedProxies" "ensembles" "env" "secrets"
  "podSecurityContext" "resources" "podAnnotations" "podLabels"
  "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" }}
{{- range $key, $value := .Values }}
{{- if hasKey $sections $key }}
{{- range $inner, $_ := $value }}
{{- if not (has $inner (get $sections $key)) }}
# Warning: this chart ignores the value {{ printf "%s.%s" $key $inner | quote }}. It knows {{ get $sections $key | join ", " }}.
{{- end }}
{{- end }}
{{- else if not (has $key $others) }}
# Warning: this chart ignores the value {{ quote $key }}. "helm show values" lists those that it knows.
{{- end }}
{{- end }}
{{- if and (include "vivarium.isForwarded" .) (has (.Values.service | default dict).type (list "NodePort" "LoadBalancer")) }}
# Warning: service.type opens the sign-in outside the cluster, without TLS, and browsers are refused unless they use localhost. Set publicUrl and trustedProxies for an ingress.
{{- end }}
{{- range .Values.ensembles }}
{{- if and (kindIs "map" .backups) (contains "\"encryptTo\":[]" (toJson .backups)) }}
# Warning: backups.encryptTo of {{ quote .name }} lists no key, so its backups are not encrypted.
{{- end }}
{{- end }}
{{- range .Values.env }}
{{- if hasPrefix "VIVARIUM_ENSEMBLES_" .name }}
# Warning: {{ .name }} applies to another ensemble if their order changes. Write its key in "ensembles".
{{- end }}
{{- end }}
{{- end }}
