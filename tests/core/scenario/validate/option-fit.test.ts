import { describe, expect, it } from 'vitest';
import { present } from '../../../../src/core/base/assert.ts';
import type { OptionValue, Scenario } from '../../../../src/core/model/scenario.ts';
import { withFittingOptions } from '../../../../src/core/scenario/fitting-options.ts';
import { encodeSealedLink } from '../../../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { formatProblem, formatProblems } from '../../../../src/core/scenario/problems.ts';
import { parseNewScenario, parseScenario } from '../../../../src/core/scenario/text-or-json.ts';
import { ceilingOf, unmetNeed, usersOf } from '../../../../src/core/scenario/validate/option-fit.ts';
import { advance, begin } from '../../../../src/core/sim/engine/simulation.ts';
import type { OptionDefinition } from '../../../../src/core/sim/protocol/options.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';
import { protocols } from '../../../support/tested-protocols.ts';

const protocolOf = ({ protocol }: Scenario) => present(catalog(protocol), 'protocol');

function read(text: string): Scenario {
  const parsed = parseScenario(text, catalog);
  if (!parsed.ok) throw new Error(formatProblems(parsed.error));
  return parsed.value;
}

function refusal(text: string): string {
  const parsed = parseNewScenario(text, catalog);
  return parsed.ok ? '' : formatProblems(parsed.error);
}

function eventsOf(scenario: Scenario): string {
  const { trace } = advance(begin(scenario, protocolOf(scenario)), scenario.duration, 1000);
  return JSON.stringify(Array.from({ length: trace.length }, (_, id) => trace.event(id)));
}

function otherValue(option: OptionDefinition): OptionValue {
  if (option.kind === 'choice')
    return present(
      option.choices.find((one) => one !== option.fallback),
      'choice',
    );
  if (!('max' in option)) return !option.fallback;
  const value = option.fallback === option.min ? option.max : option.min;
  return typeof option.fallback === 'number' ? value : [value, value];
}

describe('an option in the first line', () => {
  it.each(['mutex algorithm=lamport processes=4', 'Mutex Algorithm: Lamport, processes = 4'])(
    'is taken: %s',
    (text) => {
      expect(read(text)).toEqual(read('mutex processes=4\nset algorithm=lamport'));
    },
  );

  it.each([
    ['mutex algoritm=lamport', 'did you mean "algorithm"?'],
    ['mutex algorithm=lamport\nset algorithm=central', 'already set on line 1'],
  ])('is checked: %s', (text, message) => expect(refusal(text)).toContain(message));
});

describe('a value that does not fit the run', () => {
  it.each([
    ['saga processes=9', 'line 1: processes: saga runs with 3 processes, not 9'],
    ['rpc processes=3', '1 to 2 processes, not 3'],
    ['lease processes=2', '3 to 16 processes, not 2'],
    ['raft processes=2\nset spares=1', 'line 2: options.spares: can be at most 0'],
    ['chord processes=2 spares=1', 'at most 0'],
    ['consistent-hashing processes=2 spares=1', 'at most 0'],
    ['kafka min.insync.replicas=4', 'at most 3'],
    ['quorum processes=S1,S2,S3,F1 W=4', 'at most 3'],
    ['{"version":1,"protocol":"quorum","options":{"R":5}}', 'at most 3'],
    ['two-phase-commit\nset T1 vote=no', 'T1 does not use vote; set it for one that does (S1…S3)'],
    ['raft\nset C1 heartbeat=10ms', 'C1 does not use heartbeat'],
  ])('is refused in new input only: %s', (text, message) => {
    expect(refusal(text)).toContain(message);
    expect(parseScenario(text, catalog).ok).toBe(true);
  });

  it('opens unchanged from a link, with a warning', () => {
    const scenario = read('quorum R=5');
    expect(decodeLink(encodeSealedLink(scenario, protocolOf(scenario)), catalog)).toMatchObject({
      value: { scenario: { options: { R: 5 } }, warnings: [{ path: 'options.R' }] },
    });
  });

  it('is lowered when processes are removed', () => {
    const scenario = read('quorum R=5 W=1');
    expect(withFittingOptions(scenario, protocolOf(scenario))).toEqual(read('quorum R=3 W=1'));
  });
});

