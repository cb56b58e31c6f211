import { expect, it } from 'vitest';
import { readPlace } from '../../../src/teach/practice/addresses.ts';
import { readAnswer } from '../../../src/teach/practice/answers.ts';
import { studentKey } from '../../../src/teach/practice/homework.ts';
import { isMastered, nextKind } from '../../../src/teach/practice/mastery.ts';

const read = (kind, text, length?) => readAnswer({ kind, labels: [''], length }, [text]);

it.each([
  '[1,2,0]',
  '1 2 0',
  '(1, 2, 0)',
  ' <1;2;0>. ',
  '⟨1, 2, 0⟩',
  '{1 2 0}',
  '［１，２，０］',
  '1、2、0',
  '= [1, 2, 0]',
  '1\u00a02\u200b 0',
  '1,2,0,',
  '01 2 0',
  '1.2.0',
  'A:1, B:2, C:0',
])('reads %s as a vector', (text) => expect(read('list', text, 3)).toEqual({ ok: true, value: '[1,2,0]' }));

it.each(['', '120', '1 2', '1 2 0 0', '1 two 0', '1.5 2 0', '-1 2 0', 'B:2 A:1 C:0'])(
  'does not read "%s" as a vector of three',
  (text) => {
    expect(read('list', text, 3)).toMatchObject({
      ok: false,
      error: { message: expect.stringContaining('3 numbers') },
    });
  },
);

it.each([
  ['number', ' 4. ', '4'],
  ['number', '４', '4'],
  ['number', '4 5', undefined],
  ['number', 'none', undefined],
  ['list', '[]', '[]'],
  ['list', 'None', '[]'],
  ['list', ',', undefined],
  ['list', '1144', undefined],
  ['list', '[12]', '[12]'],
  ['number', '4.5', undefined],
  ...['1250', '1250ms', '1250 MS', '1.25 s', '1,25s', '1,250 ms', '1 250', '1.25 seconds'].map((text) => [
    'time',
    text,
    '1250 ms',
  ]),
  ...['-78', '−78 ms', '– 78', '-0.078s'].map((text) => ['time', text, '-78 ms']),
  ['time', '+78', '78 ms'],
  ['time', 'soon', undefined],
])('reads the %s "%s" as %s', (kind, text, value) => {
  expect(read(kind, text).value).toBe(value);
});

it('names the field that cannot be read', () => {
  expect(readAnswer({ kind: 'number', labels: ['a', 'b'] }, ['1', ''])).toMatchObject({
    error: { field: 1, message: expect.stringContaining('for b') },
  });
});

it('takes a name as the same however it is typed', () => {
  expect(new Set(['José  Núñez', ' jose nunez', 'Núñez, José', 'JOSE\u0301 NÚÑEZ\u200b'].map(studentKey)).size).toBe(1);
  expect(studentKey('李明')).not.toBe(studentKey('李华'));
});

it.each([
  ['#/practice/v1/raft/vote.log/10/12345', 'damaged'],
  ['#/practice/v1/raft/vote.log/1000/123456', 'damaged'],
  ['#/practice/v1/raft/vote', 'damaged'],
  ['#/practice/v2/raft', 'newer'],
])('refuses %s as %s', (address, error) => expect(readPlace(address)).toEqual({ ok: false, error }));

it('masters a kind by four right answers in a row, and loses it by a wrong one', () => {
  expect(
    [
      [true, true, true],
      [false, true, true, true, true],
      [true, true, true, true, false],
    ].map(isMastered),
  ).toEqual([false, true, false]);
});

it('brings a missed kind back far more often than a mastered one, and never the last one at once', () => {
  const marks = { missed: [false], mastered: [true, true, true, true], last: [false] };
  const next = Array.from({ length: 300 }, (_, seed) =>
    nextKind(Object.keys(marks), (kind) => marks[kind], 'last', seed),
  );
  expect(new Set(next)).toEqual(new Set(['missed', 'mastered']));
  expect(next.filter((kind) => kind === 'missed').length).toBeGreaterThan(250);
});
