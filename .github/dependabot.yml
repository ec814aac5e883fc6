# Proposes updates each week. Patch releases come in one pull request, because CI takes an hour.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patch-releases:
        update-types: [patch]
    ignore:
      # jraft is compiled against these lines of its libraries.
      - dependency-name: com.google.protobuf:*
        update-types: [version-update:semver-major]
      - dependency-name: com.lmax:disruptor
        update-types: [version-update:semver-major, version-update:semver-minor]
      - dependency-name: org.jctools:jctools-core
        update-types: [version-update:semver-major, version-update:semver-minor]
      # Each supported minor version of Flink is chosen on purpose, and has its own tests.
      - dependency-name: org.apache.flink:*
        update-types: [version-update:semver-major, version-update:semver-minor]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ['*']
