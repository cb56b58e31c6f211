import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { overlaps } from '../../../src/core/base/geometry.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { strokesOf } from '../../../src/core/sim/strokes/strokes.ts';
import { concurrentDots } from '../../../src/draw/diagram/space-time/concurrent-dots.ts';
import { runDiagram } from '../../../src/draw/diagram/space-time/run-diagram.ts';
import { drawCross } from '../../../src/draw/scene/elements/arrow.ts';
import { wordsOfMessage } from '../../../src/draw/scene/input/messages.ts';
import { passesThrough } from '../../../src/draw/track.ts';
import { readSheet } from '../../../src/interop/sequences/sheet/read-sheet.ts';
import { redraw } from '../../../src/store/redraw.ts';
import { effectOfFaults } from '../../../src/story/answer/effect.ts';
import { faultLabels } from '../../../src/story/faults/fault-label.ts';
import { markWarnings } from '../../../src/story/marks/mark-warnings.ts';
import { picker } from '../../support/random-clicks.ts';
import { mermaid, sequenceSheet } from '../../support/sequence-sheet.ts';
import { plantUml } from './outline.ts';

const plantUmlSheet = (...lines) => sequenceSheet(plantUml(lines.join('\n')));
const shapesOf = ({ draw }) => draw().layers.flatMap(({ shapes }) => shapes);
const textsOf = (sheet) => shapesOf(sheet).flatMap(({ text }) => text ?? []);
const sheetOf = (...lines) => sequenceSheet(mermaid(...lines));
const wordsOf = ({ layout }) => layout.arrows.map(({ words }) => words?.text);
const stampsOf = ({ layout }) => layout.dots.map(({ stamp }) => stamp);
const refusal = (...lines) => readSheet({ name: 'file', text: mermaid(...lines) }).error;

