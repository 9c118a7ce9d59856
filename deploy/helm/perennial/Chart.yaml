apiVersion: v2
name: perennial
description: Perennial's six processes, for an existing Temporal cluster and MongoDB replica set
type: application
version: 0.5.0
appVersion: 0.5.0
# The preStop sleep action is enabled by default from 1.30.
kubeVersion: ">=1.30.0-0"
