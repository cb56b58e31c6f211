import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { encodeSealedLink, fitsInLink } from '../../src/core/scenario/link/link.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { runDiagram } from '../../src/draw/diagram/space-time/run-diagram.ts';
import { parseLog } from '../../src/interop/logs/shiviz-log.ts';
import { logDiagram, MAX_DIAGRAM_EVENTS } from '../../src/media/log/log-diagram.ts';
import { orThrow } from '../../src/node/api/input-error.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { markWarnings } from '../../src/story/marks/mark-warnings.ts';

function diagramOf(lines: readonly string[]) {
  const log = orThrow(parseLog(lines.join('\n')));
  return logDiagram(log, log.executions[0], 'a.log');
}

function drawn(text: string) {
  const run = runToEnd(orThrow(parseScenario(text, catalog)), catalog('vector'));
  const { layout, warning } = runDiagram(run);
  return {
    run,
    warning,
    lanes: layout.content.lanes.map(({ text }) => text),
    dots: layout.dots.map(({ stamp, words }) => [stamp, words?.text].join(' ').trim()),
    arrows: layout.arrows.map(({ words }) => words?.text),
  };
}

/** After a trip through the scenario's text. */
async function sheetOf(...lines: string[]) {
  const { text, notes } = orThrow(await diagramOf(lines));
  const printed = printText(orThrow(parseScenario(text, catalog)), catalog('vector'));
  const sheet = drawn(printed);
  expect(atOnce(markWarnings(sheet.run))).toEqual([]);
  return { ...sheet, notes, printed };
}

const refusal = async (...lines: string[]) => (await diagramOf(lines)).error;
const shiviz = (words: string, host: string, clock: object) => `${words}\n${host} ${JSON.stringify(clock)}`;

/** A correct log of a program that broadcasts, and whose messages overtake each other. */
function busyLog(processes: number, length: number, seed: number) {
  let state = seed;
  const below = (count: number) => {
    state = (state * 48271) % 2147483647;
    return state % count;
  };
  const clocks = Array.from({ length: processes }, () => new Array(processes).fill(0));
  const inboxes = clocks.map((): number[][] => []);
  return Array.from({ length }, (_, index) => {
    const own = index < processes ? index : below(processes);
    const [received] = below(2) === 0 ? inboxes[own].splice(below(inboxes[own].length || 1), 1) : [];
    const clock = clocks[own].map((count, at) => Math.max(count, received?.[at] ?? 0) + Number(at === own));
    clocks[own] = clock;
    for (const [to, inbox] of inboxes.entries()) if (!received && to !== own && below(2) === 0) inbox.push(clock);
    const words = `${received ? 'takes' : 'offers'} order ${index}`;
    const text = shiviz(words, `n-${own}`, Object.fromEntries(clock.map((count, at) => [`n-${at}`, count])));
    return { clock, words, text };
  });
}