describe('the sheet of a sequence diagram', () => {
  it('counts messages and steps, but neither notes nor lost receipts', () => {
    const sheet = sheetOf('A->>A: think', 'A->>B: ask', 'Note over A,B: wait', 'B-->>A: yes', 'A-xB: thanks');
    expect(stampsOf(sheet)).toEqual(['[1 0]', '[2 0]', '[2 1]', '[2 2]', '[3 2]', '[4 2]']);
    expect(sheet.layout.dots[0].words.text).toBe('think');
    expect(sheet.layout.arrows).toMatchObject([{ style: [] }, { style: ['dashed'] }, { ending: 'lost' }]);
    expect(sheet.layout.remarks).toMatchObject([{ kind: 'aside', lanes: [0, 1], words: { text: 'wait' } }]);
    expect(atOnce(markWarnings(sheet.run))).toEqual([]);
  });

  it('keeps long names, backslashes and the ids of processes as they are written', () => {
    const name = 'The coordinator of all transactions in the west';
    const sheet = sheetOf(`participant c as ${name}`, 'c->>B: tell P2 "now"', String.raw`B->>c: C:\<br>next`);
    expect(sheet.layout.content.lanes[0].text).toBe(name);
    expect(wordsOf(sheet)).toEqual(['tell P2 "now"', 'C:\\ next']);
    expect(wordsOfMessage(sheet.run, sheet.run, sheet.layout.arrows[0].send)).toBe('tell P2 "now"');
  });

  it('lets no branch of par hear of the reply in another', () => {
    const sheet = sheetOf('par', 'A->>B: a', 'B->>A: b', 'and', 'A->>C: c', 'C->>A: d', 'end');
    const onLane = (lane) => sheet.layout.dots.flatMap((dot, index) => (dot.lane === lane ? index : []));
    for (const dot of onLane(1))
      expect(concurrentDots(sheet.run, sheet.layout, dot)).toEqual(expect.arrayContaining(onLane(2)));
    expect(wordsOf(sheet)).toEqual(['a', 'c', 'b', 'd']);
    expect(sheet.notes).toContain('par');
  });

  it('lets the messages of two branches cross', () => {
    expect(stampsOf(sheetOf('par', 'A->>B: a', 'and', 'B->>A: b', 'end')).sort()).toEqual([
      '[0 1]',
      '[1 0]',
      '[1 2]',
      '[2 1]',
    ]);
  });

  it.each([
    ['A ->(30) B: a', '& B ->(30) A: b'],
    ['A -> B: a', 'note left: hm', '& B -> A: b'],
    ['group one', 'A -> B: a', 'end', '& opt two', 'B -> A: b', 'end'],
    ['A -> B ++: a', '& return b'],
  ])('sends what & joins at once: %s / %s', (...lines) => {
    const sheet = plantUmlSheet(...lines);
    expect(stampsOf(sheet).sort()).toEqual(['[0 1]', '[1 0]', '[1 2]', '[2 1]']);
    expect(sheet.notes).toContain('joined by &');
  });

  it('draws its own title, but not a heading or the name of its file', () => {
    const { layout, ...titled } = plantUmlSheet('title Stock count', 'A -> B');
    expect(textsOf(titled)).toContain('Stock count');
    expect(layout.lanes.filter(({ label }) => overlaps(label.box, layout.title.box))).toEqual([]);
    expect(textsOf(sequenceSheet(`# Heading\n${plantUml('A -> B')}`))).toEqual(['A', 'B', '[1 0]', '[1 1]']);
  });

  it('draws a pause', () => {
    const sheet = plantUmlSheet('A -> B', '...', 'B -> A');
    expect(shapesOf(sheet).filter(({ dash }) => dash)).toHaveLength(1);
    expect(sheet.notes).not.toContain('Skipped');
  });

  it('draws a cross to itself with the words of its author', () => {
    const sheet = sheetOf('A->>B: open', 'A-xA: power fails', 'A->>A: wait');
    expect(sheet.layout.dots.slice(2)).toMatchObject([
      { words: { text: 'power fails' }, style: ['cross'] },
      { style: [] },
    ]);
    expect(shapesOf(sheet)).toContainEqual(drawCross(sheet.layout.dots[2], 6));
  });

  it.each([String.raw`\\files\share`, String.raw`a\\\b\{}\c\{}`, '*a* **b**'])('keeps %s as it is', (words) => {
    const sheet = sheetOf(`participant A as ${words}`, `A->>B: ${words}<br>${words}`, `Note over A: ${words}`);
    expect(textsOf(sheet).filter((text) => text === words)).toHaveLength(4);
  });

  it('gives the blanks of a stamp the width of a digit', () => {
    const stamp = shapesOf(sheetOf('A->>B: a')).find(({ text }) => text === '[1 1]');
    expect(stamp.font.family).toBe('values');
  });

  it('draws one branch of alt, and names the others', () => {
    const text = mermaid('alt busy', 'A->>B: no', 'else free', 'A->>B: yes', 'B->>A: good', 'end');
    expect(wordsOf(sequenceSheet(text))).toEqual(['no']);
    expect(sequenceSheet(text).notes).toContain('not drawn: “alt 2/2: free”');
    expect(wordsOf(sequenceSheet(text, { picks: { 0: 1 } }))).toEqual(['yes', 'good']);
  });

  it('draws either a break or the rest of its loop', () => {
    const text = mermaid('loop', 'break late', 'A->>B: stop', 'end', 'A->>B: more', 'end', 'B->>A: bye');
    expect(wordsOf(sequenceSheet(text))).toEqual(['more', 'bye']);
    expect(wordsOf(sequenceSheet(text, { picks: { 0: 0 } }))).toEqual(['stop', 'bye']);
  });

  it('does not call a lost message harmless', () => {
    const { run } = sheetOf('A-xB: commit', 'B->>A: done');
    expect(atOnce(effectOfFaults(run, [0]))).toMatchObject({ difference: 'undecided', verdict: 'harm not judged' });
  });

  it('says what it has skipped', () => {
    expect(sheetOf('autonumber', 'A->>+B: a', 'what is this').notes).toMatch(
      /^Not understood: line 4\..*Skipped: numbering and activations/,
    );
  });

  it('keeps words and notes when a message is moved', () => {
    const { run } = sheetOf('A-->>B: first', 'Note over B: hm', 'A->>B: second');
    const [{ fault, from, to }] = strokesOf(run);
    const moved = redraw(run, { erased: [fault], stroke: { from, to: { ...to, at: 300_000 } } });
    const { layout } = runDiagram(runToEnd(moved, run.protocol));
    expect(layout.arrows.toSorted((a, b) => a.from - b.from)).toMatchObject([
      { words: { text: 'first' }, style: ['dashed'], to: 3 },
      { words: { text: 'second' }, to: 2 },
    ]);
    expect(layout.remarks).toHaveLength(1);
  });

  it('holds 200 messages with all their words, and names each limit', () => {
    const many = (count, line) => Array.from({ length: count }, (_, index) => line(index));
    const { layout } = sheetOf(...many(200, (index) => `A-->>B: message number ${index} of a long talk`));
    expect(layout.arrows.filter(({ label }) => label)).toHaveLength(200);
    expect(refusal(...many(201, () => 'A->>B: x'))).toMatch(/201 messages/);
    expect(refusal(...many(16, (index) => `A->>B${index}: x`))).toMatch(/17 participants/);
    expect(refusal('A->>B: x', ...many(181, () => 'Note over A: x'))).toMatch(/180 notes/);
  });
});

