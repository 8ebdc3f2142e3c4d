apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  annotations: {reloader.stakater.com/auto: "true"}
spec:
  replicas: 2
  minReadySeconds: 7
  strategy: {type: Recreate}
  selector:
    matchLabels: {team: sales}
  template:
    metadata:
      labels: {team: sales}
    spec:
      priorityClassName: high
      volumes:
        - {name: data, configMap: {name: catalog}}
        - {name: uploads, persistentVolumeClaim: {claimName: uploads}}
      containers:
        - name: proxy
          image: registry.example.com/proxy:1
          volumeMounts: [{name: data, mountPath: /etc/proxy}]
        - name: shop
          env:
            - {name: REGION, value: eu}
            - {name: QUARKUS_RAFT_CONFIG_SHUTDOWN_MAJORITY_TIMEOUT, value: "${FOR_ENVSUBST}"}
            - {name: QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS, value: "5"}
            - {name: QUARKUS_RAFT_CONFIG_DATA_DIR, value: /tmp/node}
          volumeMounts: [{name: data, mountPath: /catalog}]
          livenessProbe:
            httpGet: {path: /ping, port: 8080}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
  minReplicas: 1
  maxReplicas: 9
