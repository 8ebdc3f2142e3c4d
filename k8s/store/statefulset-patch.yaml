# What the store needs beyond the StatefulSet of members.yaml.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: raft-config
spec:
  template:
    spec:
      containers:
        - name: raft-config
          ports:
            - name: followers
              containerPort: 7431
          envFrom:
            - secretRef:
                name: raft-config-env
          env:
            - name: BACKUP_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: raft-config-backup
                  key: password
            # Only stores that k8s/store/secrets has created with a key have this Secret.
            - name: QUARKUS_RAFT_CONFIG_SECRETS_KEY
              valueFrom:
                secretKeyRef:
                  name: raft-config-secrets-key
                  key: key
                  optional: true
          # Half of the limit is the heap, which holds the properties and the history of all applications.
          resources:
            requests:
              memory: 512Mi
            limits:
              memory: 1Gi
          # Quarkus reads config/application.properties in the working directory.
          workingDir: /deployments
          volumeMounts:
            - name: settings
              mountPath: /deployments/config
              readOnly: true
      volumes:
        - name: settings
          configMap:
            name: raft-config
