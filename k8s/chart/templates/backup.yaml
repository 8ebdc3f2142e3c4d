{{- $name := include "raft-config.storeName" . -}}
{{- $direct := .Values.backup.insecure | default false -}}
{{- if .Values.backup.enabled -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "raft-config.metadata" (list . "-backup" "-backup") | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 3600
      template:
        metadata:
          {{- include "raft-config.jobPodMetadata" (list . (dict "app.kubernetes.io/name" (print $name "-backup"))) | nindent 10 }}
        spec:
          {{- include "raft-config.jobPod" . | nindent 10 }}
          {{- if $direct }}
          automountServiceAccountToken: false
          {{- else }}
          serviceAccountName: {{ $name }}-backup
          {{- /* Kubernetes copies the name to this older field. Helm would leave it there when it deletes the account. */}}
          serviceAccount: {{ $name }}-backup
          automountServiceAccountToken: true
          initContainers:
            - name: tunnel
              image: {{ .Values.backup.tunnelImage | default "registry.k8s.io/kubectl:v1.34.3" }}
              restartPolicy: Always
              args: [port-forward, service/$(BACKUP_SERVICE), "8080:http"]
              env:
                - name: BACKUP_SERVICE
                  value: {{ $name }}
              resources:
                requests:
                  cpu: 10m
                  memory: 32Mi
                limits:
                  memory: 128Mi
              securityContext:
                {{- include "raft-config.containerSecurity" . | nindent 16 }}
          {{- end }}
          containers:
            - name: backup
              {{- include "raft-config.jobContainer" . | nindent 14 }}
              env:
                - name: BACKUP_URL
                  value: http://{{ $direct | ternary $name "127.0.0.1:8080" }}/raft-config/v1/backup
                - name: BACKUP_INSECURE
                  value: {{ quote $direct }}
                - name: BACKUP_DIRECTORY
                  value: /backups
                - name: BACKUP_USER
                  valueFrom:
                    secretKeyRef:
                      name: {{ $name }}-backup
                      key: user
                      optional: true
                - name: BACKUP_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: {{ $name }}-backup
                      key: password
                      optional: true
                - name: BACKUP_TOKEN
                  valueFrom:
                    secretKeyRef:
                      name: {{ $name }}-backup
                      key: token
                      optional: true
                - name: BACKUP_TOKEN_URL
                  valueFrom:
                    secretKeyRef:
                      name: {{ $name }}-backup
                      key: token-url
                      optional: true
              command:
                - sh
                - -ec
                - |
                  umask 077
                  fail() { echo "No backup was stored. $BACKUP_URL returned $1" >&2; exit 1; }
                  is_backup() { [ "$(head -c 8 "$1" | tr -d '\0')" = RAFTCFBK ]; }
                  require_private() {
                    case "$1" in https://* | http://127.0.0.1[:/]* | http://localhost[:/]*) return 0 ;; esac
                    [ "$BACKUP_INSECURE" != true ] || return 0
                    echo "No backup was stored, because $1 would get the login in clear text." \
                      "Use https://, or http://127.0.0.1:8080 for the store. If you trust the network, set BACKUP_INSECURE=true." >&2
                    exit 1
                  }
                  export no_proxy="127.0.0.1,localhost,${no_proxy:-$NO_PROXY}"

                  [ -z "$BACKUP_USER$BACKUP_TOKEN" ] || require_private "$BACKUP_URL"
                  if [ -n "$BACKUP_TOKEN_URL" ]; then
                    require_private "$BACKUP_TOKEN_URL"
                    answer=$(curl -sSf -u "$BACKUP_USER:$BACKUP_PASSWORD" -d grant_type=client_credentials "$BACKUP_TOKEN_URL")
                    BACKUP_TOKEN=$(echo "$answer" | sed -n 's/.*"access_token" *: *"\([^"]*\)".*/\1/p')
                  fi
                  if [ -n "$BACKUP_TOKEN" ]; then
                    set -- --oauth2-bearer "$BACKUP_TOKEN"
                  elif [ -n "$BACKUP_USER" ]; then
                    set -- -u "$BACKUP_USER:$BACKUP_PASSWORD"
                  fi

                  file="$BACKUP_DIRECTORY/{{ $name }}-$(date -u +%Y%m%d-%H%M%S).backup"
                  trap 'rm -f "$file.part"' EXIT
                  # 7 is a refused connection: the tunnel may still be starting.
                  for attempt in $(seq 60); do
                    code=0
                    response=$(curl -sSf "$@" -o "$file.part" "$BACKUP_URL" \
                      -w '%{http_code} %header{content-length}%header{transfer-encoding}') || code=$?
                    [ $code = 7 ] || break
                    sleep 1
                  done
                  [ $code != 7 ] || echo "No backup was stored. Check the log of the container tunnel." >&2
                  [ $code = 0 ] || exit $code
                  case "$response" in
                    "200 ") fail "a body without a length, which may be incomplete" ;;
                    "200 "*) is_backup "$file.part" || fail "something else" ;;
                    *) fail "status ${response%% *}. Check the secret {{ $name }}-backup" ;;
                  esac
                  mv "$file.part" "$file"

                  kept=0
                  for old in $(ls -r "$BACKUP_DIRECTORY"/{{ $name }}-*.backup); do
                    if [ $kept -eq {{ .Values.backup.keep }} ]; then rm -f "$old"; elif is_backup "$old"; then kept=$((kept + 1)); fi
                  done
              volumeMounts:
                - name: backups
                  mountPath: /backups
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: {{ $name }}-backups
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "raft-config.metadata" (list . "-backups" "-backup") | nindent 2 }}
  # The backups outlive the release.
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  accessModes: ["ReadWriteOnce"]
  {{- with .Values.backup.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.size }}
{{- if not $direct }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "raft-config.metadata" (list . "-backup" "-backup") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "raft-config.metadata" (list . "-backup" "-backup") | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [services]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "raft-config.metadata" (list . "-backup" "-backup") | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-backup
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-backup
{{- end }}
{{- end }}
