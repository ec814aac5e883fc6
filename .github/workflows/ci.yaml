# Runs .ci/run for each change, and .ci/full after it each night. What is tested is decided by these
# two scripts, so that anybody can repeat a run. .ci/workflows checks this file.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      full:
        description: Run .ci/full after .ci/run
        type: boolean
        default: false

permissions:
  contents: read

# A new push to a pull request replaces the run of the push before it.
concurrency:
  group: ${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (github.event_name == 'schedule' || inputs.full) && 360 || 60 }}
    steps:
      - uses: actions/checkout@v6
        with:
          # .ci/upgrade builds the older releases from the history.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/cache@v5
        with:
          path: ~/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-

      # The scripts expect to be root on Debian, and the runner is Ubuntu. The container is privileged
      # because the tests mount file systems, make networks and start a Docker engine of their own.
      - name: Test on Debian
        env:
          FULL: ${{ (github.event_name == 'schedule' || inputs.full) && 'yes' || 'no' }}
        run: |
          mkdir -p ~/.m2/repository
          docker run --rm --init --privileged --cgroupns=host --shm-size=1g \
            --env FULL --env LANG=C.UTF-8 --workdir /cairn --volume "$PWD:/cairn" \
            --volume ~/.m2/repository:/root/.m2/repository --volume /var/lib/docker \
            debian:bookworm bash -euc '
              apt-get update -q
              apt-get install -q -y --no-install-recommends ca-certificates curl git procps
              git config --global safe.directory /cairn
              .ci/run
              if [ "$FULL" = yes ]; then .ci/full; fi'

      - name: Give the files of the container to the runner
        if: always()
        run: sudo chown -R "$(id -u):$(id -g)" . ~/.m2

      - name: Keep the reports, and the logs of failed tests
        if: failure() || cancelled()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ github.run_attempt }}
          path: |
            **/target/failed-tests/
            **/target/surefire-reports/
            **/target/failsafe-reports/
            target/ci/
          retention-days: 14
