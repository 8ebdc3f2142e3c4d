# before-move and after-move have the same file.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  template:
    spec:
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: shop
          env:
            - {name: SHOP_REGION, value: eu}
            - {name: JAVA_TOOL_OPTIONS, value: "-Xmx128m -XX:TieredStopAtLevel=1"}
            # The default is five minutes, for which a scale to one would wait.
            - {name: QUARKUS_RAFT_CONFIG_SHUTDOWN_MAJORITY_TIMEOUT, value: 10s}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
  minReplicas: 1
  maxReplicas: 5
