/** What the page writes can be typed, and what would be changed gets a warning. */
import { describe, expect, it } from 'vitest';
import { printText } from '../../../../src/core/scenario/text/print.ts';
import { parseScenario } from '../../../../src/core/scenario/text-or-json.ts';
import { displayName } from '../../../../src/core/sim/display-name.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';
import { optionText } from '../../../../src/story/option-text.ts';
import { runText } from '../../../support/gallery-run.ts';
import { protocols } from '../../../support/tested-protocols.ts';

function read(lines: string) {
  const warnings = [];
  const parsed = parseScenario(lines, catalog, ({ message }) => warnings.push(message));
  return { scenario: parsed.value, error: parsed.error?.[0].message, warnings };
}

function expectSame(typed: string, clean: string) {
  expect.soft(read(typed), typed).toEqual({ ...read(clean), error: undefined });
}

it.each([
  ['load-balancer', 'set failureRateThreshold=60%', 'set failureRateThreshold=60'],
  ['load-balancer', 'set Failure threshold: 60 %', 'set failureRateThreshold=60'],
  ['nakamoto', 'set shares=50, 30, 20', 'set shares=50,30,20'],
  ['nakamoto', 'set shares=50 %, 30 %, 20 % confirmations=2', 'set shares=50%,30%,20% confirmations=2'],
  ['snapshot', 'set channels=S1 → S2, S2-S3, S3->S1', 'set channels=S1->S2,S2-S3,S3->S1'],
  ['spanner', 'set ε=7ms alice=$1,000', 'set epsilon=7ms alice=1000'],
  ['spanner', "set Alice's balance = 30 $", 'set alice=30'],
  ['spanner', '@1s c1 Transfer from = Alice, amount = $30', '@1s C1 transfer from=Alice amount=30'],
  ['spanner', '@1s C1 transfer from=Alice amount=1,000', '@1s C1 transfer from=Alice amount=1000'],
  ['phi-accrual', 'set φ=3', 'set threshold=3'],
  ['ntp', 'set slewRate=83 333 ppm', 'set slewRate=83333'],
  ['tcp-flow', 'set bytes=1,460 bytes mss=20 B', 'set bytes=1460 mss=20'],
  ['raft', '@1s drift S1 ppm=−200 ppm', '@1s drift S1 ppm=-200'],
  ['quorum', '@1s Alice writes Bob=Alice', '@1s C1 write Bob=Alice'],
  ['quorum', '@1s partition Replica 1, Alice | Replica 2, Replica 3', '@1s partition S1,C1/S2,S3'],
  ['crdt', '@1s Alice add "Galaxy S2"', '@1s C1 add element="Galaxy S2"'],
  ['spanner', '@1s C1 transfer Alice $30', '@1s C1 transfer from=Alice amount=30'],
  ['dns', 'set ttl=1h', 'set ttl=3600s'],
  ['raft', '@1s C1 add S4', '@1s C1 add server=S4'],
  ['crdt', '1s C1 add element=ｍilk。', '@1s C1 add element=milk'],
  ['crdt', '1s C1 add element=a;b=c', '@1s C1 add element=a;b=c'],
  ['isolation', '1s C1 select where="value > 10"\u200b', '@1s C1 select where="value > 10"'],
  ['zookeeper', 'at 1 s: Alice locks.', '@1s C1 lock'],
  ['cache', 'initial Database user:1 = Ann user:2=Bo', 'initial D1 user:1=Ann user:2=Bo'],
  ['raft\nname S1 "EU (west)"', '@1s cut EU (west) → S2', '@1s cut S1->S2'],
  ['raft\nname S1 "S2"', '1s crash S2', '@1s crash S2'],
])('%s: %s', (head, typed, clean) => expectSame(`${head}\n${typed}`, `${head}\n${clean}`));

it.each([
  ['mapreduce\nset input=the cat sat | the dog', /"cat" follows the value of "input".*quotes/],
  ['mapreduce\nset input=hello, world', /quotes/],
  ['cache\ninitial D1 name=Ann Lee', /quotes/],
  ['gfs\n@1s C1 record-append text=oat milk', /quotes/],
  ['gfs\n@1s C1 read', /no operation.*read-chunk/],
  ['gfs\n@1s C1 append milk', /record-append/],
  ['raft\nset d = 50 ms', /"d" is no option/],
  ['raft\n@1s C1 write first name=Ana', /key with blanks in quotes/],
  ['raft\n@3s pause S2 lasting 500ms', /@1s..3s pause S1/],
  ['raft processes=Zürich,Bern,Basel', /A to Z/],
  ['broadcast\n@20ms S1 broadcast "Lunch?"', /timer="broadcast:Lunch\?"/],
  ['lease\nset assumedDrift=5 %', /"5%".*not the unit/],
  ['raft\nname S1 "A"\nname S2 "A"\n@1s crash A', /"A" is no/],
])('refuses %j with its cause', (text, cause) => expect(read(text).error).toMatch(cause));

it.each([
  ['cache\ninitial D1 price=10.50', /10.50 is read as the number 10.5;/],
  ['cache\ninitial D1 id=12345678901234567890', /12345678901234567000/],
  ['{"version":1,"protocol":"cache","initial":{"D1":{"id":12345678901234567890}}}', /12345678901234567000/],
  ['gfs\n@1s C1 record-append text=1e3', /number 1000/],
  ['spanner\n@1s C1 transfer from=Alice amount=1.000', /number 1; thousands/],
  ['smr\n@1s C1 append chat+=Hi', /append chat=/],
  ['cache\n@1s C1 write order=Order #1234', /#1234 is read as a comment/],
  ['dns\n@1s C1 read www.example.com', /"www" are different/],
  ['dns\ninitial auth ttl=60s', /set ttl=60s/],
  ['mapreduce\nset input=fox,cat,fox', /only blanks divide words/],
])('warns of %j', (text, warning) => expect(read(text).warnings).toEqual([expect.stringMatching(warning)]));

describe.each([
  ['cache', 'D1'],
  ['isolation', 'S1'],
  ['timeouts', 'S1'],
  ['dns', 'auth'],
])('%s', (id, store) => {
  it.each(['user_1', 'user:2', 'café', '价格', '"a b=c"', '7', 'constructor', '__proto__'])(
    'starts with the key %s',
    (key) => {
      const text = `${id} duration=2s\ninitial ${store} ${key}="10.50"\n@20ms C1 read ${key}`;
      const run = runText(text);
      expect(run.trace.operations[0].result).toBe('10.50');
      expect(read(text).warnings).toEqual([]);
      expectSame(printText(run.scenario, run.protocol), text);
    },
  );
});

it.each(protocols)('$id: options, flaws and processes can be typed as they are shown', (protocol) => {
  const { id, options, flaws } = protocol;
  const { scenario } = read(id);
  for (const option of options.filter(({ kind }) => kind !== 'text')) {
    const typed = `${id}\nset ${option.title} = ${optionText(option)} ${option.unit ?? ''}`;
    expect.soft(read(typed).error ?? read(typed).scenario, typed).toEqual(scenario);
  }
  for (const flaw of flaws) expectSame(`${id}\nbreak ${flaw.title}`, `${id}\nbreak ${flaw.id}`);
  for (const one of [...scenario.processes, ...scenario.clients])
    expectSame(`${id}\n@1s crash ${displayName(protocol, scenario, one)}`, `${id}\n@1s crash ${one}`);
});
