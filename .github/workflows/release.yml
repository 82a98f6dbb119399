name: release

# A tag such as v1.2.3 publishes that version. docs/internals/maintaining.md says what is needed once.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # All code of others, such as that of packages and tests, runs here and in the next job, without the right to publish.
  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
          package-manager-cache: false
      - run: .ci/released "$GITHUB_REF_NAME"
      - run: .ci/run all
      # By "published" a dscheck knows that a registry has it; the registry compares the repository with this one.
      - run: |
          npm pkg set published=true --json
          npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm pack
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: package
          path: dscheck-*.tgz
          if-no-files-found: error

  # The random seeds and recorded models of which .ci/run takes a sample.
  full-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 210
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
          package-manager-cache: false
      - run: npm ci
      - run: .ci/full --anew tests suite

  publish:
    needs: [pack, full-tests]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      id-token: write # for the provenance, and for a trusted publisher
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: package
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
          package-manager-cache: false
          registry-url: https://registry.npmjs.org
      - run: npm publish --provenance --access public ./dscheck-*.tgz
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
