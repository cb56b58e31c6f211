/** What people do most, in each engine, on a page that plays. */

import { type ChildProcess, spawn } from 'node:child_process';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runVirtual } from '../../src/analysis/programs/run-virtual.ts';
import { settingsOf } from '../../src/analysis/programs/settings.ts';
import { hashOf } from '../../src/analysis/programs/tape-file.ts';
import { hostPrograms } from '../../src/analysis/programs/wasm/host.ts';
import { loadModule } from '../../src/analysis/programs/wasm/load-module.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { encodeLink } from '../../src/core/scenario/link/link.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { readPicture } from '../../src/interop/pictures/read-picture.ts';
import { orThrow } from '../../src/node/api/input-error.ts';
import { raft } from '../../src/protocols/raft/index.ts';
import { homeworkAddress } from '../../src/teach/practice/addresses.ts';
import { homeworkQuestions } from '../../src/teach/practice/homework.ts';
import { loadPractice } from '../../src/teach/practice/topics.ts';
import { goBytes, hasGo } from '../analysis/programs/go.ts';
import { CLUSTER, linkOf } from '../e2e/links.ts';
import { startSite } from '../e2e/site-host.ts';
import { run, textOf } from '../sandbox/run-code.ts';
import { ELECTION_LOG } from '../support/election-log.ts';
import { IS_SAMPLE } from '../support/run-count.ts';
import { startChromium } from './chromium.ts';
import { type Engine, SIZE } from './engine.ts';
import { freePort } from './find-program.ts';
import { startFirefox } from './firefox.ts';
import { Hand, TIMEOUT_MS } from './hand.ts';
import { startWebkit } from './webkit.ts';

const ENGINES: Readonly<Record<string, () => Promise<Engine>>> = {
  Chromium: startChromium,
  Firefox: startFirefox,
  WebKit: startWebkit,
};
const asked = process.env.ENGINE?.split(',');
const chosen = Object.entries(ENGINES).filter(([name]) => asked?.includes(name) ?? true);

/** For a journey that `tests/e2e` has too. CI's sample has only Chromium, where it would tell nothing new. */
const again = IS_SAMPLE ? () => {} : it;

const SPLIT_LINES = [...CLUSTER, '@1.5s..2.5s partition S1,S2/S3,S4,S5'];
const SPLIT = linkOf(SPLIT_LINES, 1600).slice(2);

function hashInNode(): string {
  const parsed = parseScenario(SPLIT_LINES.join('\n'), () => raft);
  if (!parsed.ok) throw new Error('the scenario does not parse');
  return traceHash(runToEnd(parsed.value, raft).trace);
}

let server: ChildProcess;
let address = '';

beforeAll(async () => {
  const port = await freePort();
  address = `http://localhost:${port}/`;
  server = spawn('node', ['scripts/serve.mjs', `--port=${port}`], { stdio: ['ignore', 'pipe', 'inherit'] });
  await new Promise((ready) => server.stdout?.once('data', ready));
}, 180_000);

afterAll(() => void server.kill());

