apiVersion: v2
name: vivarium
description: A dashboard for ZooKeeper ensembles that already run
version: 0.8.0
appVersion: 0.8.0
