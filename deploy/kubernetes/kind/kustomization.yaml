# On a laptop, with kind:
#   docker build -t usher -f deploy/Dockerfile . && kind load docker-image usher
#   kubectl apply -k deploy/kubernetes/kind
#   kubectl port-forward service/usher 3000:80
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
# To grow, raise the count and run `usher cluster add` for each new pod: docs/operating/deployment.md.
replicas:
  - {name: usher, count: 3}
secretGenerator:
  - name: usher
    literals:
      - JWT_KEY=too short for a live shop
      - USHER_OPERATOR_TOKEN=and this token
generatorOptions:
  disableNameSuffixHash: true
patches:
  - target: {kind: StatefulSet, name: usher}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/args
        value: [--demo]
      # One machine has to do.
      - op: remove
        path: /spec/template/spec/affinity
      - op: replace
        path: /spec/template/spec/containers/0/resources
        value:
          requests: {cpu: 100m, memory: 512Mi}
          limits: {memory: 512Mi}
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        value: 1Gi
