/** What the plain diagram takes from its run, and what an author adds without changing it. */
import { expect, it } from 'vitest';
import { checkHistory } from '../../src/core/check/check-history.ts';
import { arrowHue } from '../../src/draw/diagram/space-time/content.ts';
import { WHOLE_RUN } from '../../src/draw/diagram/space-time/first-part.ts';
import { runDiagram } from '../../src/draw/diagram/space-time/run-diagram.ts';
import { historyContent, historyDiagram } from '../../src/draw/history/history-diagram.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { bar, cutAfter, FORWARDED, sheetRun } from '../support/sheet.ts';

const COMMIT = `two-phase-commit duration=1.5s
network delay=10..30ms
@50ms C1 write x=1
@100ms..900ms partition S1/S2,S3`;
const SNAPSHOT = `snapshot duration=160ms
network delay=40ms fifo=true
set randomPayments=false
@20ms trigger S1 timer=snapshot
@40ms trigger S2 timer=payS1
@20ms delay S1-S3.1 by=30ms`;

const commit = (...lines) => runText([COMMIT, ...lines].join('\n'));
const textsOf = (drawing) => drawing.layers.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []));
const wordsOf = (parts) => parts.map(({ words }) => words?.text);

it('draws a snapshot’s cut, with the payment that crosses it, and dashes the markers', () => {
  const { arrows, content } = runDiagram(runText(SNAPSHOT)).layout;
  expect(content.cuts).toHaveLength(1);
  const [{ forward, backward }] = content.cuts;
  expect([wordsOf(forward.map((index) => arrows[index])), backward]).toEqual([['$20'], []]);
  expect(wordsOf(arrows.filter(({ dash }) => !dash))).toEqual(['$20']);
});

it('draws a partition only while it divides the lanes that are shown', () => {
  expect(textsOf(runDiagram(commit()).draw())).toContain('partition');
  expect(runDiagram(commit('mark lanes at=start text="S2 S3"')).layout.fences).toEqual([]);
});

it('says that a disk is lost', () => {
  const run = runText('raft duration=400ms\n@100ms wipe S1');
  expect(wordsOf(runDiagram(run).layout.dots).join()).toContain('disk lost');
});

it('writes ballots and terms on the arrows', () => {
  const paxos = runText('consensus duration=1s\n@100ms C1 write x=red');
  expect(wordsOf(runDiagram(paxos).layout.arrows)).toEqual(
    expect.arrayContaining(['promise (1.P1)', 'accept (1.P1) red']),
  );
  expect(wordsOf(runDiagram(galleryRun('raft/leader-crashes')).layout.arrows)).toContain('vote? (term 2)');
});

it('frames the phases on request', () => {
  const run = runText('two-phase-commit duration=1s\n@50ms C1 write x=1');
  expect(runDiagram(run).layout.remarks).toEqual([]);
  expect(wordsOf(runDiagram(run, { hasPhases: true }).layout.remarks)).toEqual([
    'Phase 1: prepare',
    'Phase 2: decision',
  ]);
});

it('opens a long run around its fault, until a mark chooses', () => {
  const run = galleryRun('raft/leader-crashes');
  const { dots, arrows } = runDiagram(run).layout;
  expect([dots.some(({ isCrash }) => isCrash), wordsOf(dots).includes('leader')]).toEqual([true, true]);
  expect(arrows.length).toBeLessThan(25);
  const whole = runDiagram({ ...run, scenario: { ...run.scenario, marks: [WHOLE_RUN] } });
  expect(whole.choices).toMatchObject({ from: 0, to: run.reached });
});

it('leaves out the polling of a long run', () => {
  const { choices } = runDiagram(commit('when "first send Decision" crash T1'));
  expect(choices.omitted).toEqual(['AskOutcome']);
});

it('bends no arrow for a frame, and colours none with a bar', () => {
  const plain = runText('two-phase-commit duration=1s\n@50ms C1 write x=1');
  const start = '"first receive Prepare on S2"';
  const marks = [
    'mark frame at=60ms..125ms text="Phase 1"',
    `mark bar at="first receive Decision on S2" on=${start}`,
    `mark style at=${start} text=red`,
  ];
  const { arrows, remarks, content } = runDiagram(
    runText(['two-phase-commit duration=1s\n@50ms C1 write x=1', ...marks].join('\n')),
  ).layout;
  expect(remarks).toHaveLength(1);
  expect(arrows.map(({ points }) => points.length)).toEqual(
    runDiagram(plain).layout.arrows.map(({ points }) => points.length),
  );
  expect(arrows.filter((arrow) => arrowHue(content, arrow))).toEqual([]);
});

