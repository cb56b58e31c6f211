import { describe, expect, it } from 'vitest';
import { beginRecordedCheck, possibleInitial } from '../../../src/core/check/check-recorded.ts';
import { resultsNote } from '../../../src/interop/histories/jepsen-results.ts';
import { readHistory } from '../../../src/interop/histories/read-history.ts';
import { asEdn, historyTxt, said } from '../../support/jepsen.ts';

const STALE = historyTxt('0 write 1; 1 write 2; 0 read nil > 1');
const VERDICT = /^Not linearizable: C0 reads the register=1 though C1 had written the register=2 before/;
const numbered = (text: string, gap: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line, index) => `${index + 8}${gap}${line}`)
    .join('\n');
const logged = (text: string) =>
  text.replace(/^(?=.)/gm, '2026-01-05 10:00:00,123{GMT}\tINFO\t[jepsen worker 3] jepsen.util: ');
const PREPARING =
  '2026-01-05 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n{:name "a"\n :b [\n';
const json = STALE.trimEnd()
  .split('\n')
  .map((line) => {
    const [process, type, f, value] = line.replaceAll(':', '').split('\t');
    return JSON.stringify({ process: Number(process), type, f, value: value === 'nil' ? null : Number(value) });
  });

describe('one history', () => {
  it.each([
    ['history.txt', STALE],
    ['history.txt with a nemesis', `:nemesis\t:info\t:start\t[:isolated {"n1\n${STALE}`],
    [
      'history.txt with a bare error',
      `7\t:invoke\t:read\tnil\n7\t:info\t:read\tnil\tno "leader] {\n\tat a.b(C.java:1\n${STALE}`,
    ],
    ['pasted with blanks and line numbers', numbered(STALE.replaceAll('\t', '   '), ' ')],
    ['found by grep', numbered(STALE, ':')],
    ['in a fence, from Windows', `\ufeff\`\`\`\n${STALE}\`\`\`\n`.replaceAll('\n', '\r\n')],
    ['jepsen.log', `${PREPARING.repeat(2000)}${logged(STALE)}{:valid? false,\n :op {:process 0, :type :ok, :f :read}}`],
    [
      'the console',
      STALE.replace(/^(?=.)/gm, '\x1b[34mINFO\x1b[0m [2021-04-13 23:32:29,761] jepsen worker 0 - jepsen.util '),
    ],
    ['history.edn', asEdn(STALE)],
    ['history.edn with line numbers', numbered(asEdn(STALE), '\t')],
    [
      'history.edn with an exception',
      asEdn(STALE).replace('}', ', :e #object[a.B 0x1f "c"], :r 1/2, :c \\], :i ##Inf, :m #:a{:b #"\\d"}}'),
    ],
    ['records over several lines', `(${asEdn(STALE).replaceAll('{', '#jepsen.history.Op{').replaceAll(',', ',\n')})`],
    ['JSON', `[{"process":"nemesis","type":"info","f":"start"},${json.join(',')}]`],
    ['JSON below a comment', `# exported today\n[${json.join(',')}]`],
    ['JSON lines', json.join('\n')],
  ])('is the same as %s', (_, text) => {
    expect(said(text)).toMatch(VERDICT);
  });

  it('keeps the operations of processes that have names', () => {
    for (const text of [STALE, asEdn(STALE)])
      expect(said(text.replace(/^(\{:process )?0/gm, '$1:a'))).toMatch(/^Not linearizable: a reads/);
  });
});

describe('no verdict is given', () => {
  it.each([
    ['0 write 1; 0 txn [[:r 5 nil]]', 'line 1: ":write" is no transaction'],
    ['0 acquire nil; 0 release nil', 'mutexes (:acquire and :release)'],
    ['0 echo "a"; 0 write 1', 'Echoes have only :echo'],
    ['0 generate nil > 4; 0 read nil > 4', 'Unique IDs have only :generate'],
    ['0 add 1; 0 remove 1; 0 read nil > []', ':remove is not understood'],
    ['0 add 1; 0 write 1; 0 read nil > 1', ':write is no operation of a counter'],
    ['0 add 1; 0 read nil > 1; 0 read nil > [1]', 'a read of a set answers its elements, not "1"'],
    ['0 add 1; 0 read nil > (1 ...)', 'printed only in part'],
    ['0 append 1; 0 read nil > [1]', 'the reads answer lists'],
    ['0 write [1 2]; 0 read nil > [1 2]', 'reads name no key'],
    ['0 write [1 2]; 0 write 3; 0 read [1 nil] > [1 2]', 'other operations have [key value]'],
    ['0 write {:k 1, :v 2}; 0 read {:k 1} > 2', 'is not understood'],
  ])('on %s', (calls, why) => {
    for (const text of [historyTxt(calls), logged(historyTxt(calls))]) expect(said(text)).toContain(why);
    expect(said(asEdn(historyTxt(calls)))).toMatch(/^refused: /);
  });

  it.each([
    ['', 'the history is empty'],
    [':nemesis\t:info\t:start\tnil', 'the history is empty'],
    [PREPARING, 'the history is empty: this Jepsen log has no operation'],
    [STALE.slice(0, STALE.lastIndexOf('\t:read')), 'line 6: "0\\t:ok" is not a whole operation'],
    [STALE.slice(0, -2), 'line 6: the value is missing'],
    [STALE.slice(STALE.indexOf('\n')), 'is the beginning of the history missing?'],
    [(PREPARING + logged(STALE)).repeat(2), 'a second test'],
    ['{:valid? :unknown}', 'Jepsen’s results say :valid? :unknown'],
    [historyTxt('0 read nil').repeat(100_001), 'more than 100000 operations'],
    [`[1,${'['.repeat(1_000_000)}`, 'too many brackets'],
  ])('on a text that is empty, cut or too large (%#)', (text, why) => {
    expect(said(text)).toMatch(/^refused: /);
    expect(said(text)).toContain(why);
  });
});

describe('values', () => {
  it.each([
    ['7', '"7"'],
    [':a', '"a"'],
    ['7', '7.0'],
    ['9007199254740993', '9007199254740992'],
    ['[1 2 3]', '["1" 2 3]'],
    ['nil', '"nil"'],
  ])('%s and %s differ', (written, read) => {
    expect(said(historyTxt(`0 write ${written}; 0 read nil > ${written}`))).toMatch(/^Linearizable/);
    expect(said(historyTxt(`0 write ${written}; 0 read nil > ${read}`))).toMatch(/^Not linearizable/);
  });

  it('may be maps and sets in any order, pairs, and nil', () => {
    expect(said(historyTxt('0 write {:a #{1 2}, :b 2}; 0 read nil > {:b 2, :a #{2 1}}'))).toMatch(/^Linearizable/);
    expect(said(historyTxt('0 read nil; 0 write 1; 0 write nil; 0 read nil; 0 cas [nil 2]'))).toMatch(/^Linearizable/);
    const pairs = historyTxt('0 write [1 2]; 0 write [3 4]; 0 read nil > [1 2]');
    expect(said(pairs, 'linearizable', { object: 'kv' })).toMatch(/^Linearizable/);
    expect(said(pairs, 'linearizable', { object: 'register' })).toMatch(/^Not linearizable/);
  });

  it.each(['["a" [1 2]]', '["a" 1 2]'])('carry their key, a cas as %s', (cas) => {
    const calls = `0 write ["a" 1]; 0 write ["b" 5]; 0 cas ${cas}; 1 read ["a" nil] > ["a" 2]`;
    expect(said(historyTxt(calls))).toBe('Linearizable: 4 operations on 2 keys in one order.');
    expect(said(historyTxt(`${calls}; 1 read ["b" nil] > ["b" 2]`))).toMatch(/^Not linearizable: C1 reads b=2/);
  });
});

describe('the first value', () => {
  const guess = (calls: string) => {
    const history = readHistory(historyTxt(calls));
    const verdict = history.ok ? beginRecordedCheck(history.value, 'linearizable').advance(1e6) : undefined;
    return history.ok && verdict !== undefined ? possibleInitial(history.value, verdict) : 'no verdict';
  };

  it('is suggested only where a value is seen before any write', () => {
    expect(guess('0 read nil > 0; 1 cas [0 3]; 0 write 0')).toBe('0');
    expect(guess('1 cas ["0" 3]')).toBe('"0"');
    expect(guess('0 write 1; 0 read nil > 0')).toBeUndefined();
  });

  it.each(['linearizable', 'sequential', 'eventual'] as const)('counts under the model %s', (model) => {
    const check = (calls: string, initial = '0') => said(historyTxt(calls), model, { initial });
    expect(check('0 read nil > 0')).not.toMatch(/^Not/);
    expect(check('0 read nil > 0; 1 cas [0 3]; 0 read nil > 3; 0 write 0; 1 read nil > 0')).not.toMatch(/^Not/);
    expect(check('0 read nil > "a"', 'a')).not.toMatch(/^Not/);
    for (const calls of ['0 read nil > "0"', '0 read nil', '0 write 1; 0 read nil > 0'])
      expect(check(calls)).toMatch(/^Not/);
  });
});

describe('Jepsen’s results', () => {
  it('tell the sum of all checkers from the one that counts', () => {
    const linear = (model: string) => `{:valid? true, :configs ({:model ${model}}), :final-paths ()}`;
    expect(
      resultsNote(`{:perf {:valid? :unknown}, :results {0 {:linear ${linear('#a.B{:value 3}')}}}, :valid? :unknown}`),
    ).toBe('Jepsen’s results say :valid? :unknown for all its checkers together, and true for Knossos alone.');
    expect(resultsNote(linear('{}'))).toContain('checked nothing');
    expect(resultsNote('{:workload {:valid? true}, :stats {:valid? false}, :valid? false}')).toContain(
      'true for the workload’s checker',
    );
  });
});

describe('etcd’s reports', () => {
  const put = (Key: string, Value: string, LeaseID = 0) => ({
    Type: 'put-operation',
    Put: { Key, Value: { Value, Hash: 0 }, LeaseID },
  });
  const txn = (
    OperationsOnSuccess: object[],
    Revision: number,
    Conditions: object[] | null = null,
    Failure = false,
  ) => ({
    Input: { Type: 'txn', Range: null, Txn: { Conditions, OperationsOnSuccess, OperationsOnFailure: null } },
    Output: { Txn: { Failure, Results: [] }, Revision, Error: '' },
  });
  const get = (Start: string, Value?: string, more = {}) => ({
    Input: { Type: 'range', Range: { Start, End: '', Revision: 0, ...more } },
    Output: { Range: { KVs: Value === undefined ? [] : [{ Key: Start, Value: { Value, Hash: 0 } }] }, Error: '' },
  });
  const report = (...requests: object[]) =>
    requests
      .map((request, at) =>
        JSON.stringify({ ClientId: at % 2, Call: 10 * at, Return: 10 * at + 5, ...request }, null, 2 * (at % 2)),
      )
      .join('\n');
  const two = [txn([put('a', '1')], 2), txn([put('a', '2')], 3)];
  const at = (ExpectedRevision: number) => [{ Key: 'a', ExpectedRevision }];
  const timedOut = { ...txn([put('a', '9')], 0), Output: { Error: 'context deadline exceeded' } };
  const remove = txn([{ Type: 'delete-operation', Delete: { Key: 'a' } }], 4);

  it.each([
    [[get('a', '2'), get('b')], /^Linearizable: 4 operations on 2 keys/],
    [[get('a', '1')], /^Not linearizable/],
    [[remove, get('a'), txn([put('a', '3')], 5, at(0))], /^Linearizable/],
    [[remove, get('a', '2')], /^Not linearizable/],
    [[timedOut, get('a', '2'), get('a', '9')], /^Linearizable/],
    [[txn([put('a', '3')], 4, at(3)), txn([put('a', '4')], 4, at(3), true), get('a', '3')], /^Linearizable/],
    [[txn([put('a', '3')], 4, at(2))], /^Not linearizable/],
    [[txn([put('a', '3')], 3, at(3), true)], /^Not linearizable/],
    [[get('a', '1', { Revision: 2 })], /^Linearizable: 2/],
    [[get('a', '2', { End: 'b' })], /^Undecided: .* reads of several keys/],
    [[get('a', '1', { End: 'b' })], /^Not linearizable/],
    [[txn([put('a', '3'), put('b', '4')], 4)], /^Undecided: .* transactions/],
    [
      [txn([put('a', '3', 7)], 4), { Input: { Type: 'leaseRevoke', LeaseRevoke: { LeaseID: 7 } } }, get('a')],
      /^Undecided: .* leases/,
    ],
    [[{ Input: { Type: 'move' } }], /^refused: operation 3: the request "move" is not understood/],
  ])('are checked as far as registers go (%#)', (requests, verdict) => {
    expect(said(report(...two, ...requests))).toMatch(verdict);
  });

  it('need all their clients', () => {
    expect(said(report(get('a', '1')))).toContain('give the whole folder');
  });
});
