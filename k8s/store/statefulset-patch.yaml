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
