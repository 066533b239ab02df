name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # Lamella is tested and bundled on Debian 12. The worker's sandbox and the test cluster need namespaces.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y ca-certificates curl git libatomic1 libicu72 systemd
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - name: Run the tests
        run: .ci/run

  release:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: debian:12
    # The environment keeps the signing key, and can require a maintainer's approval.
    environment: release
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y bzip2 ca-certificates curl git libatomic1 libicu72 openssl
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # A site's bundle takes the licence of Intel's MKL from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Check that the tag names this version
        run: grep -qF "<Version>${GITHUB_REF_NAME#v}</Version>" Directory.Build.props
      - name: Make the release
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          (umask 077 && printenv RELEASE_KEY >"$RUNNER_TEMP/release-key.pem")
          ./lamella release --out artifacts/release --key "$RUNNER_TEMP/release-key.pem"
      # A maintainer publishes these files.
      - uses: actions/upload-artifact@v4
        with:
          name: lamella-${{ github.ref_name }}
          path: artifacts/release
          compression-level: 0
