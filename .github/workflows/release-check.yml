name: Release check

on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The interop suites install Debian's packages, and create network namespaces and mounts.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 4g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Any interop suite installs the Debian packages that the other stages need too.
      - run: npm run test:interop -- workflow
      - run: npm run release-check
      - name: Keep the logs and the traces of failed stages
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-attempt-${{ github.run_attempt }}
          path: |
            .cache/release-check/
            test-results/
          include-hidden-files: true
          retention-days: 14
