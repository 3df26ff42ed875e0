{{- define "vivarium.labels" -}}
{ app.kubernetes.io/name: vivarium, app.kubernetes.io/instance: {{ quote .Release.Name }} }
{{- end }}
