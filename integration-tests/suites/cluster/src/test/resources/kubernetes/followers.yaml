# For KubernetesFollowers, which appends the environment.
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec:
  selector: {app.kubernetes.io/name: NAME}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: 0
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  selector: {matchLabels: {app.kubernetes.io/name: NAME}}
  template:
    metadata: {labels: {app.kubernetes.io/name: NAME}}
    spec:
      enableServiceLinks: false
      # The test keeps members down by a cordon of the only machine.
      tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists}]
      securityContext: {runAsNonRoot: true, runAsUser: 1001, runAsGroup: 0, fsGroup: 1001, seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]
      containers:
        - name: NAME
          image: shop:1
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources: {limits: {memory: 512Mi}}
          volumeMounts: [{name: data, mountPath: /data}]
          lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
          readinessProbe: {httpGet: {path: /q/health/ready, port: 8080}, periodSeconds: 2, timeoutSeconds: 2}
