// Every tool of the page, used on a long run that is all in view: the longest task of each.
import { framesUntilKnown, pageAt, press, ZOOMS } from './bench-blocks.mjs';
import { longTasks, sayTasks } from './bench-tasks.mjs';

/** 1,200,000 events. */
export const LONG_RUN =
  '#v1/raft_processes=9_clients=2_duration=600s;network_loss=1%25;@100ms..600s_every=100ms_C1_write_x;@150ms..600s_every=100ms_C2_read_x;@300s..302s_crash_S1';
/** For what a press sets going, ms. */
const REST_MS = 1500;

const key = (name) => (page) => page.keyboard.press(name);
const button = (name) => async (page) => {
  if (!(await press(page, name))) throw new Error(`no button "${name}"`);
};
const rest = (ms) => (page) => page.waitForTimeout(ms);
const zoomOut = async (page) => {
  for (let zoom = 0; zoom < ZOOMS; zoom += 1) await press(page, 'Zoom out');
};
const command = (words) => async (page) => {
  await page.keyboard.press('Control+k');
  await page.waitForTimeout(500);
  await page.keyboard.type(words);
  await page.waitForTimeout(500);
  await page.keyboard.press('Enter');
};
const saved = (name) => (page) =>
  Promise.all([page.waitForEvent('download', { timeout: 300_000 }), button(name)(page)]);
const known = (page) => page.evaluate(framesUntilKnown);
// Not by the driver's search for text: that is a long task of its own.
const compared = (page) =>
  page.waitForFunction(() => /The runs (differ|are the same)/.test(document.body.textContent), undefined, {
    polling: 1000,
    timeout: 300_000,
  });
const clocks = (kind) => (page) =>
  page.evaluate((kind) => {
    const choice = document.querySelector(`option[value="${kind}"]`).parentElement;
    choice.value = kind;
    choice.dispatchEvent(new Event('change', { bubbles: true }));
  }, kind);

/** In this order: each begins where the one before has left the page. */
export const TOOLS = [
  ['the whole run in view', known, key('End'), zoomOut],
  ...['State', 'Claims', 'Events', 'Logs', 'Reads', 'History', 'Statechart', 'Cluster'].map((tab) => [
    `the tab ${tab}`,
    button(tab),
  ]),
  ['the middle of the run', (page) => page.mouse.click(760, 512)],
  [
    'an event and its light cone',
    button('Events'),
    rest(500),
    (page) => page.mouse.click(1100, 300),
    key('ArrowRight'),
  ],
  ['vector clocks', clocks('vector'), rest(REST_MS), clocks('none')],
  ['Lamport clocks', clocks('lamport'), rest(REST_MS), clocks('none')],
  ['playing', button('Play'), rest(REST_MS), button('Pause')],
  ['the presenter', key('l'), rest(REST_MS), key('Escape')],
  ['Share', button('Share'), rest(5000)],
  ['a ShiViz log', saved('Export a ShiViz log')],
  ['the exports', button('Export pictures, data, video…')],
  ['the timeline as SVG', saved('Timeline in view as SVG')],
  ['the scenario as text', saved('Scenario as text: save')],
  ['the trace as JSON', saved('Trace as JSON: save')],
  ['a file for Perfetto', saved('Run for Perfetto or chrome://tracing: save'), key('Escape')],
  ['Find a failure', button('Find a failure'), rest(REST_MS), key('Escape')],
  ['a what-if', key('v'), rest(REST_MS), button('Another seed'), known, rest(5000)],
  ['zooming in it', key('w'), rest(500), key('w'), rest(500), key('s'), rest(500), button('Keep the new run')],
  ['Your runs', command('Your runs'), rest(REST_MS), (page) => page.goBack(), known],
  ['its history', command('Check a history'), rest(5000), (page) => page.goBack(), known],
  ['Compare', button('Compare'), compared],
];

export async function toolBlocks(browser, home, say) {
  const page = await pageAt(browser, home + LONG_RUN);
  await page.getByTestId('time').waitFor();
  for (const [name, ...steps] of TOOLS) {
    const found = await longTasks(page, async () => {
      for (const step of steps) await step(page);
      await page.waitForTimeout(REST_MS);
    });
    sayTasks(say, name, found);
  }
  await page.close();
}
