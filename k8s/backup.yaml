# A backup every night. The newest 14 are kept. It needs the HTTP API. With quarkus.raft-config.rest.security=required, create the
# secret shop-backup for a caller with the role raft-config-admin. It has one of these:
#   a user:                --from-literal=user=backup --from-literal=password=...
#   a token:               --from-literal=token=...
#   an OpenID Connect client, which gets a new token each night:
#                          --from-literal=user=CLIENT --from-literal=password=SECRET --from-literal=token-url=https://...
# kubectl create secret generic shop-backup --from-literal=...
apiVersion: batch/v1
kind: CronJob
metadata:
  name: shop-backup
  labels:
    app.kubernetes.io/name: shop-backup
spec:
  schedule: "0 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # A Job that hangs would prevent all later backups.
      activeDeadlineSeconds: 3600
      template:
        metadata:
          labels:
            app.kubernetes.io/name: shop-backup
        spec:
          restartPolicy: Never
          serviceAccountName: shop-backup
          automountServiceAccountToken: true
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1001
            runAsGroup: 0
            fsGroup: 1001
            seccompProfile:
              type: RuntimeDefault
          initContainers:
            # The pods serve HTTP without TLS. Kubernetes forwards this port to one of them with TLS, so that neither the login
            # nor the backup crosses the network in clear text.
            - name: tunnel
              image: registry.k8s.io/kubectl:v1.34.3
              # A sidecar, which ends with the Job.
              restartPolicy: Always
              args: [port-forward, service/$(BACKUP_SERVICE), "8080:http"]
              env:
                # Alone in a variable, so that Kustomize can rename it with the Service: see renaming.yaml.
                - name: BACKUP_SERVICE
                  value: shop
              resources:
                requests:
                  cpu: 10m
                  memory: 32Mi
                limits:
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: ["ALL"]
          containers:
            - name: backup
              image: docker.io/curlimages/curl:8.15.0
              env:
                - name: BACKUP_URL
                  value: http://127.0.0.1:8080/raft-config/v1/backup
                # With "true", the login may go to another host without TLS.
                - name: BACKUP_INSECURE
                  value: "false"
                - name: BACKUP_DIRECTORY
                  value: /backups
                - name: BACKUP_USER
                  valueFrom:
                    secretKeyRef:
                      name: shop-backup
                      key: user
                      optional: true
                - name: BACKUP_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: shop-backup
                      key: password
                      optional: true
                - name: BACKUP_TOKEN
                  valueFrom:
                    secretKeyRef:
                      name: shop-backup
                      key: token
                      optional: true
                - name: BACKUP_TOKEN_URL
                  valueFrom:
                    secretKeyRef:
                      name: shop-backup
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

                  # The name is complete only when the file is.
                  file="$BACKUP_DIRECTORY/shop-$(date -u +%Y%m%d-%H%M%S).backup"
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
                    *) fail "status ${response%% *}. Check the secret shop-backup" ;;
                  esac
                  mv "$file.part" "$file"

                  kept=0
                  for old in $(ls -r "$BACKUP_DIRECTORY"/shop-*.backup); do
                    if [ $kept -eq 14 ]; then rm -f "$old"; elif is_backup "$old"; then kept=$((kept + 1)); fi
                  done
              resources:
                requests:
                  cpu: 10m
                  memory: 32Mi
                limits:
                  memory: 64Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: ["ALL"]
              volumeMounts:
                - name: backups
                  mountPath: /backups
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: shop-backups
---
# Not on the volumes of the pods: a backup has to outlive them.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shop-backups
  labels:
    app.kubernetes.io/name: shop-backup
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: 1Gi
---
# What the tunnel needs. A Role can't select pods by a label, so it applies to all pods of the namespace.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-backup
  labels:
    app.kubernetes.io/name: shop-backup
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop-backup
  labels:
    app.kubernetes.io/name: shop-backup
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
  name: shop-backup
  labels:
    app.kubernetes.io/name: shop-backup
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shop-backup
subjects:
  - kind: ServiceAccount
    name: shop-backup
