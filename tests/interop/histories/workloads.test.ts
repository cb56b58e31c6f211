import { describe, expect, it } from 'vitest';
import { ok } from '../../../src/core/base/result.ts';
import { HISTORY_MODELS } from '../../../src/core/check/check-history.ts';
import { ISOLATION_LEVELS } from '../../../src/core/check/transactions/levels.ts';
import { kindOf } from '../../../src/interop/file-kind.ts';
import { findRuns, readRun } from '../../../src/interop/find-runs.ts';
import { checkParsedHistory, readCheckOptions } from '../../../src/node/api/check-history.ts';
import { checkHistory } from '../../../src/node/api/index.ts';
import { orThrow } from '../../../src/node/api/input-error.ts';
import { asEdn, historyTxt, said } from '../../support/jepsen.ts';

const TRANSFER = '0 transfer {:from 0, :to 1, :amount 5}';
const SKEW = historyTxt('0 txn [[:w 1 1] [:w 2 1]]; 1 txn [[:r 1 1] [:r 2 nil]]');

describe('a history that shows nothing is undecided', () => {
  it.each([
    '0 write 1 > fail; 1 cas [1 2] > info',
    '0 write 1; 1 read nil > info',
    '0 add 1 > info',
    `${TRANSFER} > info`,
  ])('%s', (calls) => {
    for (const model of HISTORY_MODELS) expect(said(historyTxt(calls), model)).toMatch(/^Undecided/);
  });

  it.each([
    '0 txn [[:append 1 1]] > fail; 1 txn [[:r 1]] > info',
    '0 txn []',
    '0 txn [[:w 1 1]]; 0 txn [[:r 1 nil]] > fail',
  ])('%s', async (calls) => {
    for (const model of ISOLATION_LEVELS)
      expect((await checkHistory(historyTxt(calls), { model })).verdict).toBe('undecided');
  });

  it.each(['0 read nil; 0 write 1', '0 add 1; 1 read nil > []; 0 add 2', '0 add 1; 1 read nil > [1]; 0 add 2'])(
    'without a last read: %s',
    (calls) => {
      expect(said(historyTxt(calls), 'eventual')).toMatch(/^Undecided/);
    },
  );

  it.each(['0 add 1; 1 read nil > []', '0 add 1; 1 read nil > 0', '0 write 1; 1 read nil'])(
    'until the partition heals: %s',
    (calls) => {
      const start = ':nemesis\t:info\t:start-partition\t:one\n';
      const stop = ':nemesis\t:info\t:stop-partition\tnil\n';
      for (const form of [String, asEdn]) {
        expect(said(form(start + historyTxt(calls)), 'eventual')).toMatch(/^Undecided: .* during a partition/);
        expect(said(form(start + historyTxt(calls)), 'linearizable')).toMatch(/^Not/);
        expect(said(form(start + stop + historyTxt(calls)), 'eventual')).toMatch(/^Not/);
      }
      expect(said(`${historyTxt(calls)}[Jepsen shutdown hook] jepsen.core: …`, 'eventual')).toContain('interrupted');
    },
  );
});

