import { expect, it } from 'vitest';
import { collectSamples } from '../../../../src/app/tools/goals/samples.ts';
import { lineCompletions } from '../../../../src/app/tools/scenario/line-completions.ts';
import { STAGED_PART } from '../../../../src/app/tools/scenario/staged-parts.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { parseText } from '../../../../src/core/scenario/text/text.ts';
import { goalNames } from '../../../../src/core/sim/goal/names.ts';
import { raft } from '../../../../src/protocols/raft/index.ts';

const scenario = parseText('raft processes=3 clients=1', () => raft).value;
const words = {
  scenario,
  protocol: { ...raft, entryPoints: () => ['S1', 'S2'] },
  names: goalNames(scenario, raft),
  samples: atOnce(collectSamples(scenario, raft)),
};

it.each([
  ['wh', ['when "']],
  ['when "2nd se', ['send ']],
  ['when "send AppendEntries on lead', ['leader ']],
  ['when "S1.te', ['S1.term ']],
  ['when "send" cr', ['crash ']],
  ['when "send" crash i', ['it ']],
  ['@1s crash i', []],
  ['when "send" crash it ', ['after=', 'for=']],
  ['when "send" crash it for=1s ', ['after=']],
  ['@1s..2s crash leader ', []],
  ['@1s partition leader/res', ['rest']],
  ['@1s drop fi', ['first ']],
  ['@1s drop first AppendEntries fr', ['from ']],
  ['@1s drop AppendEntries an', []],
  ['@1s delay AppendEntries to S2 b', ['by=']],
  ['when "send" drop AppendEntries to i', ['it ']],
  ['@1s C1 write x=1 ', ['via=']],
  ['@1s C1 write x=1 via=S', ['S1 ', 'S2 ']],
  ['title "wh', []],
  ['---\nwh', []],
])('completes %j', (line, expected) => {
  const text = `raft\n${line}`;
  const offered = lineCompletions(text, text.length, words).options.map((one) => one.text);
  expect(offered).toEqual(expected);
});

it.each([
  ['when "send" isolate it after=20ms for=1s', ['when "send"', 'it', 'after=', 'for=']],
  ['@1s partition leader,S2/rest', ['leader', 'rest']],
  ['@1s delay Vote from S1 by=1s', ['Vote from S1']],
  ['@1s C1 write for=1 via=leader', ['via=', 'leader']],
  ['@1s drop S1-S2.3', []],
])('highlights %j', (line, parts) => expect(line.match(STAGED_PART) ?? []).toEqual(parts));
