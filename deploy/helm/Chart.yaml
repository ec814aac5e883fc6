apiVersion: v2
name: cairn
description: A stream processor whose jobs keep running when a coordinator dies
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.27.0-0"
