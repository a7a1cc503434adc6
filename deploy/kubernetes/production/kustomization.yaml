# For strangers. Before the first `kubectl apply -k deploy/kubernetes/production`:
# 1. Put the image where your machines find it, and its name below.
# 2. Put your host name into ingress.yaml, and its certificate into the secret that it names; and an
#    ingressClassName, unless your cluster has a default one.
# 3. Put the network of your pods below, and the shop's facts. A node names any that is missing.
# 4. Fill in a copy of deploy/environment, and make a secret of it:
#      kubectl create namespace usher
#      kubectl -n usher create secret generic usher --from-env-file=environment
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: usher
resources:
  - ../base
  - ingress.yaml
images:
  - name: usher
    newName: registry.example.com/usher
    newTag: 0.6.0
# Nodes are added and removed by `usher cluster`, too: docs/operating/deployment.md.
replicas:
  - {name: usher, count: 3}
patches:
  - target: {kind: StatefulSet, name: usher}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/args
        value:
          - --config=/etc/usher/production.toml
          - --production
          - --set=payments.stripe_publishable_key=PUT-YOURS-HERE
          - --set=payments.currency=PUT-YOURS-HERE
          - --set=server.public_url=https://tickets.example.com
          - --set=mail.smtp_url=smtp://mail.example.com:587
          - --set=mail.smtp_user=tickets
          - --set=mail.from=tickets@example.com
          - --set=archive.url=s3://BUCKET/PREFIX
          # Where the ingress controller is. Any pod in there may claim any client's address: if
          # some are strangers', admit only the controller and Prometheus in ../base/network.yaml.
          # If a load balancer appends its own address to X-Forwarded-For, add that address and
          # its proxies' networks too, with commas. Otherwise all visitors share one rate limit.
          - --set=server.trusted_proxies=10.0.0.0/8
