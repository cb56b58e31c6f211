/** Updates of the offline copy, and bad networks. */
import { expect, type Page, test } from '@playwright/test';
import { type Fault, type Host, HTML, pageOf, startHost } from './lab-host.ts';

test.use({ serviceWorkers: 'allow' });

const hang: Fault = () => {};
const drop: Fault = (response) => response.destroy();

let host: Host;
test.beforeEach(async () => {
  host = await startHost();
});
test.afterEach(() => host.stop());

/** Installs the host's worker. Returns its last state, which is `redundant` if it failed. */
function update(page: Page, script = 'sw.js'): Promise<string> {
  return page.evaluate(async (url) => {
    const registration = await navigator.serviceWorker.register(url);
    if (registration.installing === null) await registration.update();
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    while (worker.state !== 'activated' && worker.state !== 'redundant')
      await new Promise((resolve) => worker.addEventListener('statechange', resolve));
    return worker.state;
  }, script);
}

async function firstVisit(page: Page, worker?: 'current' | 'released'): Promise<void> {
  await host.deploy(1, worker);
  await page.goto(host.address);
  expect(await update(page)).toBe('activated');
}

async function updateTo(page: Page, version: number): Promise<void> {
  await host.deploy(version);
  expect(await update(page)).toBe('activated');
}

/** The version of a module that the tab has not loaded before. */
function lazyVersion(page: Page): Promise<number> {
  return page.evaluate(async () => (await self.lazy()).version);
}

async function versionInNewTab(page: Page, path = ''): Promise<number> {
  const tab = await page.context().newPage();
  await tab.goto(host.address + path);
  return lazyVersion(tab).finally(() => tab.close());
}

for (const worker of ['current', 'released'] as const) {
  test(`an update from the ${worker} worker fetches only changed files`, async ({ page }) => {
    await firstVisit(page, worker);
    await updateTo(page, 2);
    expect(host.requests.toSorted()).toEqual(['assets/index-2.js', 'assets/lazy-2.js', 'index.html', 'theme.js']);
    host.faults.set('*', drop);
    expect(await versionInNewTab(page)).toBe(2);
    expect(await page.evaluate(async () => (await fetch('theme.js')).text())).toBe('// 2');
    expect(await lazyVersion(page)).toBe(1);
  });

  test(`an interrupted update keeps the cache of the ${worker} worker, as do the next ones`, async ({ page }) => {
    await firstVisit(page, worker);
    host.faults.set('theme.js', drop);
    await host.deploy(2);
    expect(await update(page)).toBe('redundant');
    host.faults.set('*', drop);
    expect(await versionInNewTab(page)).toBe(1);
    host.faults.clear();
    await updateTo(page, 3);
    await updateTo(page, 4);
    host.faults.set('*', drop);
    expect(await lazyVersion(page)).toBe(1);
    expect(await versionInNewTab(page)).toBe(4);
  });
}

test('an update fails at a wrong file, and then fetches only what it lacks', async ({ page }) => {
  await firstVisit(page);
  await host.deploy(2);
  const wrong = ['assets/lazy-2.js', 'index.html'];
  for (const file of wrong) host.faults.set(file, (response) => response.writeHead(200, HTML).end(pageOf(1)));
  expect(await update(page)).toBe('redundant');
  host.faults.delete('assets/lazy-2.js');
  await host.deploy(2);
  expect(await update(page)).toBe('redundant');
  expect(host.requests.toSorted()).toEqual(wrong);
  host.faults.set('index.html', (response) => response.writeHead(200, HTML).end(`${pageOf(2)}<!-- by the host -->`));
  await updateTo(page, 2);
  expect(host.requests).toEqual(['index.html']);
});