describe('the shape of the values tells the workload', () => {
  it.each([
    ['0 read nil > {0 4, 1 6}; 1 read nil > {1 5, 0 5}', /^Constant total: .* 10 in 2 reads/],
    [`1 read nil > [5 5]; ${TRANSFER}; 1 read nil > [0 10]`, /^Constant total/],
    [`1 read nil > {0 5, 1 5}; ${TRANSFER}; 2 read nil > {0 5, 1 10}`, /^Wrong total: C2 .* 15, but C1.* 10\./],
    ['0 read nil > {0 4, 1 nil}', /^Missing balance/],
    ['0 read nil > {0 4, 1 6}; 0 read nil > {0 11, 1 -1}', /^Undecided: .* negative/],
    ['0 read nil > {0 4, 1 6}', /^Undecided: .* one read/],
    [`${TRANSFER}; 0 deposit 5`, /^refused: .* A bank has/],
    ['0 read [1 nil] > [1 {0 4, 1 6}]', /^refused: .* bank/],
    ['0 write {0 4}; 0 read nil > {0 4}', /^Linearizable/],
  ])('%s', (calls, verdict) => {
    expect(said(historyTxt(calls))).toMatch(verdict);
  });

  it('compares a bank with its given total, unless the model allows another', async () => {
    const text = historyTxt('0 read nil > {0 4, 1 6}');
    expect(await checkHistory(text, { initial: 100 })).toMatchObject({ model: 'bank', verdict: 'violated' });
    await expect(checkHistory(text, { model: 'read-committed' })).rejects.toThrow('not for a bank');
  });

  it('finds a long fork under :read and :write', async () => {
    const text = asEdn(
      historyTxt('0 write [[:w 1 1]]; 1 write [[:w 2 1]]; 2 read [[:r 1 1] [:r 2 nil]]; 3 read [[:r 1 nil] [:r 2 1]]'),
    );
    for (const form of [text, text.replace(/:process \d, /g, ''), text.replace(/\[\[.*\]\]/g, '[7 $&]')])
      expect((await checkHistory(form)).message).toContain('long fork');
  });

  it('says when an answer lacks its key', async () => {
    const notes = async (answer: string) =>
      (await checkHistory(historyTxt(`0 add [0 1]; 0 read [0 nil] > ${answer}`), { model: 'eventual' })).notes;
    expect(await notes('[1]')).toEqual([expect.stringContaining('not [key value]')]);
    expect(await notes('[0 [1]]')).toBeUndefined();
  });
});

describe('input from Elle', () => {
  const vector = '[{:type :ok, :value [[:append :k 1]]}\n {:type :ok, :value [[:r :k [1]]]}]';

  it.each([
    `; a comment\n(def h (h/history\n${vector}))`,
    `\`\`\` clojure\n(require '[elle.list-append :as a])\n(a/check {:directory "out"} ${vector})\n\`\`\``,
    `=> (def h ${vector})\nh\n=> (a/check {} h)\n{:valid? true}`,
    `elle.core=> (def h ${vector.replace('\n', '\n   #_=>')})\n#'elle.core/h\nError at (core.clj:1`,
    `'${vector}`,
    '[{":type": ":ok", ":value": [[":w", 7, 1]]}, {":type": ":ok", ":value": [[":r", 7, 1]]}]',
  ])('is read as it is pasted (%#)', async (text) => {
    expect(kindOf(text)).toBe('history');
    expect(await checkHistory(text)).toMatchObject({ verdict: 'holds', operations: 2 });
  });

  it('needs exactly one history in the code', () => {
    expect(said(`(def a ${vector}) (def b ${vector})`)).toContain('2 histories');
    expect(said('(def h (:history test))')).toContain('Code is not run');
  });

  it('may name its models', async () => {
    for (const model of ['strong-serializable', ':strict-serializable', 'PL-SS'])
      expect(readCheckOptions({ model }).model).toBe('strict-serializable');
    const verdict = async (text: string) => (await checkHistory(text, { model: 'cursor-stability' })).verdict;
    expect(await verdict(vector)).toBe('holds');
    expect(await verdict(SKEW)).toBe('undecided');
    expect(await verdict(vector.replace(':ok', ':fail'))).toBe('violated');
  });

  it.each([
    ['lein run test --consistency-models read-uncommitted --rate 5', /checks read-uncommitted\..*“holds”/],
    [' :consistency-models\n (:read-committed)\n :rate 5', /checks read-committed\..*“holds”/],
    [' :expected-consistency-model :strong-serializable,', /checks strict-serializable\..*“violated”/],
    ['', /level that Jepsen checked is unknown/],
  ])('comes with the level that Jepsen checked: %s', async (log, notes) => {
    const store = { 'history.txt': SKEW, 'results.edn': '{:valid? true}', 'jepsen.log': log };
    const files = Object.entries(store).map(([name, source]) => ({ path: `run/${name}`, size: source.length, source }));
    const [run] = await findRuns<string>(files, ok);
    if (run === undefined) expect.fail('no run');
    const history = orThrow(await readRun<string>(run, ok, {}));
    expect(checkParsedHistory(history, readCheckOptions({})).notes?.join(' ')).toMatch(notes);
  });
});
