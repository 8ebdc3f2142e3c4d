{{- $name := include "raft-config.storeName" . -}}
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
          automountServiceAccountToken: false
          containers:
            - name: backup
              {{- include "raft-config.jobContainer" . | nindent 14 }}
              env:
                - name: BACKUP_SERVICE
                  value: {{ $name }}
                - name: BACKUP_URL
                  value: http://$(BACKUP_SERVICE)/raft-config/v1/backup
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

                  if [ -n "$BACKUP_TOKEN_URL" ]; then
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
                  response=$(curl -sSf "$@" -o "$file.part" "$BACKUP_URL" \
                    -w '%{http_code} %header{content-length}%header{transfer-encoding}')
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
{{- end }}
