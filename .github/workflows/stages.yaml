# Runs some stages of .ci/run or .ci/full on a machine of their own. ci.yaml calls it.
name: Stages

on:
  workflow_call:
    inputs:
      script:
        description: The name of the script in .ci
        type: string
        required: true
      stages:
        description: The script's arguments, separated by spaces
        type: string
        required: true
      minutes:
        description: The time limit
        type: number
        required: true

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    env:
      SCRIPT: ${{ inputs.script }}
      STAGES: ${{ inputs.stages }}
    steps:
      - uses: actions/checkout@v6
        with:
          # .ci/upgrade builds the older releases from the history.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/cache@v5
        with:
          path: ~/.m2/repository
          key: maven-${{ inputs.script }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-

      # .ci/install needs it for the tools that Debian has no package for.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: ${{ runner.temp }}/micromamba-bin/micromamba
          init-shell: none

      # The scripts expect to be root on Debian, and the runner is Ubuntu. The container is privileged
      # because the tests mount file systems, make networks and start a Docker engine of their own.
      - name: Test on Debian
        run: |
          mkdir -p ~/.m2/repository
          docker run --rm --init --privileged --cgroupns=host --shm-size=1g \
            --env CI=true --env SCRIPT --env STAGES --env LANG=C.UTF-8 \
            --volume "$RUNNER_TEMP/micromamba-bin/micromamba:/usr/local/bin/micromamba:ro" \
            --workdir /cairn --volume "$PWD:/cairn" \
            --volume ~/.m2/repository:/root/.m2/repository --volume /var/lib/docker \
            debian:bookworm bash -euc '
              apt-get update -q
              apt-get install -q -y --no-install-recommends ca-certificates git
              git config --global safe.directory /cairn
              .ci/$SCRIPT $STAGES'

      - name: Give the files of the container to the runner
        if: always()
        run: sudo chown -R "$(id -u):$(id -g)" . ~/.m2

      - name: Show the time of each stage
        if: always()
        run: |
          # The name of an artifact may have neither a colon nor a slash.
          echo "ARTIFACT=$SCRIPT-${STAGES//[^a-z0-9]/-}-$GITHUB_RUN_ATTEMPT" >>"$GITHUB_ENV"
          if [ -f target/ci/stages ]; then
            { echo '       began      took  result  stage'; sort -n target/ci/stages | sed 's/^/    /'; } \
              >>"$GITHUB_STEP_SUMMARY"
          fi

      - name: Keep the times of the stages and of the test classes
        if: always()
        uses: actions/upload-artifact@v6
        with:
          name: times-${{ env.ARTIFACT }}
          path: |
            target/ci/stages
            target/ci/classes

      - name: Keep the reports, and the logs of failed tests
        if: failure() || cancelled()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ env.ARTIFACT }}
          path: |
            **/target/failed-tests/
            **/target/surefire-reports/
            **/target/failsafe-reports/
            target/ci/
          retention-days: 14
