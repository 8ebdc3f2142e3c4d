{{- $name := include "raft-config.storeName" . -}}
{{- with .Values.networkPolicy }}
{{- if .enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "raft-config.metadata" (list $ "" "") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}
      ports:
        - protocol: TCP
          port: 7420
    - ports:
        - protocol: TCP
          port: 8080
      {{- with .httpFrom }}
      from:
        {{- if $.Values.backup.insecure }}
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}-backup
        {{- end }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if .istioAmbient }}
    - ports:
        - protocol: TCP
          port: 15008
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "raft-config.metadata" (list $ "-followers" "") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        {{- toYaml .followersFrom | nindent 8 }}
      ports:
        - protocol: TCP
          port: 7431
{{- end }}
{{- end }}
