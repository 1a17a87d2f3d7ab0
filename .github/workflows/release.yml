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
      - name: Compare the repository with package.json
        run: |
          named=$(jq -r '.repository // empty' package.json | sed -E 's/^git\+//; s|(\.git)?/?$||')
          actual=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          if [ -n "$named" ] && [ "${named,,}" != "${actual,,}" ]; then
            echo "::error::The scripts would download from $named. Set repository in package.json to $actual."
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
      image: node:26-trixie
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
      image: node:26-trixie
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
      - name: Add the scripts, the compose file and checksums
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

  # Without credentials, as users download it. GitHub may keep a new image private, even in a public repository.
  public:
    needs: publish
    runs-on: ubuntu-24.04
    permissions: {}
    steps:
      - name: Download what the scripts download
        run: |
          latest=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/latest/download
          if ! curl -fsSL --remote-name-all "$latest"/{install.sh,docker-compose.yml}; then
            echo "::error::The release cannot be downloaded. Make the repository public, and run this job again."
            exit 1
          fi
          template=$(sed -n "s/^release='\(.*\)'$/\1/p" install.sh)
          for architecture in amd64 arm64; do
            curl -fsSL --range 0-0 -o /dev/null "${template}_$architecture.tar.zst"
          done
      - name: Start the image
        run: |
          if ! docker compose pull; then
            echo "::error::The image cannot be pulled. Make it public under Packages, Package settings, and run this job again."
            exit 1
          fi
          docker compose up --wait
