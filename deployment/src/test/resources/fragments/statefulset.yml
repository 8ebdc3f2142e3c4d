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
