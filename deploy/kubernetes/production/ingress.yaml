# Any controller does: Usher itself asks it not to hold back event streams, and they are never silent
# for longer than 15 s.
# Give it two connections for each open page, and keep the path at /: sub-paths are not supported.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: usher
spec:
  rules:
    - host: tickets.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: usher
                port: {name: http}
  tls:
    - hosts: [tickets.example.com]
      secretName: usher-certificate
