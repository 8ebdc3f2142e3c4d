# For pods in the ambient mode of Istio, which sends all traffic between pods through port 15008. A NetworkPolicy can't distinguish the ports
# in that tunnel, so each pod of the mesh then reaches the ports for peers and followers. It still needs the secret or a token.
# To close these ports again, add an AuthorizationPolicy of Istio.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: NetworkPolicy
    patch: |
      - {op: add, path: /spec/ingress/-, value: {ports: [{protocol: TCP, port: 15008}]}}
