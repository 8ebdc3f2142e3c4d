# Three replicas of the shop. The first time, create the secret that they share:
# kubectl create secret generic shop-peers --from-literal=secret="$(openssl rand -base64 32)"
# kubectl apply -k k8s
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - statefulset.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml
  - backup.yaml
configurations:
  - renaming.yaml
# On OpenShift:
# components: [openshift]
# With a native executable (on OpenShift: [openshift, native]):
# components: [native]
# In the ambient mode of Istio:
# components: [ambient]
labels:
  - pairs:
      app.kubernetes.io/part-of: shop
images:
  # Your image of the application, with its registry: CRI-O 1.34 rejects a short name that several registries could have.
  - name: shop
    newName: registry.example.com/shop
    newTag: latest
