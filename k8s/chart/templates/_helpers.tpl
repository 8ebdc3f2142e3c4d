{{/* The name of a CronJob has at most 52 characters, and the name of a Service must begin with a letter. */}}
{{- define "raft-config.name" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" .Release.Name) -}}
{{- fail "The name of the release must begin with a letter, and have at most 40 letters, digits and hyphens." -}}
{{- end -}}
{{- .Release.Name -}}
{{- end -}}

{{/* The metadata of a resource: (list $ SUFFIX-OF-NAME SUFFIX-OF-LABEL). More labels may follow it. */}}
{{- define "raft-config.metadata" -}}
{{- $root := index . 0 -}}
name: {{ include "raft-config.name" $root }}{{ index . 1 }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  app.kubernetes.io/name: {{ include "raft-config.name" $root }}{{ index . 2 }}
{{- end -}}

{{/* Where the pods of the members and of the Jobs may run, and how they get their images. */}}
{{- define "raft-config.placement" -}}
{{- $set := dict -}}
{{- range $name := list "imagePullSecrets" "nodeSelector" "tolerations" -}}
{{- with get $.Values $name }}{{ $_ := set $set $name . }}{{ end -}}
{{- end -}}
{{- with $set }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{- define "raft-config.podSecurity" -}}
runAsNonRoot: true
{{- if not .Values.openShift }}
runAsUser: 1001
runAsGroup: 0
fsGroup: 1001
{{- end }}
seccompProfile:
  type: RuntimeDefault
{{- end -}}

{{- define "raft-config.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: ["ALL"]
{{- end -}}

{{/* What the pods of all Jobs have in common. */}}
{{- define "raft-config.jobPod" -}}
restartPolicy: Never
enableServiceLinks: false
securityContext:
  {{- include "raft-config.podSecurity" . | nindent 2 }}
{{- with include "raft-config.placement" . }}
{{ . }}
{{- end }}
{{- end -}}

{{/* What the containers of all Jobs have in common. */}}
{{- define "raft-config.jobContainer" -}}
image: {{ .Values.jobImage }}
resources:
  requests:
    cpu: 10m
    memory: 32Mi
  limits:
    memory: 64Mi
securityContext:
  {{- include "raft-config.containerSecurity" . | nindent 2 }}
{{- end -}}

{{/* A value of "settings" as a properties file has it. Helm reads every number as a float, and would print 2e+07. */}}
{{- define "raft-config.settingValue" -}}
{{- if kindIs "slice" . -}}
{{- range $i, $element := . }}{{ if $i }},{{ end }}{{ include "raft-config.settingValue" $element | replace "," "\\\\," }}{{ end -}}
{{- else if kindIs "string" . -}}
{{- . | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" -}}
{{- else -}}
{{- toJson . -}}
{{- end -}}
{{- end -}}

{{/* The application.properties of the members. A later line wins. */}}
{{- define "raft-config.settings" -}}
quarkus.security.users.embedded.users.admin=${ADMIN_PASSWORD}
quarkus.raft-config.limits.application-size=${APPLICATION_SIZE:}
{{- if .Values.backup.enabled }}
quarkus.security.users.embedded.users.backup=${BACKUP_PASSWORD}
quarkus.security.users.embedded.roles.backup=raft-config-admin
{{- end }}
{{- if .Values.ingress.enabled }}
quarkus.raft-config.webhooks.console-url=https://{{ .Values.ingress.host }}/raft-config/
{{- end }}
{{- with .Values.oidc }}
{{- if .enabled }}
quarkus.oidc.tenant-enabled=true
quarkus.oidc.auth-server-url={{ .serverUrl }}
quarkus.oidc.client-id={{ .clientId }}
quarkus.oidc.credentials.secret=${OIDC_CLIENT_SECRET}
{{- with .commandClientId }}
quarkus.raft-config.login.client-id={{ . }}
{{- end }}
{{- if $.Values.ingress.enabled }}
# TLS ends at the ingress, so the store does not see it.
quarkus.oidc.authentication.force-redirect-https-scheme=true
quarkus.oidc.authentication.cookie-force-secure=true
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.settingsFile }}
{{ . | replace "\r\n" "\n" | replace "\r" "\n" | trimPrefix "\ufeff" }}
{{ end }}
{{- range $name, $value := .Values.settings }}
{{ $name }}={{ regexReplaceAll "^\\s" (include "raft-config.settingValue" $value) "\\$0" }}
{{- end }}
{{- end -}}
