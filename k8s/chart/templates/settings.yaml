{{- if not .Values.existingSettings }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "raft-config.metadata" (list . "" "") | nindent 2 }}
data:
  application.properties: |
    {{- include "raft-config.settings" . | nindent 4 }}
{{- else if or .Values.settings .Values.settingsFile .Values.oidc.enabled }}
{{- fail "With existingSettings, the values settings, settingsFile and oidc would have no effect. Move them into your ConfigMap." }}
{{- end }}
