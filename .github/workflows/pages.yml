name: Test and publish the lab
on:
  push:
    branches: [main]
permissions:
  contents: read
  pages: read
concurrency: pages
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      # The tests build the lab into dist, and `site` publishes those files.
      - run: .ci/run
      - id: pages
        uses: actions/configure-pages@v5
      - run: npm run -s site -- "$RUNNER_TEMP/site" --base "$BASE"
        env:
          BASE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v3
        with:
          path: ${{ runner.temp }}/site
  publish:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
