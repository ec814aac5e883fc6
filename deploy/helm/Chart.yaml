apiVersion: v2
name: cairn
description: A highly available checkpoint coordinator for distributed stateful jobs, with its agents
type: application
version: 0.5.0-SNAPSHOT
appVersion: 0.5.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
