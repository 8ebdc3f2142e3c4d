{{/*
The name of the store. Unlike in other charts, it is by default that of the release alone (docs/design/packaging.md). The name of a CronJob has at
most 52 characters, and the name of a Service must begin with a letter.
*/}}
{{- define "raft-config.storeName" -}}
{{- $name := include "raft-config.name" . -}}
{{- if .Values.fullnameOverride -}}
{{- $name = .Values.fullnameOverride -}}
{{- else if .Values.nameOverride -}}
{{- $name = contains .Values.nameOverride .Release.Name | ternary .Release.Name (print .Release.Name "-" .Values.nameOverride) -}}
{{- end -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" $name) -}}
{{- fail (printf "The store can't be named %s. Its name must begin with a letter, and have at most 40 lowercase letters, digits and hyphens. Choose one with fullnameOverride." $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{/*
The default name. Helm's templates are global, so a parent from "helm create raft-config" overrides this one. A store that was
installed that way has the name of the parent, and must keep it.
*/}}
{{- define "raft-config.name" -}}
{{- .Release.Name -}}
{{- end -}}

{{/*
Fails if the resources of a parent chart probably have the name of the store. A chart from "helm create" uses the name of the release
alone if that contains its own. The default can't change: where "lookup" finds nothing, as in Argo CD, an existing store would be
replaced by an empty one. A parent or a release named raft-config is usually just a wrapper, and is not checked.
*/}}
{{- define "raft-config.checkName" -}}
{{- $name := include "raft-config.storeName" . -}}
{{- if and (not .Values.fullnameOverride) (eq $name .Release.Name) (ne $name "raft-config") -}}
{{- range $parent := splitList "/charts/" .Template.BasePath | initial -}}
{{- if and (contains $parent $name) (not (contains "raft-config" $parent)) -}}
{{- if ne (lookup "apps/v1" "StatefulSet" $.Release.Namespace $name | dig "spec" "serviceName" "") (print $name "-peers") -}}
{{- fail (printf "The store would be named %[1]s, as the resources of the chart %[2]s probably are. For a new store, set %[3]s.fullnameOverride=%[1]s-raft-config. If the store exists already, keep its name and its data with %[3]s.fullnameOverride=%[1]s." $name $parent $.Chart.Name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The metadata of a resource: (list $ SUFFIX-OF-NAME SUFFIX-OF-LABEL [LABELS-OF-THE-USER]). */}}
{{- define "raft-config.metadata" -}}
{{- $root := index . 0 -}}
name: {{ include "raft-config.storeName" $root }}{{ index . 1 }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- $labels := dict "app.kubernetes.io/name" (print (include "raft-config.storeName" $root) (index . 2)) }}
  {{- range slice . 3 }}{{ $labels = mergeOverwrite $labels . }}{{ end }}
  {{- toYaml $labels | nindent 2 }}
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

{{/* The metadata of the pod of a Job: (list $ DEFAULT-LABELS). */}}
{{- define "raft-config.jobPodMetadata" -}}
{{- $values := (index . 0).Values -}}
labels:
  {{- mergeOverwrite (index . 1) ($values.jobPodLabels | default dict) | toYaml | nindent 2 }}
{{- with $values.jobPodAnnotations }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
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

{{/* The name under which people reach the store, if it has one. */}}
{{- define "raft-config.host" -}}
{{- if .Values.ingress.enabled -}}
{{- .Values.ingress.host -}}
{{- else if (.Values.httpRoute).enabled -}}
{{- .Values.httpRoute.host -}}
{{- end -}}
{{- end -}}

{{/* The paths outside of /raft-config that logins and logouts need, as a JSON array. */}}
{{- define "raft-config.loginPaths" -}}
{{- $settings := include "raft-config.userSettings" . | fromJson -}}
{{- $paths := list -}}
{{- range list "AUTHENTICATION_REDIRECT" "LOGOUT" "LOGOUT_POST_LOGOUT" "LOGOUT_BACKCHANNEL" "LOGOUT_FRONTCHANNEL" -}}
{{- $path := dig (print "QUARKUS_OIDC_" . "_PATH") "value" "" $settings -}}
{{- if and (regexMatch "^(/[\\w.~-]+)+/?$" $path) (not (regexMatch "^/raft-config(/|$)" $path)) -}}
{{- $paths = append $paths $path -}}
{{- end -}}
{{- end -}}
{{- uniq $paths | toJson -}}
{{- end -}}
