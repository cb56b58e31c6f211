import { describe, expect, it } from 'vitest';
import { parseJson } from '../../../src/core/scenario/json/from-json.ts';
import { toJson } from '../../../src/core/scenario/json/to-json.ts';
import { encodeLink } from '../../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../../src/core/scenario/link/read-link.ts';
import { normalScenario } from '../../../src/core/scenario/normal.ts';
import { formatProblems } from '../../../src/core/scenario/problems.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { parseScenario } from '../../../src/core/scenario/text-or-json.ts';
import { traceHash } from '../../../src/core/sim/trace-json.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { nameOf, withNames } from '../../../src/story/names.ts';
import { runText } from '../../support/gallery-run.ts';

const PLAIN = 'two-phase-commit duration=1s\n@50ms C1 write x=1';
const NAMED = 'two-phase-commit duration=1s\nname S3 "Bank; \\"B\\" ~ 银行"\nname C1 "Alice"\n@50ms C1 write x=1';
const run = runText(NAMED);
const { scenario, protocol } = run;

describe('the names of a scenario', () => {
  it('come back from its text, its JSON and its link', () => {
    expect(printText(scenario, protocol)).toBe(NAMED);
    const json = toJson(scenario, protocol);
    expect(json.names).toEqual({ S3: 'Bank; "B" ~ 银行', C1: 'Alice' });
    expect(parseJson(json, catalog)).toEqual({ ok: true, value: scenario });
    expect(decodeLink(encodeLink(scenario, protocol), catalog)).toMatchObject({ ok: true, value: { scenario } });
  });

  it('are outside the hash', () => {
    expect(traceHash(run.trace)).toBe(traceHash(runText(PLAIN).trace));
  });

  it('outlive an edit, but for that of a process which is gone', () => {
    const smaller = normalScenario({ ...scenario, processes: scenario.processes.slice(0, -1) }, protocol);
    expect(smaller.ok && smaller.value.names).toEqual({ C1: 'Alice' });
  });

  it.each(['name c1 “Alice”', 'Name C1: Alice', "name C1='Alice'", 'name C1 "Alice"; @1ms C1 write name=1'])(
    'are read as typed: %s',
    (line) => {
      expect(parseScenario(`${PLAIN}\n${line}`, catalog)).toMatchObject({
        ok: true,
        value: { names: { C1: 'Alice' } },
      });
    },
  );

  it.each([
    ['name S9 "Nobody"', /line 3.*"S9" is no process of this run/],
    ['name "Alice"', /line 3.*name S1 "Coordinator"/],
    ['name S1 " "', /line 3.*not empty/],
    ['name S1 "a\\nb"', /line 3.*one line/],
    [`name S1 "${'x'.repeat(33)}"`, /line 3.*at most 32 characters/],
    ['name S1 "A"\nname S1 "B"', /line 4.*already set on line 3/],
  ])('are refused with their line: %s', (line, message) => {
    const parsed = parseScenario(`${PLAIN}\n${line}`, catalog);
    expect(parsed.ok ? '' : formatProblems(parsed.error)).toMatch(message);
  });
});

describe('a process', () => {
  it("is called by the scenario's name, else by the protocol's, else by its id", () => {
    expect(['C1', 'T1', 'S2'].map((id) => nameOf(run, id))).toEqual(['Alice', 'Coordinator', 'Database 2']);
    expect(nameOf(runText('raft duration=1ms'), 'S2')).toBe('S2');
  });

  it('has its name in a sentence, but not within a ballot, an address or a value', () => {
    expect(withNames(run, 'T1 asks S1, S2 (and C1). S12 is none.')).toBe(
      'Coordinator asks Database 1, Database 2 (and Alice). S12 is none.',
    );
    expect(withNames(run, '2.S1 T1-S1.7 x=S1 S1→S2')).toBe('2.S1 T1-S1.7 x=S1 S1→S2');
    expect(withNames(run, 'Add "set S3 vote=no" for S2.')).toBe('Add "set S3 vote=no" for Database 2.');
  });
});
