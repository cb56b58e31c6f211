import { describe, expect, it } from 'vitest';
import { contains, overlaps } from '../../../src/core/base/geometry.ts';
import { drawAnomaly } from '../../../src/draw/scene/elements/anomaly.ts';
import { kindOf } from '../../../src/interop/file-kind.ts';
import { checkHistory } from '../../../src/node/api/index.ts';
import { asEdn, historyTxt } from '../../support/jepsen.ts';

const SKEW = historyTxt('0 txn [[:append 1 7] [:append 2 8]]; 1 txn [[:r 1 nil] [:r 2 nil]] > [[:r 1 nil] [:r 2 [8]]]');
const asJson = (txt: string) =>
  txt
    .replace(
      /^(.*)\t(.*)\t(.*)\t(.*)$/gm,
      (_, process, type, f, value) =>
        `{"process":${process},"type":${type},"f":${f},"value":${value.replaceAll(' ', ',')}}`,
    )
    .replace(/:([a-z]+)/g, '"$1"')
    .replaceAll('nil', 'null');
const bare = (txt: string) => asEdn(txt).replace(/:process \d+, |:f :txn, /g, '');

describe('a history of transactions', () => {
  it.each([
    ['history.txt', SKEW],
    ['EDN', asEdn(SKEW)],
    ['JSON', asJson(SKEW)],
    ['EDN without :f and :process', bare(SKEW)],
    ['JSON without them', asJson(SKEW).replace(/"process":\d+,|"f":"txn",/g, '')],
  ])('is read from %s', async (_, text) => {
    expect(kindOf(text)).toBe('history');
    expect(await checkHistory(text)).toMatchObject({
      model: 'serializable',
      object: 'txn',
      operations: 2,
      message:
        'Not serializable: read skew (G-single). T1 comes before T3: T1 appended 8 to key 2, and T3 read it. T3 comes before T1: T3 read key 1 and did not see T1’s append of 7.',
    });
    expect((await checkHistory(text, { model: 'read-committed' })).verdict).toBe('holds');
  });

  it.each([
    ['0 txn [[:w 1 5]] > info; 1 txn [[:r 1 5]]', 'Strict serializable'],
    ['0 txn [[:w 1 5]] > info; 1 txn [[:r 1 nil]]; 1 txn [[:r 1 5]]', 'Strict serializable'],
    ['0 txn [[:w 1 5]] > info; 1 txn [[:r 1 5]]; 2 txn [[:r 1 nil]]', 'stale read (G-single-realtime)'],
    ['0 txn [[:w 1 5]] > fail; 1 txn [[:r 1 5]]', 'aborted read (G1a)'],
    ['0 txn [[:w 1 5]]; 0 txn [[:w 1 nil]]; 1 txn [[:r 1 nil]]', 'Undecided'],
    ['0 txn [[:r 1 0]]', '0 may be the first value'],
  ])('%s: %s', async (calls, words) => {
    expect((await checkHistory(historyTxt(calls), { model: 'strict-serializable' })).message).toContain(words);
  });

  it('takes a first value for its registers', async () => {
    expect((await checkHistory(historyTxt('0 txn [[:r 1 0] [:w 1 1]]'), { initial: 0 })).verdict).toBe('holds');
  });

  it('tells nothing of real time if it has only completions', async () => {
    const text = bare(historyTxt('0 txn [[:w 1 5]]; 1 txn [[:r 1 nil]]')).replace(/.*:invoke.*\n/g, '');
    expect((await checkHistory(text)).verdict).toBe('holds');
    expect((await checkHistory(text, { model: 'strict-serializable' })).verdict).toBe('undecided');
  });

  it.each([
    ['0 txn [[:cas 1 [2 3]]]', 'line 1: "[:cas 1 [2 3]]" is not understood'],
    ['0 txn [[:w 1 2]]; 0 txn [[:append 1 3]]', 'line 3: key "1" is both written and appended to'],
    ['0 txn [[:append 1 2] [:r 1 2]]', 'a read of the list "1" answers its elements'],
    ['0 txn [[:r 1 [1 2 ...]]]', 'printed only in part'],
    ['0 txn [[:r 1 nil]] > nil', 'is no transaction'],
  ])('is refused: %s', async (calls, words) => {
    await expect(checkHistory(historyTxt(calls))).rejects.toThrow(words);
  });

  it('takes an isolation level, which single operations do not', async () => {
    await expect(checkHistory(SKEW, { model: 'linearizable' })).rejects.toThrow('is not for transactions');
    await expect(checkHistory(historyTxt('0 write 1'), { model: 'serializable' })).rejects.toThrow(
      'takes linearizable',
    );
  });

  it.each([2, 4, 30])('has a cycle of %i drawn within any width, with no words over each other', async (size) => {
    const ring = Array.from(
      { length: size },
      (_, at) => `0 txn [[:r ${at} nil] [:w ${(at + 1) % size} "${'long '.repeat(at)}"]]`,
    );
    const result = await checkHistory(historyTxt(ring.join('; ')));
    if (result.verdict !== 'violated') expect.fail(result.message);
    for (const room of [280, 700, 2000]) {
      const { shapes, width, height } = drawAnomaly(result.anomaly, room);
      const boxes = shapes.flatMap((shape) => (shape.kind === 'text' && shape.text !== '' ? [shape.box] : []));
      expect(width).toBeLessThanOrEqual(room);
      expect(boxes.every((box) => contains({ x: 0, y: 0, width, height }, box))).toBe(true);
      expect(boxes.some((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toBe(false);
    }
  });
});
