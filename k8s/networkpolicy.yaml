# Only the replicas reach the peer port. HTTP is open to anyone who reaches the pods. If the application is built with
# quarkus.raft-config.rest.security=none, they can change every property: restrict HTTP here too, or block /raft-config at the ingress.
# Keep the ports as numbers. OVN-Kubernetes, the default of OpenShift, takes a name for all ports or, in later versions, for none.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: shop
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: shop
      ports:
        - protocol: TCP
          port: 7420
    - ports:
        - protocol: TCP
          port: 8080
