# Pods of any namespace reach the port for followers if they have this label. They still need a token.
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
