apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "vivarium.labels" . }}
spec:
  selector: {{ include "vivarium.labels" . }}
  ports:
    - { name: http, port: 8080, targetPort: http }
    - { name: metrics, port: 9180, targetPort: metrics }
