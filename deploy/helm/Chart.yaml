apiVersion: v2
name: cairn
description: A highly available checkpoint coordinator for distributed stateful jobs, with its agents
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.27.0-0"
