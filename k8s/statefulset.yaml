apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
spec:
  serviceName: shop-peers
  replicas: 3
  # All at once: a cluster is founded only when every listed member has answered, so the first replica would wait for ever for
  # one that is not started before the first is ready.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
    spec:
      automountServiceAccountToken: false
      # Environment variables win over replicated values: those that Kubernetes would make of the services, SHOP_PORT and the
      # like, are not wanted among the shop's properties.
      enableServiceLinks: false
      # More than the pause before the stop, QUARKUS_RAFT_CONFIG_SHUTDOWN_MAJORITY_TIMEOUT, and what the application needs.
      terminationGracePeriodSeconds: 330
      # Group 0 may execute what an image from Quarkus' Dockerfile.jvm starts with; its user is 185, and other users need that group.
      # The data belongs to user 1001 and is closed to others. With Always, Kubernetes also opens data that another user wrote.
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        runAsGroup: 0
        fsGroup: 1001
        fsGroupChangePolicy: Always
        seccompProfile:
          type: RuntimeDefault
      # Two replicas on one machine or in one zone would fail with it, and the majority with them. Machines are not a second
      # constraint, because the scheduler ignores all constraints on a machine that has no zone.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: shop
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: shop
      containers:
        - name: shop
          image: shop
          ports:
            - name: http
              containerPort: 8080
            - name: peer
              containerPort: 7420
          env:
            # The pod's name is stable, and so is its volume: they make the replica's identity.
            - name: QUARKUS_RAFT_CONFIG_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # The pods find each other by this Service. The first three found the cluster and vote; kubectl scale adds learners.
            - name: QUARKUS_RAFT_CONFIG_DISCOVERY_SERVICE
              value: shop-peers
            - name: QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS
              value: "3"
            # Instead of the lists in application.properties, which may be those of another environment.
            - name: QUARKUS_RAFT_CONFIG_MEMBERS
              value: ""
            - name: QUARKUS_RAFT_CONFIG_JOIN
              value: ""
            # After a scale-down, or when a pod is gone for good. A learner takes the place of a voter.
            - name: QUARKUS_RAFT_CONFIG_REMOVE_GONE_AFTER
              value: 30m
            # A pod that has lost its volume votes again, with a new one.
            - name: QUARKUS_RAFT_CONFIG_REPLACE_LOST_AFTER
              value: 5m
            # If another pod is down, an update must not take the majority: the pod stops only when the other one is back, or after this.
            - name: QUARKUS_RAFT_CONFIG_SHUTDOWN_MAJORITY_TIMEOUT
              value: 5m
            - name: QUARKUS_RAFT_CONFIG_PEER_PORT
              value: "7420"
            # The replicas talk to each other over TLS, and only those with this secret can connect. Create it once, before the first start:
            # kubectl create secret generic shop-peers --from-literal=secret="$(openssl rand -base64 32)"
            - name: QUARKUS_RAFT_CONFIG_PEER_SECRET
              valueFrom:
                secretKeyRef:
                  name: shop-peers
                  key: secret
            # Only there while the secret is changed.
            - name: QUARKUS_RAFT_CONFIG_PEER_PREVIOUS_SECRET
              valueFrom:
                secretKeyRef:
                  name: shop-peers
                  key: previous-secret
                  optional: true
            # The same Secret may have a key that encrypts stored secrets, and the password of the user admin:
            # --from-literal=secrets-key="$(openssl rand -base64 32)" --from-literal=admin-password="$(openssl rand -hex 16)"
            - name: QUARKUS_RAFT_CONFIG_SECRETS_KEY
              valueFrom:
                secretKeyRef:
                  name: shop-peers
                  key: secrets-key
                  optional: true
            - name: QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: shop-peers
                  key: admin-password
                  optional: true
            # On the volume, or a restart loses the vote.
            - name: QUARKUS_RAFT_CONFIG_DATA_DIR
              value: /var/lib/raft-config/node
            # A pod is ready when it has joined and has the current values. It stays ready while the cluster has no majority.
            - name: QUARKUS_RAFT_CONFIG_HEALTH_READINESS
              value: once
            # If the set is scaled below its majority, a pod that restarts is ready with its last known values.
            - name: QUARKUS_RAFT_CONFIG_HEALTH_READY_IF_SCALED_DOWN
              value: "true"
            # The store may end the process for values that need a restart, because Kubernetes starts it again. Remove this if the
            # readiness probe does not include the check of the extension: requests would fail.
            - name: QUARKUS_RAFT_CONFIG_RESTART_SUPERVISED
              value: "true"
            # Before that, the pod is not ready for so long, because no preStop hook runs: periodSeconds times failureThreshold of
            # the readiness probe, and 5 seconds for the Service to change.
            - name: QUARKUS_RAFT_CONFIG_RESTART_DRAIN_TIME
              value: 9s
            # The first start waits for all three volumes and images. The startup probe has to wait longer than that.
            - name: QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT
              value: 10m
            # A new store is founded from the backup in the Secret shop-restore, if there is one:
            # kubectl create secret generic shop-restore --from-file=shop.backup
            - name: QUARKUS_RAFT_CONFIG_STARTUP_BACKUP_IF_PRESENT
              value: /etc/raft-config-restore
            # run-java.sh would give the heap 80 % of the memory limit. Classes, threads, buffers and the page cache of the log need the rest.
            - name: JAVA_MAX_MEM_RATIO
              value: "50"
            # In so little memory the JVM collects the whole heap, and stands still, each time the classes outgrow a bound. The first
            # bound is 21 MB, which a Quarkus application outgrows after its start.
            - name: JAVA_TOOL_OPTIONS
              value: -XX:MetaspaceSize=128m
          # Kubernetes removes the pod from the Service while it stops it: until then, it still answers requests.
          lifecycle:
            preStop:
              exec:
                command: ["sleep", "5"]
          # Waits longer than startup.timeout.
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
          # A lost majority or a bad disk never makes this fail: a restart would mend neither.
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /var/lib/raft-config
            - name: tmp
              mountPath: /tmp
            - name: raft-config-restore
              mountPath: /etc/raft-config-restore
              readOnly: true
      volumes:
        # Vert.x keeps its caches here.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        - name: raft-config-restore
          secret:
            secretName: shop-restore
            optional: true
  # A deleted claim is a lost vote: volumes stay when the set is scaled or deleted.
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
