import { expect, it } from 'vitest';
import { kindOf } from '../../../src/interop/file-kind.ts';
import { readsClocks } from '../../../src/interop/logs/read-any-log.ts';
import { parseLog } from '../../../src/interop/logs/shiviz-log.ts';

/** The arrows of the first execution, by their lines, or why it is refused. */
function arrowsOf(text: string): string {
  const log = parseLog(text);
  if (!log.ok) return `${log.error[0]?.line}: ${log.error[0]?.message}`;
  const { cause = [], line = [], uncounted } = log.value.executions[0] ?? {};
  const arrows = [...cause].flatMap((from, to) => (from < 0 ? [] : `${line[from]}>${line[to]}`));
  return `${arrows.join(' ')}${uncounted?.count ? ` uncounted ${uncounted.first}` : ''}`;
}

const RECORDS = [
  { process: 0, type: 'send', clock: [1, 0] },
  { process: 1, type: 'receive', clock: [1, 1] },
];

it.each([
  ['P0 sends [1, 0]|P1 receives [1, 1]|P1 sends [1, 2]|P0 receives [2, 2]', '1>2 3>4'],
  ['Process 2 sent to Process 1 (0, 1)|Process 1 got it from Process 2 (1, 1)', '1>2'],
  ['zoe: sends <1,0>|adam: idles <0,1>|adam: receives <1,2>', '1>3'],
  ['10:00:01 node 1 VC=[0 0 0]|10:00:02 node 1 VC=[1 0 0]|10:00:03 node 3 VC=[1 0 1]', '2>3'],
  ['Note sent from proc A [0, 0] -> [1, 0]|Note from proc A received at proc B [0, 0] -> [1, 1]', '1>2'],
  ['P1 sends a note|  clock: [1, 0]|P2 receives a note|  clock: [1, 1]', '2>4'],
  ['P0 sends [1, 0]|P1 local [0, 1]|P1 receives [1, 0]|P1 has clock [1, 2]|P1 ends with [1, 2]', '1>3'],
  ['P0 sends, clock [1, 0]|P1 sends, clock [0, 1]|P1 delivers, clock [1, 1]', '1>3 uncounted 3'],
  ['P0 sends [1, 0]|P1 receives [1, 1]|P0 local [2, 0]|P0 sends [1, 0]|P1 receives [1, 1]', '1>2'],
  ['Note sent from 812 [1, 0]|Note received at 77 [1, 1]', '1>2'],
  ['Process 1:|e1 [1 0]|Process 2:|e1 [0 1]|e2 [1 2]', '2>5'],
  ['Started process 2|Ann sends, clock [1, 0]|Bo receives, clock [1, 1]', '2>3'],
  ["P1 sends {'P1': 1, 'P2': 0}|P2 receives {'P2': 1, 'P1': 1}", '1>2'],
  ['P0: [1, 0]|P1: [0, 1]|P1: [1, 2]', '1>3'],
  ['log: [{zoe,1}] zoe {sending,hi}|log: [{ann,1},{zoe,1}] ann {received,hi}', '1>2'],
  ['P0 sends, clock [1, 0]|P1 sends, clock [0, 1]|P1 sends, clock [1, 3]', ''],
  [RECORDS.map((record) => JSON.stringify(record)).join('|'), '1>2'],
  [JSON.stringify(RECORDS, undefined, 2), '2>10'],
])('draws the messages of %s', (lines, arrows) => {
  const text = lines.replaceAll('|', '\n');
  expect([kindOf(text), arrowsOf(text)]).toEqual(['log', arrows]);
});

it.each([
  ['P0 sends [1, 0]|P1 receives [2, 1]', /^2: .*raises only its own counter/],
  ['P0 sends [1, 0]|P0 local [2, 0]|P1 receives [2, 1]', /^3: .*sends nothing: .*only its own counter/],
  ['P0 sends [1, 0]|P1 receives from P0 [0, 1]', /^2: .*the larger of each counter/],
  ['P0 sends [1,0,0]|P1 receives [1,1,0]|P1 sends [1,2,0]|P2 receives [0,2,1]', /^4: .*the larger of each counter/],
  ['P0 sends [1, 0]|P1 receives [1, 1]|P1 local [0, 2]', /^3: .*never goes down/],
])('names the rule that %s breaks', (lines, rule) => {
  expect(arrowsOf(lines.replaceAll('|', '\n'))).toMatch(rule);
});

it.each([
  'S0 sends, matchIndex=[1, 0]|S1 receives, matchIndex=[1, 1]',
  'P0 sends [4, 9]|P1 receives [4, 9]|P1 sends [7, 2]|P0 receives [7, 2]',
  'P0 moves to (1, 0)|P1 moves to (0, 1)|P1 moves to (1, 2)',
  'S1 sends to [2, 3]|S2 sends to [1, 3]',
  'P0 sends, clock [1, 0, 0]|P2 receives, clock [1, 2, 1]',
])('draws no arrows from %s', (lines) => {
  expect(readsClocks([{ path: 'a.log', text: lines.replaceAll('|', '\n') }], {})).toBe(false);
});

it.each([
  '{:process 0, :type :ok, :f :send, :value [1 0]}|{:process 1, :type :ok, :f :receive, :value [1 1]}',
  '{"process": 0, "type": "ok", "f": "send", "offsets": [1, 0]}|{"process": 1, "type": "ok", "f": "send", "offsets": [0, 1]}',
])('leaves the history %s a history', (lines) => {
  expect(kindOf(lines.replaceAll('|', '\n'))).toBe('history');
});

it.each([
  ['P1 sends a note to P2\nclock now: [1, 0]\nP2 receives it from P1\nclock now: [1, 1]', []],
  ['Process 1:\n  send, clock [1, 0]\nProcess 2:\n  receive, clock [1, 1]', []],
  ['P1 sends\nP1 clock [1, 0]\nP2 receives\nP2 clock [1, 1]\nbye', [5]],
  ['P2 sends\nP1 sends\nclock [1, 0]\nP2 sends\nP2 receives, clock [1, 1]', [1, 4]],
])('counts a line above a clock as read if it gives the event its process or its words: %j', (text, lines) => {
  expect(parseLog(text).value.unread).toMatchObject({ count: lines.length, ...(lines[0] && { first: lines[0] }) });
});
