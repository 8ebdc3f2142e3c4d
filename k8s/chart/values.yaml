# docs/how-to/store.md and docs/reference/kubernetes.md show how to use these values.

# The name of the store and its resources, NAME below, is that of the release. With nameOverride, it is RELEASE-<nameOverride>, unless the
# release contains that already. fullnameOverride sets the whole name. Set one if the chart is a dependency. Never change it later: a
# store with another name is a new, empty store.
nameOverride: ""
fullnameOverride: ""

image:
  # Built from store/Dockerfile.
  repository: ghcr.io/quarkiverse/quarkus-raft-config-store
  # In quotes, because YAML reads 1.0 as the number 1. The default is the version of the chart.
  tag: ""
  # Adds -native to the tag: the store as an executable, from store/Dockerfile.native. It starts in a fraction of a second.
  # The published one is only for amd64.
  native: false
  pullPolicy: ""
imagePullSecrets: []

# The number of members. Those beyond the founders get every change and serve services, but don't count for the majority.
replicaCount: 3
# The number of pods that create the store and vote. Choose it for the first installation, and don't change it afterwards.
founders: 3

# The volume of each member. Kubernetes does not let you change these two later.
storage:
  size: 1Gi
  className: ""

# Half of the memory limit is the heap, which holds the properties and the history of all applications.
# On a busy node, the request of CPU decides how long a member needs to start. A limit would also slow it down on an idle node.
resources:
  requests:
    cpu: 250m
    memory: 512Mi
  limits:
    memory: 1Gi

# Settings of the store by their full names, such as "quarkus.raft-config.store-name: production". A change restarts the members
# one by one. Don't write a password here: refer to a variable of the Secret NAME-env, as in ${OLGA_PASSWORD}.
# Put quotes around a value that YAML would change, such as "1.10" or "0777". The chart rejects a setting that it must choose itself.
settings: {}
# The same as the text of an application.properties, for "--set-file settingsFile=FILE". For the same name, the map above wins.
settingsFile: ""
# A ConfigMap of your own with the key application.properties. It replaces all settings that this chart would write, also the
# address of the console. For each change, create a ConfigMap with a new name, so that the old pods keep their settings.
existingSettings: ""

secrets:
  # A Job creates the Secrets of a new store, and never changes one. It fails if the peer secret exists and the key is
  # missing. With false, create the Secrets yourself before you install.
  create: true

# Logins with OpenID Connect. The password of admin still works.
oidc:
  enabled: false
  # Such as https://keycloak.example.com/realms/shop.
  serverUrl: ""
  clientId: ""
  # An existing Secret with the secret of that client.
  clientSecret:
    name: ""
    key: client-secret
  # The public client with which people run "raft-config login".
  commandClientId: ""

backup:
  enabled: true
  schedule: "0 3 * * *"
  # How many backups are kept.
  keep: 14
  size: 1Gi
  className: ""
  # The Job reaches a member through "kubectl port-forward", which has TLS. The entry point of this image must be kubectl.
  tunnelImage: registry.k8s.io/kubectl:v1.34.3
  # With true, the Job has no tunnel and no Role, and sends its password to the Service without TLS. For a network that is
  # encrypted in another way, such as a service mesh.
  insecure: false

# The image of the Jobs for backups and Secrets. It needs sh and curl.
jobImage: docker.io/curlimages/curl:8.15.0
# For the pods of all Jobs, such as "linkerd.io/inject: disabled". An ordinary sidecar of a service mesh keeps a Job from ending.
jobPodLabels: {}
jobPodAnnotations: {}

networkPolicy:
  enabled: true
  # Who reaches the HTTP API, the console and the metrics, as the "from" of a NetworkPolicy. Empty for everybody.
  httpFrom: []
  # Who reaches the port for services. They still need a token.
  followersFrom:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          raft-config.quarkiverse.io/follower: "true"
  # Opens the tunnel of Istio's ambient mode. All pods of the mesh then reach all ports.
  istioAmbient: false

# Serves the console and the HTTP API with TLS. Health checks and metrics are not exposed.
ingress:
  enabled: false
  host: ""
  className: ""
  # The Secret with the certificate. The default is NAME-tls.
  tlsSecretName: ""
  annotations: {}

# An HTTPRoute of the Gateway API, in place of the Ingress.
httpRoute:
  enabled: false
  host: ""
  # The listeners of your Gateway. Name only those with TLS, because people send passwords.
  parentRefs: []
  # "request: 0s" turns off a timeout of the Gateway that would end watches and long trials. Not every Gateway supports it.
  timeouts: {}
  annotations: {}

# These two need the Prometheus Operator. Add the labels that your Prometheus selects.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}
prometheusRule:
  enabled: false
  labels: {}

# A ConfigMap that Grafana's sidecar finds by these labels.
dashboard:
  enabled: false
  labels:
    grafana_dashboard: "1"

# Leaves the user and the groups to OpenShift, whose profile restricted-v2 rejects pods that choose them.
openShift: false

# For the members. Node selector and tolerations also apply to the Jobs.
podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
# A variable replaces that of the chart with the same name, and wins against the settings.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
