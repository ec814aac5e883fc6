# Runs the stages of .ci/run for each change, and those of .ci/full too each night, all side by side.
# What is tested is decided by these two scripts, so that anybody can repeat a run. .ci/workflows
# checks this file, and that its jobs leave no stage out.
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
        description: Run .ci/full too
        type: boolean
        default: false

permissions:
  contents: read

# A new push to a pull request replaces the run of the push before it.
concurrency:
  group: ${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  run:
    strategy:
      fail-fast: false
      matrix:
        stages: [verify, lint, simulator, 'slow:1/3', 'slow:2/3', 'slow:3/3', debian containers]
    uses: ./.github/workflows/stages.yaml
    with:
      script: run
      stages: ${{ matrix.stages }}
      minutes: 45

  full:
    if: github.event_name == 'schedule' || inputs.full
    strategy:
      fail-fast: false
      matrix:
        stages: ['tests:1/4', 'tests:2/4', 'tests:3/4', 'tests:4/4', seeds, walks, simulator, ageing, flink, fuzz, mutants, java25, packages]
    uses: ./.github/workflows/stages.yaml
    with:
      script: full
      stages: ${{ matrix.stages }}
      minutes: 180
