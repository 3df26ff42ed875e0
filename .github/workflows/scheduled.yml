name: Scheduled stages

on:
  schedule:
    - cron: '17 1 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scheduled:
    # The Kubernetes stages need cgroups v1, which GitHub's hosted runners do not have.
    runs-on: ${{ vars.RELEASE_CHECK_RUNNER || 'ubuntu-latest' }}
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part: [1/8, 2/8, 3/8, 4/8, 5/8, 6/8, 7/8, 8/8]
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
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      # Any interop suite installs the Debian packages that the other stages need too.
      - run: npm run test:interop -- workflow
      - run: npm run release-check -- --scheduled --part ${{ matrix.part }}
      - name: Keep the logs and the traces of failed stages
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ strategy.job-index }}-attempt-${{ github.run_attempt }}
          path: |
            .cache/release-check/
            test-results/
          include-hidden-files: true
          retention-days: 14

  long:
    runs-on: ubuntu-latest
    # No unit starts after three hours, and the longest takes a little more than two.
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        part: [1/4, 2/4, 3/4, 4/4]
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
      # Any interop suite installs the Debian packages that the soaks need too.
      - run: npm run test:interop -- workflow
      # Exit code 3 means that the time ran out without a failure, which is how this search normally ends.
      - name: Search for failures for three hours
        run: npm run release-check -- --long --for 3h --part ${{ matrix.part }} || [ $? -eq 3 ]
      - name: Keep the logs, which name the failed seeds
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: long-logs-${{ strategy.job-index }}-attempt-${{ github.run_attempt }}
          path: .cache/release-check/
          include-hidden-files: true
          retention-days: 30
