apiVersion: v2
name: cairn
description: A stream processor whose jobs keep running when a coordinator dies
type: application
version: 0.8.0-SNAPSHOT
appVersion: 0.8.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