describe('a random diagram', () => {
  const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
  const WORDS = [
    'ok',
    'prepare(n = 1)',
    '提交事务',
    'two<br>lines',
    'a long request that has to wrap, since it goes on and on',
  ];

  function statements(pick, depth) {
    const who = () => pick([...'ABCDE']);
    const inner = () => statements(pick, depth + 1);
    const message = () => `${who()}${pick(['->>', '->>', '-->>', '-x'])}${who()}: ${pick(WORDS)}`;
    const simple = [message, message, message, () => `Note over ${who()},${who()}: ${pick(WORDS)}`];
    const blocks = [
      () => ['par', ...inner(), 'and', ...inner(), 'end'],
      () => [`loop ${pick(WORDS)}`, ...inner(), 'end'],
    ];
    return Array.from({ length: pick([2, 3, 5]) }, () => pick(depth < 2 ? [...simple, ...blocks] : simple)()).flat();
  }

  it.each(Array.from({ length: 40 }, (_, number) => number))('%i is whole, and nothing covers anything', (number) => {
    const lines = ['A->>B: hello', ...statements(picker(SEED, `sequence ${number}`), 0)];
    const { layout } = runDiagram(sheetOf(...lines).run, { isDown: number % 4 > 0 });
    const name = (lane) => layout.content.lanes[lane].text;
    const drawn = layout.arrows.map(
      ({ from, lane, ending, words }) =>
        `${name(layout.dots[from].lane)}${ending === 'lost' ? '-x' : '->>'}${name(lane)}: ${words.text}`,
    );
    const written = lines.filter((line) => /^(.)-+(?:>>|x)(?!\1)/.test(line));
    expect(drawn.sort()).toEqual(written.map((line) => line.replace('--', '-').replace('<br>', ' ')).sort());
    const labels = [...layout.lanes, ...layout.dots, ...layout.arrows].map(({ label }) => label.box);
    const boxes = [...labels, ...layout.remarks.flatMap(({ kind, box }) => (kind === 'aside' ? box : []))];
    expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
    expect(
      layout.dots.filter(({ label }) => layout.arrows.some(({ points }) => passesThrough(points, label.box))),
    ).toEqual([]);
  });
});

it('leaves out pauses before it refuses a diagram for its many notes', () => {
  const lines = ['A -> B : ask', ...Array(100).fill('note over A : wait\n...')];
  const { text, notes } = readSheet({ name: 'long', text: plantUml(lines.join('\n')) }).value;
  expect(JSON.parse(text).marks.filter(({ kind }) => kind === 'aside')).toHaveLength(100);
  expect(notes).toContain('pauses and the crosses of messages to oneself are left out');
});

it('gives a message no duration, and an alt without else no missing branch', () => {
  const { run, notes } = sheetOf('alt hungry', 'A->>B: lunch?', 'end');
  expect(run.scenario.faults.map(faultLabels(run.protocol, run.scenario))).toEqual(['A: Send to B']);
  expect(notes).not.toContain('not drawn');
});
