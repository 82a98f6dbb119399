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
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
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
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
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
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: package
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
          package-manager-cache: false
          registry-url: https://registry.npmjs.org
      - run: npm publish --provenance --access public ./dscheck-*.tgz
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