for (const [what, file, fault] of [
  ['the network hangs', '*', hang],
  ['the page stops halfway', '*', (response) => response.writeHead(200, HTML).write('<!doctype html>')],
  ['the script of a new version hangs', 'assets/index-2.js', hang],
  ['a proxy fails', '*', (response) => response.writeHead(502).end('Bad gateway')],
] satisfies [string, string, Fault][]) {
  test(`the cached lab opens when ${what}`, async ({ page }) => {
    await firstVisit(page);
    host.faults.set(file, fault);
    await host.deploy(2);
    expect(await versionInNewTab(page, 'index.html?embed#/gallery')).toBe(1);
  });
}

test('on a good network a new version opens at once, and so does a login', async ({ page }) => {
  await firstVisit(page);
  host.faults.set('sw.js', drop);
  await host.deploy(2);
  expect(await versionInNewTab(page)).toBe(2);
  expect(host.requests).toEqual(['index.html', 'assets/index-2.js', 'assets/lazy-2.js']);
  host.faults.set('index.html', (response) => response.writeHead(302, { location: 'login' }).end());
  host.faults.set('login', (response) => response.writeHead(200, HTML).end('<title>Log in</title>'));
  await page.reload();
  await expect(page).toHaveTitle('Log in');
});

test('a path leads to its route when the network fails, and is never stored', async ({ page }) => {
  await firstVisit(page);
  host.faults.set('raft/', (response) => response.writeHead(200, HTML).end('<title>Raft</title>'));
  await page.goto(`${host.address}raft/`);
  await expect(page).toHaveTitle('Raft');
  host.faults.clear();
  for (const [fault, path, route] of [
    [drop, 'raft/', '#/topic/raft'],
    [drop, 'cap/', '#/topic/cap'],
    [drop, 'raft/index.html#v1/raft', '#v1/raft'],
    [hang, 'raft/start-up?lang=es#~t=5', '?lang=es#/raft/start-up~t=5'],
  ] as const) {
    host.faults.set('*', fault);
    host.requests.length = 0;
    await page.goto(host.address + path);
    await expect(page).toHaveURL(host.address + route);
    await expect(page).toHaveTitle('1');
    expect(host.requests).not.toContain('index.html');
  }
});

test('a slow page in another folder is waited for', async ({ page }) => {
  await firstVisit(page);
  host.faults.set('blog/', (response) =>
    setTimeout(() => response.writeHead(200, HTML).end('<title>Blog</title>'), 3_500),
  );
  await page.goto(`${host.address}blog/`);
  await expect(page).toHaveTitle('Blog');
});

test('a change of language fetches only its texts', async ({ page }) => {
  await firstVisit(page);
  host.requests.length = 0;
  expect(await update(page, 'sw.js?lang=es')).toBe('activated');
  expect(host.requests).toEqual(['assets/language.es.texts.js']);
});

test('old caches are limited and go after their tabs, and those of other labs stay', async ({ page }) => {
  await firstVisit(page);
  const others = {
    'lightcone-notes': ['/lab/'],
    [`lightcone ${host.address}2026/ 1`]: ['/lab/2026/'],
  };
  await page.evaluate(async (stored) => {
    for (const [name, urls] of Object.entries(stored))
      for (const url of urls) await (await caches.open(name)).put(url, new Response(''));
  }, others);
  const names = () => page.evaluate(() => caches.keys());
  for (const version of [2, 3, 4, 5, 6]) await updateTo(page, version);
  expect(await names()).toHaveLength(Object.keys(others).length + 6);
  expect(await lazyVersion(page)).toBe(1);
  await page.reload();
  await updateTo(page, 7);
  const own = expect.stringContaining(`lightcone ${host.address} `);
  expect(await names()).toEqual([...Object.keys(others), own, own]);
  expect(await lazyVersion(page)).toBe(6);
});

test('a slow file does not hold up the others', async ({ page }) => {
  host.faults.set('assets/lazy-1.js', hang);
  await host.deploy(1);
  await page.goto(host.address);
  await page.evaluate(() => void navigator.serviceWorker.register('sw.js'));
  await expect.poll(() => host.requests).toContain('theme.js');
});
