/** Both commands on a small stand-in for the built page. `tests/e2e/package.spec.ts` runs them on the real one. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { hostname, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { command as site } from '../../../src/node/cli/commands/site.ts';
import { checkFolder, readLab, writeSite } from '../../../src/node/cli/site-folder.ts';
import { COMMAND, lightcone } from './lightcone.ts';

const root = mkdtempSync(join(tmpdir(), 'lightcone site '));
afterAll(() => rmSync(root, { recursive: true }));

function folderWith(name: string, files: Record<string, string>): string {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name, file)), { recursive: true });
    writeFileSync(join(root, name, file), text);
  }
  return join(root, name);
}

const INDEX = '<title>Lightcone</title>';
const lab = folderWith('lab', {
  'index.html': INDEX,
  'sw.js': 'new',
  'assets/a b.js': 'code',
  'assets/lab-Cj3H9uRh.js': '',
});

describe('serve', () => {
  it('serves its folder and nothing beside it, and says when its port is taken', async () => {
    folderWith('lab-private', { 'notes.txt': 'private' });
    const server = spawn(process.execPath, [COMMAND, 'serve', '#/raft/start-up', '--port=0', '--folder', lab]);
    onTestFinished(() => void server.kill());
    const [line] = await once(server.stdout, 'data');
    const { origin, port, hash } = new URL(/http\S+/.exec(line)[0]);
    expect(hash).toBe('#/raft/start-up');
    expect(await (await fetch(`${origin}/?lang=es`)).text()).toBe(INDEX);
    expect((await fetch(`${origin}/assets/a%20b.js`)).headers.get('content-type')).toMatch(/^text\/javascript/);
    const cacheOf = async (path: string) => (await fetch(`${origin}/${path}`)).headers.get('cache-control');
    expect(await cacheOf('assets/lab-Cj3H9uRh.js')).toBe('max-age=31536000');
    for (const path of ['', 'sw.js', 'assets/a%20b.js']) expect(await cacheOf(path), path).toBe('no-cache');
    for (const path of ['missing.js', 'assets', '%E0', '..%2Flab-private%2Fnotes.txt'])
      expect((await fetch(`${origin}/${path}`)).status, path).toBe(404);
    expect(lightcone(['serve', '--port', port, '--folder', lab])).toMatchObject({
      ...{ status: 2, stdout: '', stderr: expect.stringContaining(`--port: ${port} is in use`) },
    });
  });

  it('answers only under its own names, and says how to add one', async () => {
    const env = { ...process.env, LIGHTCONE_ALLOWED_HOSTS: 'Lab.example, .school.example,https://pasted.example:8/,' };
    const server = spawn(process.execPath, [COMMAND, 'serve', '--port=0', '--folder', lab], { env });
    onTestFinished(() => void server.kill());
    const [line] = await once(server.stdout, 'data');
    const { port } = new URL(/http\S+/.exec(line)[0]);
    const ask = async (host: string) => {
      const [response] = await once(get({ host: '127.0.0.1', port, headers: { host } }), 'response');
      return `${response.statusCode} ${await text(response)}`;
    };
    const own = ['localhost', 'LOCALHOST.:80', 'a.localhost', '127.0.0.1', '[::1]:80', '192.0.2.1', `${hostname()}:80`];
    for (const host of [...own, 'lab.example', 'school.example', 'a.school.example', 'pasted.example'])
      expect(await ask(host), host).toBe(`200 ${INDEX}`);
    for (const host of ['localhost.example', '127.0.0.1.example', 'a.lab.example', 'myschool.example', '[', '.'])
      expect(await ask(host), host).toMatch(new RegExp(`^403 .*http://localhost:${port}/`, 's'));
    expect(await ask('other.example:80')).toContain('LIGHTCONE_ALLOWED_HOSTS=other.example\n');
  });
});

describe('site', () => {
  const writeTo = (target: string, values = {}) =>
    site.run({ positionals: [target], values }, { folder: lab, async build() {}, async buildSingleFile() {} });

  it('updates an earlier lab, and keeps other files', async () => {
    const target = folderWith('earlier', { 'index.html': `${INDEX} old`, 'sw.js': 'old', CNAME: 'lab.example' });
    await writeTo(target);
    const contents = ['index.html', 'sw.js', 'assets/a b.js', 'CNAME'].map((file) =>
      readFileSync(join(target, file), 'utf8'),
    );
    expect(contents).toEqual([INDEX, 'new', 'code', 'lab.example']);
  });

  it('writes nothing where it would overwrite another site', async () => {
    const target = folderWith('blog', { 'index.html': 'My blog' });
    await expect(writeTo(target)).rejects.toThrow('index.html is not part of a lab and would be overwritten');
    expect(readdirSync(target)).toEqual(['index.html']);
  });

  const base = 'https://example.org/lab/';

  it('refuses a bad base before it builds', async () => {
    const page = { folder: lab, build: () => expect.unreachable() };
    await expect(site.run({ positionals: [root], values: { base: '/lab/' } }, page)).rejects.toThrow('base takes');
  });

  it('keeps pages out of the built lab', () => expect(writeTo(lab, { base })).rejects.toThrow('outside it'));

  it.each(['sitemap.xml', 'raft/index.html', 'raft'])('keeps a foreign %s beside an earlier lab', async (name) => {
    const target = folderWith(`with ${name.length}`, { 'index.html': INDEX, 'sw.js': 'old', [name]: 'mine' });
    await expect(writeTo(target, { base })).rejects.toThrow(`${name} is not`);
    expect(readdirSync(target)).toHaveLength(3);
  });

  function writePages(target: string, ...paths: string[]) {
    checkFolder(target, readLab(lab), { base, paths });
    const pages = paths.map((path) => [`${path}index.html`, 'page'] as const);
    return writeSite(target, [...pages, ...readLab(lab)], { base, paths });
  }

  it('updates its own pages, and deletes only those that are gone', () => {
    const target = folderWith('pages', { 'b/notes.txt': 'mine' });
    writePages(target, 'a/', 'b/', 'b/run/');
    expect(writePages(target, 'a/')).toEqual(['b/', 'b/run/']);
    expect(['a', 'b'].map((name) => readdirSync(join(target, name)))).toEqual([['index.html'], ['notes.txt']]);
  });

  it('goes on with pages where a folder has them, also without a base', async () => {
    const target = folderWith('kept base', { 'raft/preview.png': 'mine' });
    writePages(target, 'a/');
    await expect(writeTo(target)).rejects.toThrow('preview.png is not part of a lab');
  });

  it('writes no page while a script is missing', () => {
    const target = folderWith('interrupted', { assets: 'in the way' });
    expect(() => writeSite(target, [['a/index.html', ''], ...readLab(lab)], { base, paths: ['a/'] })).toThrow();
    expect(readdirSync(target)).toEqual(['assets', 'lightcone-site.json']);
  });

  it('refuses a list of pages that leads out of the folder', async () => {
    const target = folderWith('damaged', { 'lightcone-site.json': JSON.stringify({ base, paths: ['../lab/'] }) });
    await expect(writeTo(target)).rejects.toThrow('is damaged');
  });
});