describe.each(chosen)('%s', (_, start) => {
  let engine: Engine;
  let hand: Hand;

  beforeAll(async () => {
    engine = await start();
    hand = new Hand(engine);
  });

  afterAll(() => engine?.close());

  /** As a newcomer would: a page of its own, not the same one with another hash. */
  const open = async (hash: string) => {
    await engine.open('about:blank');
    await engine.open(`${address}${hash}`);
    await hand.time();
    await engine.evaluate(
      `void (window.refused = [], addEventListener('securitypolicyviolation', (event) => refused.push(event.violatedDirective + ' ' + event.blockedURI)))`,
    );
  };
  const play = () => hand.press('button', /^Play$/);
  const anotherSeed = '[title^="Another random seed"]';
  const plays = async () => {
    const before = await hand.time();
    await expect.poll(() => hand.time(), { timeout: TIMEOUT_MS }).not.toBe(before);
  };
  const share = async () => {
    await hand.press('button', /^Share$/);
    const link = String(await hand.until('a link', `document.querySelector('[data-testid="link"]')?.value`));
    await hand.press('[role="tab"]', /^More$/);
    const digest = await hand.until(
      'the hash',
      `/^[0-9a-f]{16}$/.exec(document.querySelector('[data-testid="hash"]')?.textContent ?? '')?.[0]`,
    );
    await hand.key('Escape');
    await hand.gone('[role="dialog"]');
    return { digest, link };
  };

  again('opens a page by its path, also offline', async ({ onTestFinished }) => {
    const site = await startSite();
    onTestFinished(site.stop);
    const page = `${site.address}raft/leader-crashes/`;
    await engine.open(page);
    await hand.gone('#static-page');
    expect((await share()).link).toContain(page);
    await engine.evaluate(`void (location.hash = '#/history')`);
    await hand.until('the root', `location.href === '${site.address}#/history'`);
    await expect
      .poll(() => engine.evaluate('!!navigator.serviceWorker.controller'), { timeout: 180_000, interval: 1_000 })
      .toBe(true);
    site.isDown = true;
    await engine.open(`${page}#~t=1000`);
    await expect.poll(() => hand.time(), { timeout: TIMEOUT_MS }).toBe(1);
    expect(await engine.evaluate('location.href')).toBe(`${site.address}#/raft/leader-crashes~t=1000`);
    await engine.open('about:blank');
  });

  again('shows a run that plays, and crashes a process in it', async () => {
    await open('#/workbench');
    await plays();
    await hand.press('[data-key="S2"]');
    await hand.press('[role="dialog"] button', /^Crash$/);
    await hand.until(
      'S2 to be down',
      `/crashed|down/.test(document.querySelector('[data-key="S2"]')?.getAttribute('aria-label'))`,
    );
    await plays();
  });

  again('goes on past the end, acts there, and has the same after a reload', async () => {
    await open(linkOf(['raft seed=42 clients=0 duration=1s'], 1000).slice(2));
    await play();
    await expect.poll(() => hand.time(), { timeout: TIMEOUT_MS }).toBeGreaterThan(1.01);
    await hand.press('button', /^Crash the leader$/);
    const isDown = `/crashed|down/.test(document.querySelector('[data-key="S4"]')?.getAttribute('aria-label'))`;
    await hand.until('S4 to be down', isDown);
    await hand.press('button', /^Pause$/);
    await hand.until('the link', `/@1\\.\\d+s_crash_leader/.test(location.hash)`);
    await engine.evaluate('void (window.isOld = true, location.reload())');
    await hand.until('S4 to be down again', `!window.isOld && ${isDown}`);
  });

  again('acts with a topic’s controls, and moves the request on the strip', async () => {
    await open('#/topic/raft');
    await hand.press('button', /^Clear the script/);
    await hand.press('[data-tool-bar] button', /^Read$/);
    const timeOfRead = `/@([\\d.]+m?s)_C\\d_read/.exec(location.hash.includes('_write_') ? '' : location.hash)?.[1]`;
    const before = await hand.until('the read', timeOfRead);
    await hand.until('the moments', `document.querySelector('section[data-events]') !== null`);
    const clip = await hand.find('[data-request]', /read/);
    await hand.drag(clip, { x: clip.x + 90, y: clip.y });
    await hand.until('its new time', `![undefined, '${before}'].includes(${timeOfRead})`);
    await hand.press('[data-key="S2"]');
    await hand.press('[role="dialog"] button', /^Clock$/);
    await hand.find('[role="dialog"] input');
    const edge = (selector: string, side: string) =>
      `document.querySelector('${selector}').getBoundingClientRect().${side}`;
    expect(await engine.evaluate(`${edge('[role="dialog"]', 'right')} <= ${edge('[data-figure]', 'left')}`)).toBe(true);
  });

  again('computes a fault map, and plays a place of it', async () => {
    await open('#/two-phase-commit/all-vote-yes~view=map');
    await hand.find('[data-map="whole"]');
    expect(await hand.text('[data-testid="map-sentence"]')).toContain(
      'between “Call for votes” and “Decision: commit”',
    );
    await hand.press('[data-map] [role="slider"]', /^Coordinator/);
    await hand.find('[data-fault="0"]');
    await plays();
  });

  again('computes a plot, and opens a dot of it', async () => {
    await open('#v1/raft;@1s_crash_leader;plot_seeds=8;vary_processes_2_5~view=plot');
    await hand.find('[data-plot="whole"]');
    expect(await hand.text('[data-testid="plot-sentence"]')).toContain('the median is over 9 s');
    await hand.press('[data-plot] [role="slider"]', /processes = 5/);
    await hand.find('button', /Back to the plot/);
  });

  again('crashes a sender right after a message', async () => {
    await open('#v1/two-phase-commit_duration=1s;network_delay=10ms;@100ms_C1_write_x=1~t=135');
    await hand.press('[data-key^="T1-S1.2"]');
    await hand.press('[role="dialog"] button', /^More…/);
    await hand.press('[role="dialog"] summary', /^Other actions/);
    // The panel grows, and takes its new place a frame later.
    await hand.until('the other actions', `document.querySelector('[role="dialog"] details').open`);
    await hand.find('[role="dialog"] button', /^Crash the sender/);
    await engine.evaluate(`void requestAnimationFrame(() => requestAnimationFrame(() => (window.isPlaced = true)))`);
    await hand.until('its place', 'window.isPlaced');
    await hand.press('[role="dialog"] button', /^Crash the sender/);
    await hand.find('[data-fault="0"]', /Coordinator is down/);
    await hand.until('the crash within that step', `/crash_T1_afterEvent=/.test(location.hash)`);
  });

  again('goes on after a crash at the end, and says what the crash did', async () => {
    await open('#/raft/start-up~t=10000');
    await hand.press('button', /^Show figure$/);
    await hand.press('[data-key="S4"]');
    await hand.press('[role="dialog"] button', /^Crash$/);
    await hand.find('[data-fault="0"]', /S4 is down/);
    await expect.poll(() => hand.time(), { timeout: TIMEOUT_MS }).toBeGreaterThan(10);
    await hand.press('button', /^Skip to the result$/);
    const rows = `document.querySelector('[role="log"]').textContent`;
    await hand.until('the history', `/S4 crashes.*S3 (is leader|has a majority)/s.test(${rows})`);
    await hand.find('[data-testid="moment"]', /S3 is the leader of term 2/);
  });

  again('drags a fault, undoes it, drags it again, and keeps the work over a reload', async () => {
    await open(SPLIT);
    const { digest: before } = await share();
    await play();
    const drag = async () => {
      // Until the moments are known, the clip is hidden or in its old place.
      await hand.until('the moments', `document.querySelector('section[data-events]') !== null`);
      const clip = await hand.find('[data-fault="0"]');
      await hand.drag(clip, { x: clip.x + 90, y: clip.y });
      return (await share()).digest;
    };
    expect(await drag()).not.toBe(before);
    await hand.key('Control+z');
    expect((await share()).digest).toBe(before);
    const dragged = await drag();
    await engine.evaluate('void location.reload()');
    await hand.until('the page to come again', 'window.refused === undefined');
    expect((await share()).digest).toBe(dragged);
  });

  it('applies a text of hundreds of lines, and keeps an edit that a reload follows at once', async () => {
    const rows = Array.from({ length: 250 }, (_, row) => `@${row + 1}ms C1 write x`);
    await open(linkOf(['raft seed=7', ...rows], 0).slice(2));
    await play();
    await hand.press('button', /^Inspect$/);
    await hand.press('[role="tab"]', /^Scenario$/);
    await hand.press('.cm-line', /^@2ms/);
    await hand.write('yz');
    await hand.press('button', /^Apply$/);
    await hand.until('the edit', `location.hash.includes('write_xyz')`);
    await hand.find(anotherSeed);
    await engine.evaluate(`void (document.querySelector('${anotherSeed}').click(), location.reload())`);
    await hand.until('the page to come again', 'window.refused === undefined');
    expect((await share()).link).toMatch(/#v1\/%23check=\w+;raft(?!_seed=7;).*write_xyz/);
  });

  it('opens a shared link to the same bytes, and those are the same as in Node', async () => {
    await open(SPLIT);
    const { digest, link } = await share();
    await open(new URL(link).hash);
    expect((await share()).digest).toBe(digest);
    expect(digest).toBe(hashInNode());
  });

  again('changes a rule, and finds a run that breaks', async () => {
    await open('#/raft/start-up~t=0&view=rules');
    await hand.press('summary', /asked for its vote/);
    await hand.press('[data-rule="up-to-date"] button');
    await hand.press('[data-rule] button', /^Change$/);
    await hand.write('lastIndex >= myLastIndex');
    await hand.key('Enter');
    await hand.press('button', /^Show this run$/);
    await hand.until('a broken claim', `document.querySelector('[data-result="broken"]') !== null`);
  });

  it('runs code to the same bytes as Node', async () => {
    const { scenario, protocol, trace } = await run(textOf('elections'));
    await open(encodeLink(scenario, protocol));
    expect((await share()).digest).toBe(traceHash(trace));
  });

  it('mines the same blocks as Node, and draws their tree', async () => {
    const { scenario, protocol, trace } = await run('nakamoto seed=7 duration=60s');
    await open(encodeLink(scenario, protocol));
    await hand.until('the tree', `document.querySelector('[data-main-stage]')?.textContent.includes('Start')`);
    expect((await share()).digest).toBe(traceHash(trace));
  });

  again('finds a run by the palette and in the gallery', async () => {
    await open('#/workbench');
    await hand.key('Control+k');
    await hand.until('a field', `document.activeElement?.matches('[role="dialog"] input')`);
    await hand.write('gallery');
    await hand.key('Enter');
    await hand.press('a', /Electing a leader/);
    await hand.until('the lesson', `document.querySelector('[aria-label^="Lesson"]') !== null`);
  });

  again('answers the question of a lesson', async () => {
    await open('#/lesson/two-phase-commit/all-or-nothing/6');
    await hand.press('[aria-label^="Lesson"] label', /They abort/);
    await hand.press('[aria-label^="Lesson"] button', /^Answer$/);
    expect(await hand.text('[aria-label^="Lesson"] [data-grade="right"]')).toContain('Right.');
  });

  again('presents: a process is pressed on the wall, and Escape closes one thing after the other', async () => {
    await open(SPLIT);
    await play();
    await hand.present();
    await play();
    await plays();
    await hand.press('[data-key="S4"]');
    await hand.until(
      'the panel of S4',
      `document.querySelector('[role="dialog"][aria-label="Controls of S4"]') !== null`,
    );
    await hand.key('Escape');
    await hand.gone('[role="dialog"]');
    await hand.key('q');
    await hand.until('the QR code', `document.querySelector('[role="dialog"]') !== null`);
    await hand.key('Escape');
    await hand.gone('[role="dialog"]');
    await hand.until('the wall to stay', `document.querySelector('[aria-label="Presentation"]') !== null`);
    await hand.key('Escape');
    await hand.gone('[aria-label="Presentation"]');
  });

  it('takes an own sentence on the wall, and keeps a stroke where it was drawn', async () => {
    await open(SPLIT);
    await hand.present();
    await hand.press('[data-testid="moment"] button');
    await hand.until('the field', `document.activeElement.matches('textarea')`);
    await hand.key('Control+a');
    await hand.write('mine');
    await hand.key('Enter');
    await hand.until('the sentence', `document.querySelector('[data-testid="moment"]').textContent === 'mine'`);
    await hand.key('p');
    await hand.find('button', /^Erase/);
    await hand.drag({ x: 400, y: 300 }, { x: 600, y: 400 });
    const box = `document.querySelector('[data-marks] path')?.getBoundingClientRect().toJSON()`;
    const { x, y, width, height } = await hand.until('the stroke', box);
    expect(Math.hypot(x + width / 2 - 500, y + height / 2 - 350)).toBeLessThan(4);
  });

  it('draws a message from lane to lane on the enlarged timeline', async () => {
    await open(
      linkOf(['vector processes=3 seed=1 duration=1s', 'network delay=60ms', 'set chatter=false'], 0).slice(2),
    );
    await hand.present();
    await hand.key('2');
    const lane = async (process: string) => {
      const { y } = await hand.find('[data-enlarged] button', new RegExp(`^${process}`));
      return { x: SIZE.width / 2, y };
    };

    await hand.drag(await lane('Process A'), await lane('Process C'));
    await hand.until('the message', `/trigger_S1_timer=toS3/.test(location.hash)`);
  });

  it('writes a trace to a file while it plays, and finds where an edit of a long run parts', async () => {
    await open(linkOf(['raft seed=7 duration=45s'], 0).slice(2));
    await play();
    // The file is read here and not saved: no engine's dialog is in the way.
    await engine.evaluate(
      `void (URL.createObjectURL = ((create) => (file) => (file.type === 'application/json' && file.text().then((text) => (window.file = JSON.parse(text))), create(file)))(URL.createObjectURL), HTMLAnchorElement.prototype.click = () => {})`,
    );
    const { digest } = await share();
    await hand.press('button', /^Share$/);
    await hand.press('[role="tab"]', /^More$/);
    await hand.press('[aria-label="Trace as JSON: save"]');
    expect(await hand.until('the file', 'window.file?.hash')).toBe(digest);
    await hand.key('Escape');
    await hand.gone('[role="dialog"]');
    await hand.key('v');
    await hand.press('button', /^Inspect$/);
    await hand.press('[role="tab"]', /^Scenario$/);
    await hand.press(anotherSeed);
    expect(await hand.text('[data-testid="first-difference"]')).toMatch(/^Old run: /);
  });

  it('takes a run over while it plays, makes a move, and hands it back', async () => {
    await open(SPLIT);
    await play();
    await hand.press('button', /^Tools/);
    await hand.press('[role="menuitem"]', /^Play by hand/);
    await hand.press('button', /^Time out: /);
    await hand.until('the move', `/hold.*trigger/.test(location.hash)`);
    await hand.press('button', /^Let it run/);
    await plays();
  });

  again('solves a puzzle with hints', async () => {
    await open('#/workbench');
    await engine.evaluate(`void (location.hash = '#/puzzles')`);
    await hand.press('a', /Two leaders in one term/);
    for (let move = 1; move <= 8; move += 1) {
      await hand.press('button', /^Hint$/);
      await hand.press('button', /^Make this move$/);
    }
    await hand.press('button', /^Put the rule back$/);
    await hand.until('the moves to fail', `document.body.textContent.includes('no longer reach the goal')`);
  });

  /** Keeps each file in the page instead of downloading it. */
  async function keepFiles(): Promise<void> {
    await engine.evaluate(
      `void (window.files = [], URL.createObjectURL = (file) => String((window.offered = file)), HTMLAnchorElement.prototype.click = () => files.push(offered))`,
    );
  }

  it('draws and labels a diagram, and saves it', async () => {
    await open('#/vector/blank-sheet~view=diagram');
    await keepFiles();
    const from = await hand.find('[data-part="lane"]', /A$/);
    const to = await hand.find('[data-part="lane"]', /B$/);
    await hand.drag({ ...from, x: from.x + 150 }, { ...to, x: to.x + 300 });
    await hand.press('[data-part="arrow"]');
    await hand.until('the field', `document.activeElement.matches('textarea')`);
    await hand.write('ping');
    await hand.key('Enter');
    await hand.find('[data-part="arrow"]', /ping/);
    await hand.press('button', /^Share/);
    for (const [index, format] of [/^PDF$/, /^PNG$/].entries()) {
      await hand.press('button:enabled', format);
      await hand.until('the file', `files.length === ${index + 1}`);
    }
    await engine.evaluate(`void Promise.all(files.map((file) => file.arrayBuffer())).then((all) => {
      window.saved = all.map((bytes) => new Uint8Array(bytes).join());
    })`);
    const saved = await hand.until('the files to be read', 'window.saved');
    const runs = saved.map((bytes) => readPicture(Uint8Array.from(bytes.split(','))).value?.text);
    expect(runs).toEqual([expect.stringContaining('ping'), runs[0]]);
    await hand.press('button:enabled', /^Copy image/);
    await hand.find('button', /^Copied/);
  });

  again('keeps a half-typed label over a reload', async () => {
    await open(
      `${linkOf(['vector processes=A,B', 'set chatter=false', '@100ms trigger A timer=toB:300ms'], 0).slice(2)}&view=diagram`,
    );
    await hand.press('[data-part="arrow"]');
    await hand.until('the field', `document.activeElement.matches('textarea')`);
    await hand.write('pon');
    await engine.evaluate('void location.reload()');
    await hand.until('the page to come again', 'window.refused === undefined');
    await hand.find('[data-part="arrow"]', /pon/);
  });

  it('makes a deck and a GIF', async () => {
    await open('#v1/two-phase-commit_duration=10ms~t=0');
    await keepFiles();
    await hand.press('button', /^Share/);
    await hand.press('[role="tab"]', /^Slides/);
    await hand.press('button:enabled', /^Download slides/);
    await hand.until('the deck', 'files.length === 1');
    await hand.press('[role="tab"]', /^GIF/);
    await hand.press('button:enabled', /^Download GIF/);
    await hand.until('the GIF', 'files.length === 2');
    await engine.evaluate(`void Promise.all([files[0].arrayBuffer(), createImageBitmap(files[1])]).then(([bytes, gif]) => {
      const deck = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(''));
      const context = new OffscreenCanvas(gif.width, gif.height).getContext('2d');
      context.drawImage(gif, 0, 0);
      const isPainted = (y, height) => new Set(context.getImageData(0, y, gif.width, height).data).size > 8;
      window.found = { deck, sentence: isPainted(0, 80), figure: isPainted(100, 400) };
    })`);
    const { deck, ...gif } = await hand.until('the files to be read', 'window.found');
    expect(gif).toEqual({ sentence: true, figure: true });
    const parts = Object.values(unzipSync(Buffer.from(deck, 'base64'))).map((part) => strFromU8(part, true));
    for (const text of ['type="title"', 'IHDR'])
      expect(
        parts.some((part) => part.includes(text)),
        text,
      ).toBe(true);
  });

  it('gives a student the same homework as Node, and takes the answer', async () => {
    const homework = { parts: [{ topic: 'raft', kinds: ['log'] }], count: 2, seed: 123456 };
    const [first] = atOnce(homeworkQuestions([await loadPractice('raft')], homework, 'Ann').all());
    await engine.open(`${address}?student=Ann${homeworkAddress(homework)}`);
    await hand.press('main input');
    await hand.write(first.answer);
    await hand.press('button', /^Check$/);
    await hand.find('button', /^Next question$/);
    expect(await hand.text('main')).toContain('1 of 2 answered, 1 right');
  });

  it('draws the same exam question as Node, and takes its table', async () => {
    const homework = { parts: [{ topic: 'raft', kinds: ['paper-logs'] }], count: 2, seed: 123456 };
    const first = atOnce(homeworkQuestions([await loadPractice('raft')], homework, 'Bo').at(0));
    await engine.open(`${address}?student=Bo${homeworkAddress(homework)}`);
    for (const [place, value] of first.answer.split('; ').entries()) {
      await hand.press(`[name=cell-${place}]`);
      await hand.write(value);
    }
    await hand.press('button', /^Check$/);
    await hand.find('button', /^Next question$/);
    expect(await hand.text('main')).toContain('Right.');
  });

  again('answers a goal with a run, and then with a never', async () => {
    const logs = ['initial S1 term=8 log=5,7', 'initial S2 term=8 log=5,8'];
    await open(linkOf(['raft processes=2 clients=0 duration=2s', ...logs, 'goal "S1.role = leader"'], 0).slice(2));
    const says = (words: string) =>
      hand.until(words, `document.querySelector('[aria-label="Find a failure"]')?.textContent.includes('${words}')`);
    await hand.press('button', /^Search for a run/);
    // The topic's questions arrive later, and move the button.
    await says('Questions to try');
    await hand.press('[aria-label="Find a failure"] button', /^Search$/);
    await says('S1.log changes from [5,7] to [5,8]');
    await hand.press('[aria-label="Find a failure"] button', /^Search without that/);
    await says('Not reached with at most');
  });

  again('opens a dropped log without clocks, and takes a hint', async () => {
    await open(SPLIT);
    await engine.evaluate(
      `void dispatchEvent(Object.assign(new Event('drop'), { dataTransfer: { files: [new File([${JSON.stringify(ELECTION_LOG)}], 'a.log')] } }))`,
    );
    expect(await hand.text('[data-testid="log-facts"]')).toContain('3 processes');
    await hand.press('[role="option"]', /crown/);
    await hand.press('main button', /^crown$/);
    await hand.press('[role="menuitem"]', /^leader$/);
    await hand.find('button', /^Undo hint$/);
    expect(await hand.text('[aria-label="Timeline"]')).toContain('leader, term 2');
  });

  it('opens a dropped sequence diagram, and names concurrent events', async () => {
    await open(SPLIT);
    const diagram = JSON.stringify('sequenceDiagram\nAnn->>Ben: lunch?\nCy->>Cy: naps');
    await engine.evaluate(
      `void dispatchEvent(Object.assign(new Event('drop'), { dataTransfer: { files: [new File([${diagram}], 'a.mmd')] } }))`,
    );
    // The first press rings the concurrent events, and the second opens the menu.
    await hand.press('[data-part="dot"][aria-label*="naps"] rect');
    await hand.press('[data-part="dot"][aria-label*="naps"] rect');
    expect(await hand.text('[role="dialog"] summary')).toContain('Concurrent with 2 events');
  });

  it('runs a dropped Go program to the same hash as Node', async ({ skip }) => {
    skip(!hasGo, 'Go is not installed');
    const bytes = await goBytes('solutions');
    await open(SPLIT);
    await engine.evaluate(`void (window.parts = [])`);
    for (const part of Buffer.from(bytes)
      .toString('base64')
      .match(/.{1,400000}/g) ?? [])
      await engine.evaluate(`void parts.push(Uint8Array.from(atob('${part}'), (letter) => letter.charCodeAt(0)))`);
    await engine.evaluate(
      `void dispatchEvent(Object.assign(new Event('drop'), { dataTransfer: { files: [new File(parts, '3c.wasm')] } }))`,
    );
    const settings = settingsOf({ hard: true, workload: 'broadcast', timeLimit: 20, rate: 10, nemesis: ['partition'] });
    const { tape } = runVirtual(settings, hostPrograms(orThrow(await loadModule(bytes)), []));
    expect(await hand.text('[data-testid="hash"], main [role="alert"]')).toBe(hashOf(tape));
  });

  it('was refused nothing by its own security policy', async () => {
    expect(await engine.evaluate('window.refused')).toEqual([]);
  });
});
