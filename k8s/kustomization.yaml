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
# On OpenShift:
# components: [openshift]
# With a native executable (on OpenShift: [openshift, native]):
# components: [native]
labels:
  - pairs:
      app.kubernetes.io/part-of: shop
images:
  # Your image of the application, such as registry.example.com/shop and "1.2.3".
  - name: shop
    newName: shop
    newTag: latest
