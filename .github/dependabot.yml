# workflows/dependencies.yml adds the files that follow from an update to each pull request.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    # Longer than minimumReleaseAge in pnpm-workspace.yaml, or pnpm would refuse the update.
    cooldown: { default-days: 7 }
    commit-message: { prefix: deps }
    # A major version gets a pull request of its own.
    groups:
      # These often need changes to the code, which should not hold up the libraries.
      checkers:
        patterns: [knip, oxfmt, 'oxlint*', typescript]
        update-types: [minor, patch]
      libraries:
        update-types: [minor, patch]
    # Node's major version is also in the launcher, the bundler's target, the workflows and the documents.
    ignore:
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']

  - package-ecosystem: docker
    directories: [/, /deploy/home-assistant/steward]
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: deps }
    groups:
      node:
        patterns: [node]
    ignore:
      - dependency-name: node
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: ci }
    groups:
      actions:
        patterns: ['*']