describe('the diagram of a log', () => {
  const ORDER = ['Ann sends order [1, 0]', 'Bob receives order [1, 1]', 'Bob packs [1, 2]', 'Ann waits [2, 0]'];

  it.each([
    ['as it is', ORDER],
    ['in round brackets without blanks', ORDER.map((line) => line.replace(/\[(\d), (\d)\]/, '($1,$2)'))],
    ['with named clocks', ORDER.map((line) => line.replace(' [', ', vector clock: ['))],
    ['with CRLF and a byte-order mark', [`\ufeff${ORDER.join('\r\n')}\r\n`]],
  ])('has the words and stamps of a log %s', async (_, lines) => {
    expect(await sheetOf(...lines)).toMatchObject({
      lanes: ['Ann', 'Bob'],
      dots: ['[1 0]', '[1 1] receives order', '[1 2] packs', '[2 0] waits'],
      arrows: ['sends order'],
      notes: expect.stringMatching(/^From a log/),
    });
  });

  it('orders the lanes as the lists do, and puts causes first', async () => {
    const sheet = await sheetOf(ORDER[1], ORDER[2], ORDER[0], ORDER[3]);
    expect(sheet.lanes).toEqual(['Ann', 'Bob']);
    expect(sheet.dots).toEqual(['[1 0]', '[1 1] receives order', '[2 0] waits', '[1 2] packs']);
  });

  it('keeps an entry whose process has no line', async () => {
    expect(await sheetOf('P1 sends m [1, 0, 0]', 'P3 receives m [1, 0, 1]')).toMatchObject({
      lanes: ['P1', 'Unnamed 2', 'P3'],
      dots: ['[1 0 0]', '[1 0 1] receives m'],
    });
  });

  it('draws a broadcast from one dot, and a send that nobody receives as an event', async () => {
    const sheet = await sheetOf(
      'A sends m [1,0,0]',
      'C receives m [1,0,1]',
      'B receives m [1,1,0]',
      'B sends n [1,2,0]',
    );
    expect(sheet.dots).toEqual(['[1 0 0]', '[1 0 1] receives m', '[1 1 0] receives m', '[1 2 0] sends n']);
    expect(sheet.arrows).toHaveLength(2);
  });

  it.each([
    ['10.0.0.1:80', '节点乙'],
    ['C1', 'All'],
    ['P2', 'P1'],
    [`${'worker-'.repeat(8)}1`, `${'worker-'.repeat(8)}2`],
  ])('keeps the names %s and %s, and any words', async (one, other) => {
    const words = String.raw`收到 "привет" $x$ C:\\tmp #1`;
    const sheet = await sheetOf(shiviz(words, one, { [one]: 1 }), shiviz(words, other, { [one]: 1, [other]: 1 }));
    expect(sheet).toMatchObject({ lanes: [one, other], dots: ['[1 0]', `[1 1] ${words}`], arrows: [words] });
  });

  it('says what it leaves out', async () => {
    const { notes } = await sheetOf('Started.', ORDER[0], ORDER[1], 'Bob is content [1, 1]', ORDER[2]);
    expect(notes).toContain('Lines without an event of their own: 2, first line 1.');
    const long = await sheetOf(shiviz('asks', 'A', { A: 1 }), shiviz('hears '.repeat(30), 'B', { A: 1, B: 1 }));
    expect(long.notes).toContain('shortened');
    const fields = await sheetOf('(?<host>\\w+) (?<level>\\w+) (?<clock>{.*})', '', 'A info {"A":1}', 'B warn {"B":1}');
    expect(fields.notes).toContain('Fields not drawn: level.');
  });

  it('gives the words of a receipt to no other event when its message is lost', async () => {
    const { printed } = await sheetOf(...ORDER);
    expect(drawn(`${printed}\n@0ms..1s cut Ann->Bob`).dots).toEqual(['[1 0]', '[0 1] packs', '[2 0] waits']);
  });

  it.each([2, 3, 4, 16])('has all stamps and words of the longest log of %i processes, and a link', async (count) => {
    const events = busyLog(count, MAX_DIAGRAM_EVENTS, count);
    const { dots, arrows, run } = await sheetOf(...events.map(({ text }) => text));
    expect(dots).toHaveLength(events.length);
    for (const [index, { clock, words }] of events.entries()) {
      const stamp = `[${clock.join(' ')}]`;
      expect(dots[index]).toBe(arrows.includes(words) ? stamp : `${stamp} ${words}`);
    }
    expect(fitsInLink(encodeSealedLink(run.scenario, run.protocol))).toBe(true);
  });

  it.each([
    ['more than 100 events', busyLog(3, MAX_DIAGRAM_EVENTS + 1, 1).map(({ text }) => text)],
    ['2 to 16 processes', busyLog(17, 17, 1).map(({ text }) => text)],
    ['2 to 16 processes', [shiviz('idles', 'A', { A: 1 })]],
    ['line 2 both receives and sends', ['A sends m [1,0,0]', 'B receives and forwards m [1,1,0]', 'C gets m [1,1,1]']],
    ['missing before line 4', [shiviz('a', 'A', { A: 1 }), shiviz('b', 'B', { B: 2 })]],
    [
      'do not give the clock in line 2',
      ['A sends m, clock [1,0]', 'B receives m, clock [1,0]', 'B sends n, clock [1,1]'],
    ],
    [
      'who sent each message',
      [shiviz('a', 'A', { A: 1 }), shiviz('b', 'B', { B: 1 }), shiviz('c', 'C', { A: 1, B: 1, C: 1 })],
    ],
  ])('is not given, and says: %s', async (reason, lines) => {
    expect(await refusal(...lines)).toContain(reason);
  });
});
