name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compare the tag with package.json
        run: |
          version=$(jq -r .version package.json)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi

  check:
    needs: version
    uses: ./.github/workflows/check.yml

  packages:
    needs: version
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container:
      image: node:24-trixie
      # mmdebstrap mounts /proc and /dev in the template.
      options: --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          # The number of commits is part of the version.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory '*'
      - run: apt-get update && apt-get install -y --no-install-recommends mmdebstrap zstd
      - run: npx -y pnpm@12 install --frozen-lockfile
      - name: Build the package, the archive and the LXC template
        run: npx -y pnpm@12 package:lxc --official-node
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.runner }}
          path: |
            dist/steward_*.deb
            dist/steward-*-linux-*.tar.gz
            dist/steward-lxc_*.tar.zst
          if-no-files-found: error

  installation:
    needs: version
    runs-on: ubuntu-24.04
    container:
      image: node:24-trixie
      # The checks install into a clean system, and build the image with buildah.
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory '*'
      - run: npx -y pnpm@12 install --frozen-lockfile
      - run: npx -y pnpm@12 package:check
      - name: Update from the previous release, and roll back
        # Version 0.13.0 has no tag.
        run: npx -y pnpm@12 update:check "$(git describe --tags --abbrev=0 --match 'v*' HEAD^ || echo a2f282f26)"

  image:
    needs: [check, packages, installation]
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, architecture: amd64 }
          - { runner: ubuntu-24.04-arm, architecture: arm64 }
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build and push the image
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
          TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$version-$ARCHITECTURE
          docker build --build-arg GITHUB_SERVER_URL --build-arg GITHUB_REPOSITORY --tag "$image" \
            --label "org.opencontainers.image.version=$version" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          test "$(docker run --rm "$image" steward version)" = "$version"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker push "$image"

  publish:
    needs: image
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: dist/release
          merge-multiple: true
      - run: npx -y pnpm@12 install --frozen-lockfile
      - name: Add the scripts and checksums
        run: node_modules/.bin/node tools/release-files.ts dist/release > dist/notes.md
      - name: Publish one image for both architectures
        env:
          TOKEN: ${{ github.token }}
        run: |
          name=ghcr.io/${GITHUB_REPOSITORY,,}
          image=$name:${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker buildx imagetools create --tag "$image" --tag "$name:latest" "$image-amd64" "$image-arm64"
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" dist/release/* --verify-tag --title "Steward ${GITHUB_REF_NAME#v}" --notes-file dist/notes.md
