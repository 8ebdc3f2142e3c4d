# A store of three members, for any number of services: see docs/reference/kubernetes.md. Set the namespace and the image, then:
# k8s/store/secrets
# kubectl apply -k k8s/store
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: config
images:
  # From store/Dockerfile.
  - name: raft-config
    newName: registry.example.com/raft-config
    newTag: "1"
# On OpenShift:
# components: [../openshift]
# In the ambient mode of Istio:
# components: [../ambient]
resources:
  - members.yaml
configurations:
  - renaming.yaml
# Its name has a hash of the file, so a change restarts the members one by one.
configMapGenerator:
  - name: raft-config
    files: [application.properties]
