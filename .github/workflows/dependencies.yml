name: Complete a dependency update

on:
  pull_request:
    paths: [pnpm-lock.yaml]

permissions: {}

jobs:
  complete:
    if: github.event.pull_request.user.login == 'dependabot[bot]' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      actions: write
    steps:
      - uses: actions/checkout@v5
        with:
          ref: ${{ github.head_ref }}
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # Not `pnpm generate`: this job may write to the repository, so it must not run the updated packages.
      - name: Write the files that follow from the update
        run: |
          # Dependabot may have written the lockfile with another version of pnpm.
          npx -y pnpm@12 install --lockfile-only --no-frozen-lockfile --ignore-scripts
          cp pnpm-lock.yaml tools/generated/pnpm-lock.yaml
      - name: Push and check them
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if git diff --quiet; then exit; fi
          # The mark lets Dependabot drop this commit when it rebases.
          git -c user.name='github-actions[bot]' -c user.email='41898282+github-actions[bot]@users.noreply.github.com' \
            commit --all --message 'deps: update the generated files [dependabot skip]'
          gh auth setup-git
          git push
          # A workflow's own push starts no checks.
          gh workflow run check.yml --ref "$GITHUB_HEAD_REF"
