apiVersion: v2
name: postrider
description: Webhook delivery engine and transactional outbox on PostgreSQL
type: application
version: 0.4.0
appVersion: "0.4.0"
kubeVersion: ">=1.27.0-0"
