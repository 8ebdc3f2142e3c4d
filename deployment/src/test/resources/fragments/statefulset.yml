apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:
  ordinals: {start: 1}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {backup: nightly}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: shop}
  minReplicas: 3
  maxReplicas: 9