it('colours and dashes by sender or by kind', () => {
  const run = commit();
  const { arrows } = runDiagram(run, { coloursBy: 'sender', dashesBy: 'kind' }).layout;
  const count = (keyOf) => new Set(arrows.map((arrow) => JSON.stringify(keyOf(arrow)))).size;
  const [sender, kind] = [({ send }) => run.trace.from(send), ({ send }) => run.trace.word(send)];
  expect([count(({ hue }) => [hue]), count((one) => [sender(one), one.hue])]).toEqual([count(sender), count(sender)]);
  expect([count(({ dash }) => [dash]), count((one) => [kind(one), one.dash])]).toEqual([count(kind), count(kind)]);
});

it('draws an author’s arrow, which changes no stamp', () => {
  const arrow = 'mark arrow on="first receive on S3" at="first step stamp on S1" text="<b>why</b>"';
  const [plain, marked] = [[], [arrow]].map((lines) => runDiagram(sheetRun('vector', ...FORWARDED, ...lines)));
  expect(marked.layout.pointers).toMatchObject([{ from: 3, to: 0 }]);
  expect(textsOf(marked.draw()).sort()).toEqual([...textsOf(plain.draw()), '<b>why</b>'].sort());
});

it('numbers the events of each lane, with the letter of its name', () => {
  const namesOf = (...lines) =>
    wordsOf(runDiagram(sheetRun('vector', ...FORWARDED, ...lines), { hasNumbers: true }).layout.dots);
  expect(namesOf('name S1 "process P"', 'name S2 "Q"')).toEqual(['p₁', 'q₁', 'q₂', 'c₁']);
  expect(namesOf('name S1 "Alice"', 'name S2 "Q"')).toEqual(['a₁', 'b₁', 'b₂', 'c₁']);
});

it('lets time run upwards', () => {
  const { arrows } = runDiagram(sheetRun('vector', ...FORWARDED, 'mark diagram at=start text=up')).layout;
  expect(arrows.map(({ points }) => points.at(-1).y < points[0].y)).toEqual([true, true]);
});

it('marks the message that crosses a cut backwards, but not in an exercise', () => {
  const run = sheetRun('vector', ...FORWARDED, ...cutAfter('S2'));
  const backward = (choices) => runDiagram(run, choices).layout.content.cuts[0].backward;
  expect(textsOf(runDiagram(run).draw())).toContain('inconsistent cut');
  expect(textsOf(runDiagram(run, { isBlank: true }).draw())).not.toContain('inconsistent cut');
  expect([{}, { isBlank: true }, { hasVerdict: false }].map(backward)).toEqual([[0], [], []]);
});

it('draws an author’s cut straight where the events allow it', () => {
  const [{ points }] = runDiagram(sheetRun('vector', ...FORWARDED, ...cutAfter('S1', 'S2'))).layout.cuts;
  expect(new Set(points.map(({ x }) => x)).size).toBe(1);
});

it('shows where bars take effect, or which of them contradict each other', () => {
  const orderOf = (first, second) => {
    const bars = [bar('S1', 100, 500, 'Wx1'), bar('S2', 150, 250, first), bar('S3', 300, 400, second)];
    const { dots, content } = runDiagram(sheetRun('vector', ...bars.flat())).layout;
    return [content.order.points, content.order.conflict].map((some) => wordsOf(some.map((dot) => dots[dot])));
  };
  expect(orderOf('Rx0', 'Rx1')).toEqual([['Rx0', 'Wx1', 'Rx1'], []]);
  expect(orderOf('Rx1', 'Rx0')).toEqual([[], expect.arrayContaining(['Rx1', 'Rx0'])]);
});

it('draws a checked history as bars, under its verdict', () => {
  const common = { key: 'x', status: 'ok' };
  const operations = [
    { ...common, client: 'A', op: 'write', value: '1', result: null, invoke: 0, return: 10 },
    { ...common, client: 'B', op: 'read', result: null, invoke: 20, return: 30 },
    { ...common, client: 'A', op: 'write', value: '2', status: 'unknown', invoke: 40, return: null },
  ];
  const verdict = checkHistory(operations, { model: 'linearizable' });
  const { dots, order } = historyContent(operations, verdict);
  expect(order.conflict.map((dot) => dots[dot].at)).toContain(20);
  expect(dots.filter(({ barTo }) => barTo).map(({ at, barTo }) => [at, dots[barTo].at])).toEqual([
    [0, 10],
    [20, 30],
    [40, 41],
  ]);
  const drawing = historyDiagram(operations, verdict);
  expect([drawing.words, textsOf(drawing).join()]).toEqual([verdict.message, expect.stringContaining('(no answer)')]);
});