it('warns of an option that another one has turned off', () => {
  const warnings: string[] = [];
  for (const reads of ['log', 'lease'])
    parseNewScenario(`raft reads=${reads} leaderLease=77ms`, catalog, (one) => warnings.push(formatProblem(one)));
  expect(warnings).toEqual(['line 1: options.leaderLease: has no effect without reads=lease']);
});

it.each([
  ['broadcast order=best-effort relay=true', ['is overridden by order=best-effort']],
  ['broadcast order=best-effort relay=false', []],
  ['broadcast order=best-effort', []],
  ['broadcast order=fifo relay=true', []],
  ['raft\nrule grants-pre-vote "true"', ['has no effect without preVote=true']],
  ['raft\nrule grants-pre-vote "true"\nset S2 preVote=true', []],
  ['raft\nrule previous-change "true"\n@1s C1 remove server=S2', []],
])('%s warns of what another setting overrides, even of a default', (text, expected) => {
  const warnings: string[] = [];
  expect(parseNewScenario(text, catalog, ({ message }) => warnings.push(message)).ok).toBe(true);
  expect(warnings).toEqual(expected);
});

describe.each(protocols)('$id', (protocol) => {
  it('has no gallery run with a value that is refused', () => {
    expect(protocol.gallery.map(({ text }) => refusal(text)).filter((message) => message !== '')).toEqual([]);
  });

  it('really ignores or clips what it declares to', () => {
    const base = read(protocol.gallery[0]?.text ?? protocol.id);
    const events = eventsOf(base);
    for (const option of protocol.options) {
      const { id } = option;
      const eventsWith = (value: OptionValue) => eventsOf({ ...base, options: { ...base.options, [id]: value } });
      const ceiling = ceilingOf(option, base.processes);
      if (Number.isFinite(ceiling)) expect(eventsWith(ceiling + 1) === eventsWith(ceiling), id).toBe(true);
      if (unmetNeed(option, base, protocol)) expect(eventsWith(otherValue(option)) === events, id).toBe(true);
      const others = [...base.processes, ...base.clients].filter(
        (one) => !usersOf(option, base, protocol).includes(one),
      );
      if (!option.perProcess || others.length === 0) continue;
      const processOptions = { ...base.processOptions };
      for (const one of others) processOptions[one] = { ...processOptions[one], [id]: otherValue(option) };
      expect(eventsOf({ ...base, processOptions }) === events, id).toBe(true);
    }
  });
});

it.each([
  ['isolation', 'T1 read x', '@10ms C1 read x'],
  ['isolation', 'T2 write x=1', '@10ms C2 write x=1'],
  ['isolation', '@5ms T2 commit', '@5ms C2 commit'],
  ['isolation', 'T2: read(x)', '@10ms C2 read x'],
  ['isolation', 'r2(x)', '@10ms C2 read x'],
  ['isolation', '@5ms C1 UPDATE x = x + 1', '@5ms C1 update set="x = x + 1"'],
  ['isolation', '@5ms C1 select * from test', '@5ms C1 select where="value > 10"'],
  ['raft', 'S1 write x=1', '@10ms C1 write x=1'],
  ['raft', 'C1 read x', '@10ms C1 read x'],
  ['raft', 'crash S1', '@10ms crash S1'],
  ['snapshot', '@10ms S1 pay S2 5', '@10ms trigger S1 timer=payS2:5'],
  ['broadcast', '@10ms S1 broadcast m1', '@10ms trigger S1 timer=broadcast:m1'],
  ['lamport', '@10ms S1 send S2', '@10ms trigger S1 timer=toS2'],
  ['vector', '@1s S2->S3', '@1s trigger S2 timer=toS3'],
  ['vector processes=A,B', 'B sends to A', '@10ms trigger B timer=toA'],
  ['mutex', '@1s S2 request', '@1s trigger S2 timer=ask'],
])('%s answers "%s" with a line that works', (header, line, advice) => {
  expect(refusal(`${header}\n${line}`)).toContain(advice);
  expect(refusal(`${header}\n${advice}`)).toBe('');
});
