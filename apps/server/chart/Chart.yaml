apiVersion: v2
name: vivarium
description: A dashboard for ZooKeeper ensembles that already run
version: 0.9.0
appVersion: 0.9.0
