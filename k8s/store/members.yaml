# Generated from k8s/chart by k8s/generate. Don't edit it: add a patch to kustomization.yaml.
---
apiVersion: v1
kind: Service
metadata:
  name: raft-config-peers
  labels:
    app.kubernetes.io/name: raft-config
spec:
  clusterIP: None
  # The members must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: raft-config
  ports:
    - name: peer
      port: 7420
      targetPort: peer
---
apiVersion: v1
kind: Service
metadata:
  name: raft-config
  labels:
    app.kubernetes.io/name: raft-config
spec:
  selector:
    app.kubernetes.io/name: raft-config
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: raft-config
  labels:
    app.kubernetes.io/name: raft-config
spec:
  serviceName: raft-config-peers
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: raft-config
  template:
    metadata:
      labels:
        app.kubernetes.io/name: raft-config
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 330
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        runAsGroup: 0
        fsGroup: 1001
        seccompProfile:
          type: RuntimeDefault
        fsGroupChangePolicy: Always
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: raft-config
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: raft-config
      containers:
        - name: raft-config
          image: raft-config:1
          ports:
            - name: http
              containerPort: 8080
            - name: peer
              containerPort: 7420
            - name: followers
              containerPort: 7431
          envFrom:
            - secretRef:
                name: raft-config-env
          env:
            - name: QUARKUS_RAFT_CONFIG_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: QUARKUS_RAFT_CONFIG_DISCOVERY_SERVICE
              value: raft-config-peers
            - name: QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS
              value: "3"
            - name: QUARKUS_RAFT_CONFIG_MEMBERS
              value: ""
            - name: QUARKUS_RAFT_CONFIG_JOIN
              value: ""
            - name: QUARKUS_RAFT_CONFIG_REMOVE_GONE_AFTER
              value: 30m
            - name: QUARKUS_RAFT_CONFIG_REPLACE_LOST_AFTER
              value: 5m
            - name: QUARKUS_RAFT_CONFIG_SHUTDOWN_MAJORITY_TIMEOUT
              value: 5m
            - name: QUARKUS_RAFT_CONFIG_PEER_PORT
              value: "7420"
            - name: QUARKUS_RAFT_CONFIG_PEER_SECRET
              valueFrom:
                secretKeyRef:
                  key: secret
                  name: raft-config-peers
            - name: QUARKUS_RAFT_CONFIG_PEER_PREVIOUS_SECRET
              valueFrom:
                secretKeyRef:
                  key: previous-secret
                  name: raft-config-peers
                  optional: true
            - name: QUARKUS_RAFT_CONFIG_DATA_DIR
              value: /var/lib/raft-config/node
            - name: QUARKUS_RAFT_CONFIG_HEALTH_READINESS
              value: once
            - name: QUARKUS_RAFT_CONFIG_HEALTH_READY_IF_SCALED_DOWN
              value: "true"
            - name: QUARKUS_RAFT_CONFIG_RESTART_SUPERVISED
              value: "true"
            - name: QUARKUS_RAFT_CONFIG_RESTART_DRAIN_TIME
              value: 9s
            - name: QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT
              value: 10m
            - name: JAVA_MAX_MEM_RATIO
              value: "50"
            - name: JAVA_TOOL_OPTIONS
              value: -XX:MetaspaceSize=128m
            - name: QUARKUS_RAFT_CONFIG_SECRETS_KEY
              valueFrom:
                secretKeyRef:
                  key: key
                  name: raft-config-secrets-key
                  optional: true
            - name: BACKUP_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: raft-config-backup
          # An upgrade stops this pod as soon as the one before it is ready. The pause gives that one time to get fast, before
          # the majority depends on it. minReadySeconds would have no effect with the policy Parallel.
          lifecycle:
            preStop:
              exec:
                command: ["sleep", "10"]
          startupProbe:
            httpGet:
              path: /q/health/started
              port: http
            periodSeconds: 5
            failureThreshold: 144
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          # Quarkus reads config/application.properties in the working directory.
          workingDir: /deployments
          volumeMounts:
            - name: data
              mountPath: /var/lib/raft-config
            - name: tmp
              mountPath: /tmp
            - name: settings
              mountPath: /deployments/config
              readOnly: true
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        - name: settings
          configMap:
            name: "raft-config"
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: raft-config
  labels:
    app.kubernetes.io/name: raft-config
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: raft-config
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raft-config
  labels:
    app.kubernetes.io/name: raft-config
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: raft-config
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: raft-config
      ports:
        - protocol: TCP
          port: 7420
    - ports:
        - protocol: TCP
          port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raft-config-followers
  labels:
    app.kubernetes.io/name: raft-config
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: raft-config
  policyTypes:
    - Ingress
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              raft-config.quarkiverse.io/follower: "true"
      ports:
        - protocol: TCP
          port: 7431
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: raft-config-backup
  labels:
    app.kubernetes.io/name: raft-config-backup
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: raft-config-backups
  labels:
    app.kubernetes.io/name: raft-config-backup
  # The backups outlive the release.
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raft-config-backup
  labels:
    app.kubernetes.io/name: raft-config-backup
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
  name: raft-config-backup
  labels:
    app.kubernetes.io/name: raft-config-backup
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raft-config-backup
subjects:
  - kind: ServiceAccount
    name: raft-config-backup
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: raft-config-backup
  labels:
    app.kubernetes.io/name: raft-config-backup
spec:
  schedule: "0 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 3600
      template:
        metadata:
          labels:
            app.kubernetes.io/name: raft-config-backup
        spec:
          restartPolicy: Never
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1001
            runAsGroup: 0
            fsGroup: 1001
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: raft-config-backup
          serviceAccount: raft-config-backup
          automountServiceAccountToken: true
          initContainers:
            - name: tunnel
              image: registry.k8s.io/kubectl:v1.34.3
              restartPolicy: Always
              args: [port-forward, service/$(BACKUP_SERVICE), "8080:http"]
              env:
                - name: BACKUP_SERVICE
                  value: raft-config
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
              env:
                - name: BACKUP_URL
                  value: http://127.0.0.1:8080/raft-config/v1/backup
                - name: BACKUP_INSECURE
                  value: "false"
                - name: BACKUP_DIRECTORY
                  value: /backups
                - name: BACKUP_USER
                  valueFrom:
                    secretKeyRef:
                      name: raft-config-backup
                      key: user
                      optional: true
                - name: BACKUP_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: raft-config-backup
                      key: password
                      optional: true
                - name: BACKUP_TOKEN
                  valueFrom:
                    secretKeyRef:
                      name: raft-config-backup
                      key: token
                      optional: true
                - name: BACKUP_TOKEN_URL
                  valueFrom:
                    secretKeyRef:
                      name: raft-config-backup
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

                  file="$BACKUP_DIRECTORY/raft-config-$(date -u +%Y%m%d-%H%M%S).backup"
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
                    *) fail "status ${response%% *}. Check the secret raft-config-backup" ;;
                  esac
                  mv "$file.part" "$file"

                  kept=0
                  for old in $(ls -r "$BACKUP_DIRECTORY"/raft-config-*.backup); do
                    if [ $kept -eq 14 ]; then rm -f "$old"; elif is_backup "$old"; then kept=$((kept + 1)); fi
                  done
              volumeMounts:
                - name: backups
                  mountPath: /backups
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: raft-config-backups
