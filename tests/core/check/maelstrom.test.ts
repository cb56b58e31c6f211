import { describe, expect, it } from 'vitest';
import { findRuns, readRun } from '../../../src/interop/find-runs.ts';
import { checkParsedHistory, parseHistory, readCheckOptions } from '../../../src/node/api/check-history.ts';
import { asEdn, historyTxt, said } from '../../support/jepsen.ts';

const check = (text: string, options = {}) =>
  checkParsedHistory(parseHistory(text, options), readCheckOptions(options));
/** Entries are 10 ms apart. */
function timed(calls: string): string {
  let index = 0;
  return asEdn(historyTxt(calls)).replaceAll('{:process', () => `{:index ${index}, :time ${index++ * 1e7}, :process`);
}
const send = (client: number, message: number, end: number | string) =>
  `${client} send [[:send "9" ${message}]] > ${typeof end === 'string' ? end : `[[:send "9" [${end} ${message}]]]`}`;
const poll = (entries: string) => `2 poll [[:poll]] > [[:poll {"9" [${entries}]}]]`;
const ASSIGN = '2 assign ["9"]';
const THREE = [send(0, 1, 0), send(0, 2, 5), send(0, 3, 9)];
const UNRECORDED = '2 poll [[:poll]] > [[:poll]]';
const ALL = poll('[0 1] [5 2] [9 3]');

describe('Maelstrom’s histories', () => {
  it.each<[string, string[], number[]?]>([
    ['Correct echoes: 1 answer', ['0 echo "a" > {:type "echo_ok", :echo "a", :in_reply_to 1}']],
    ['1 request got no echo', ['0 echo "a"', '0 echo "b" > info']],
    ['C0 sends "a" and gets back "b"', ['0 echo "a" > {:echo "b"}'], [0]],
    ['Undecided: no echo', ['0 echo "a" > info']],
    ['no duplicate among 2', ['0 generate nil > 9007199254740992', '1 generate nil > 9007199254740993']],
    ['no duplicate among 2', ['0 generate nil > 1', '1 generate nil > "1"', '2 generate nil > info']],
    [
      'C0 and C1 both get',
      ['0 generate nil > {:a 1, :b 2}', '0 generate nil > 1', '1 generate nil > {:b 2, :a 1}'],
      [0, 2],
    ],
    ['Consistent logs: 3', [...THREE, poll(''), poll('[0 1]'), ASSIGN, poll('[5 2] [9 3]')]],
    ['Consistent logs', [...THREE, ALL, '2 assign ["8"]', ASSIGN, ALL, '2 crash nil > info', ALL]],
    [
      'Consistent logs',
      [send(0, 1, 'info'), send(1, 2, 1), '2 poll [[:poll]] > [[:poll {"9" nil}]]', poll('[0 1] [1 2]')],
    ],
    ['Undecided: 2 of 3 requests got no echo', ['0 echo "a"', '0 echo "b" > info', '1 echo "c" > info']],
    [
      'Undecided: no poll returned 3 acknowledged messages, but the answer is not recorded',
      [...THREE, ASSIGN, UNRECORDED],
    ],
    ['Undecided: no poll returned 1', [...THREE, ASSIGN, poll('[0 1]'), UNRECORDED, poll('[9 3]')]],
    ['Two messages at one offset', [send(0, 1, 0), send(1, 2, 0)], [0, 1]],
    ['Duplicate message', [send(0, 1, 0), poll('[0 1] [1 1]')], [0, 1]],
    ['Unsent message', [poll('[0 1]'), send(0, 1, 0)], [0]],
    ['Aborted read', [send(0, 1, 'fail'), poll('[0 1]')], [0, 1]],
    ['Poll skips', [...THREE, poll('[0 1] [9 3]')], [1, 3]],
    ['Poll skips', [...THREE, poll('[0 1]'), ASSIGN, poll('[9 3]')], [1, 3, 5]],
    ['Poll goes back', [...THREE, ALL, poll('[9 3]')], [3, 4]],
    ['Send goes back', [send(0, 1, 4), send(0, 2, 3)], [0, 1]],
    ['Lost write', [...THREE, poll('[5 2] [9 3]')], [0, 3]],
    ['Unseen write', [...THREE, ASSIGN, poll('[0 1] [5 2]'), poll('')], [2, 5]],
    ['Undecided: no poll returned 2', [ASSIGN, ...THREE, poll('[0 1]')]],
    ['Undecided: a message is sent to one key twice', [send(0, 1, 0), send(0, 1, 1)]],
  ])('say “%s”', (message, calls, conflict) => {
    for (const text of [historyTxt(calls.join('; ')), timed(calls.join('; '))]) {
      const result = check(text);
      expect(result.message).toContain(message);
      expect('conflict' in result ? result.conflict : undefined).toEqual(conflict);
      expect(result.notes).toBeUndefined();
    }
  });

  it.each(['0 subscribe ["9"]', '0 send 4', '0 poll [[:poll] [:poll]]', poll('1 2')])('are refused with %s', (call) => {
    expect(said(historyTxt(`${ASSIGN}; ${call}`))).toMatch(/^refused: line 3: .* is not understood/);
  });

  it('say that a model does not apply', () => {
    expect(check(timed('0 echo 1'), { model: 'eventual' })).toMatchObject({
      model: 'echo',
      notes: [expect.stringContaining('eventual was not checked')],
    });
  });

  it('have stable latencies if they have times', () => {
    const calls = '0 broadcast 1; 0 read nil > [1]; 1 read nil > nil; 0 broadcast 2; 1 read nil > [1 2]';
    expect(check(timed(calls), { model: 'eventual' }).stableLatencies).toMatchObject({ min: 0, median: 30, max: 30 });
    expect(check(historyTxt(calls), { model: 'eventual' })).not.toHaveProperty('stableLatencies');
  });

  it('are held to an availability', () => {
    const text = historyTxt('0 txn [[:w 1 1]]; 1 txn [[:w 1 2]] > fail');
    expect(check(text, { availability: '0.5' })).toMatchObject({ verdict: 'holds', availability: 0.5 });
    expect(check(text, { availability: 'total' })).toMatchObject({ model: 'availability', conflict: [1] });
    expect(() => check(text, { availability: '99' })).toThrow('a share from 0 to 1');
  });

  it('take the messages between servers from results.edn', async () => {
    const file = (source: string) => ({ source, path: '', size: source.length });
    const results = file('{:net {:all {:msgs-per-op 14.5}, :servers {:msgs-per-op 12.5}}, :valid? true}');
    const run = { name: '', files: [file(timed('0 echo 1'))], results, log: undefined };
    const history = await readRun(run, async (value) => ({ ok: true, value }), {});
    expect(history).toMatchObject({ value: { figures: { availability: 1, messagesPerOperation: 12.5 } } });
  });
});

it('reads history.txt if history.edn lacks the answers of polls', async () => {
  const ending = (last: string) => historyTxt([...THREE, ASSIGN, last].join('; '));
  const texts = { 'run/history.edn': asEdn(ending(UNRECORDED)), 'run/history.txt': ending(ALL) };
  const files = Object.entries(texts).map(([path, source]) => ({ path, source, size: source.length }));
  const read = (value: string) => ({ ok: true, value }) as const;
  const [run] = await findRuns(files, read);
  const { value: history } = await readRun(run, read, {});
  expect(history.notes).toEqual([expect.stringContaining('run/history.txt was read')]);
  expect(checkParsedHistory(history, readCheckOptions({})).verdict).toBe('holds');
});
