import { describe, expect, it } from 'vitest';
import { eventWords } from '../../../src/interop/logs/imported-log.ts';
import { GOVECTOR_EXPRESSION } from '../../../src/interop/logs/log-format.ts';
import { joinLogs, parseLog } from '../../../src/interop/logs/shiviz-log.ts';
import { logFacts } from '../../../src/media/log/log-facts.ts';

function read(...files: string[]) {
  const log = parseLog(joinLogs(files));
  if (!log.ok) throw new Error(log.error[0]?.message);
  return log.value.executions.map((execution) => {
    const words: Record<string, string[]> = {};
    execution.lane.forEach((lane, event) => {
      const host = execution.hosts[lane] ?? '';
      words[host] = [...(words[host] ?? []), eventWords(log.value, execution, event)];
    });
    return { words, facts: logFacts(log.value, execution).slice(2), fields: execution.fields };
  });
}

const TILL = 'till {"till":1}\nopens\ntill {"till":2}\nasks the depot\n';
const DEPOT = 'depot {"depot":1}\nwakes\ndepot {"depot":2, "till":2}\nhears the till\n';
const SHOP = { words: { till: ['opens', 'asks the depot'], depot: ['wakes', 'hears the till'] }, facts: ['1 message'] };
const stamped = (log: string) => log.replace(/^(?=\w+ \{| $)/gm, '1700000000000000000 ');
const run = (time: string) => ` \n=== Execution #Mon Jan  5 ${time} UTC 2026  ===\n`;

describe('GoVector’s logs', () => {
  it.each([
    ['one for each process', [TILL, DEPOT]],
    ['merged', [`${GOVECTOR_EXPRESSION}\n\n${TILL}${DEPOT}`]],
    ['merged by its script', [`${GOVECTOR_EXPRESSION}\n\n\n${TILL}${DEPOT}`]],
    ['merged without line 2', [`${GOVECTOR_EXPRESSION}\n${TILL}${DEPOT}`]],
    ['merged, beside their parts', [TILL, `${GOVECTOR_EXPRESSION}\n\n${TILL}${DEPOT}`, DEPOT]],
    ['each with a header', [TILL, DEPOT].map((log) => `${GOVECTOR_EXPRESSION}\n\n${log}`)],
    ['with timestamps', [stamped(TILL + DEPOT)]],
    ['merged with timestamps', [`(?<timestamp>(\\d*)) ${GOVECTOR_EXPRESSION}\n\n${stamped(TILL + DEPOT)}`]],
    ['copied from a terminal or a web page', [`\x1b[32m${TILL}\x1b[0m`, DEPOT.replaceAll(' ', '\u00a0')]],
    ['appended', [run('10:00:00') + TILL, run('10:00:03') + DEPOT]],
    ['saved on Windows', [`\ufeff${GOVECTOR_EXPRESSION}\n\n${TILL}${DEPOT}`.replaceAll('\n', '\r\n')]],
  ])('%s give each event its own words', (_, files) => {
    expect(read(...files)).toMatchObject([SHOP]);
  });

  it('keep the timestamp as a field', () => {
    expect(read(stamped(TILL))[0]?.fields[0]).toEqual({ timestamp: '1700000000000000000' });
  });

  it('that were appended to belong together in order, whatever the clocks say', () => {
    const till = run('10:00:00') + TILL + run('10:01:00') + TILL;
    const depot = run('10:01:00') + DEPOT + run('10:02:00') + DEPOT;
    expect(read(till, depot)).toMatchObject([SHOP, SHOP]);
    expect(read(stamped(till), stamped(depot))).toMatchObject([SHOP, SHOP]);
    expect(read(`${GOVECTOR_EXPRESSION}\n\n${till}${depot}`)).toMatchObject([SHOP, SHOP]);
    const [first, second] = read(till, run('10:00:58') + DEPOT);
    expect(first?.words).toEqual({ till: SHOP.words.till });
    expect(second).toMatchObject(SHOP);
  });

  it('may have words of several lines, with braces and with what looks like a delimiter', () => {
    const words = ['got {}', 'state:\nmap {"a":1}\nreply {ok true}\n\n{}', '=== round 2 ===', 'sent a {"a":3} on'];
    const log = words.map((said, index) => `a {"a":${index + 1}}\n${said}\n`).join('');
    expect(read(log.replace('{"a":1}\nreply', '{"x":1}\nreply'))).toMatchObject([
      { words: { a: words.map((said) => said.replace('{"a":1}', '{"x":1}')) }, facts: ['0 messages'] },
    ]);
  });

  it('may repeat a count', () => {
    const [log] = read(`${TILL}till {"till":2}\nwaits\n`, DEPOT);
    expect(log?.words.till).toEqual(['opens', 'asks the depot', 'waits']);
    expect(log?.facts).toEqual(['1 message', '1 count repeated, first in line 5: kept in the order of the log']);
  });
});

describe('counts that are missing', () => {
  it('are told, and each event keeps its clock', () => {
    expect(read('opens\ntill {"till":1}\ncloses\ntill {"till":4}')).toEqual([
      {
        words: { till: ['opens', 'closes'] },
        facts: ['0 messages', '2 counts missing, first before line 4: those events are not in the log'],
        fields: [{ clock: '{"till":1}' }, { clock: '{"till":4}' }],
      },
    ]);
  });

  it('give no arrow from another event than the one that sent', () => {
    const [log] = read(TILL.replace(':2', ':3'), DEPOT);
    expect(log?.facts.slice(0, 2)).toEqual(['0 messages', expect.stringContaining('1 event without an arrow')]);
  });
});

describe('other logs', () => {
  const said = 'till says hello at {"till":1}\ndepot says welcome at {"depot":1,"till":1}\n';
  const greeting = { words: { till: ['hello'], depot: ['welcome'] }, facts: ['1 message'] };

  it('bring their expression in line 1 and their delimiter in line 2', () => {
    const expression = '(?<host>\\w+) says (?<event>.*) at (?<clock>{.*})';
    expect(read(`${expression}\n\n${said}`)).toMatchObject([greeting]);
    expect(read(`${expression}\n-- (?<trace>.*)\n-- one\n${said}-- two\n${said}`)).toMatchObject([greeting, greeting]);
  });

  it('may have the words on the line of the clock', () => {
    expect(read('till {"till":1} hello\ndepot {"depot":1,"till":1} welcome')).toMatchObject([greeting]);
  });

  it('of the tracing library keep all digits of an ID', () => {
    const [log] = read(
      '{"TracerIdentity":"till","TraceID":9007199254740993,"Tag":"Ask","Body":{},"VectorClock":{"till":1}}\n' +
        '{"TracerIdentity":"depot","TraceID":1,"Tag":"Hear","Body":{"Key":"a"},"VectorClock":{"depot":1,"till":1}}\n{"Trac',
    );
    expect(log).toEqual({
      words: { till: ['Ask'], depot: ['Hear {"Key":"a"}'] },
      facts: ['1 message', '1 line not read, first line 3'],
      fields: [{ TraceID: '9007199254740993' }, { TraceID: '1' }],
    });
  });

  it('may have very long lines, unless an expression would be tried at each character', () => {
    const long = 'x'.repeat(1_000_000);
    expect(read(`${long}\na {"a":1}`)[0]?.words.a?.[0]).toHaveLength(long.length);
    expect(parseLog(`${long}\na|{"a":1}`, { expression: '(?<host>\\S*)\\|(?<clock>{.*})' })).toMatchObject({
      error: [{ line: 1, message: expect.stringContaining('more than 10,000 characters') }],
    });
  });
});
