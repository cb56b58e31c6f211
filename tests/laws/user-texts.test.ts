/** A key or a value is shown as it was typed, even if it looks like the id of a process or like a number. */
import { describe, expect, it } from 'vitest';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { displayName } from '../../src/core/sim/display-name.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { explainRun } from '../../src/node/api/explain.ts';
import { nameOf, withNames } from '../../src/story/names.ts';
import { eventSentence } from '../../src/views/inspector/event-sentence.ts';
import { runText } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

/** Every place where the protocol takes the text. */
function runWith(protocol, text) {
  const { scenario } = scenarioOf(protocol.id);
  const quoted = JSON.stringify(text);
  const requests = [
    ...['write', 'append', 'read'].map((op) => (op === 'read' ? `read ${quoted}` : `${op} ${quoted}=${quoted}`)),
    ...(protocol.ownOperations ?? []).flatMap(({ example, takes }) =>
      Object.keys(takes)
        .filter((name) => takes[name] === 'text')
        .map((name) => example.replace(new RegExp(`${name}=\\w+`), `${name}=${quoted}`)),
    ),
  ];
  const header = `${protocol.id} duration=2s${protocol.operations.length > 0 ? ' clients=1' : ''}\nname ${scenario.processes[0]} "Zed"`;
  const lines = [
    ...requests.map((request, index) => `@${400 + 150 * index}ms C1 ${request}`),
    ...protocol.options.filter(({ kind }) => kind === 'text').map(({ id }) => `set ${id}=${quoted}`),
    ...(protocol.prompts?.(scenario.processes[0], scenario.processes) ?? [])
      .filter(({ takes }) => takes)
      .map(({ name }) => `@10ms trigger ${scenario.processes[0]} timer="${name}:${text}"`),
    ...scenario.processes.map((id) => `initial ${id} ${quoted}=${quoted}`),
  ].filter((line) => line.includes(`${text}"`) && parseText(`${header}\n${line}`, () => protocol).ok);
  return lines.length === 0 ? undefined : runText([header, ...lines].join('\n'));
}

function shownOf(run) {
  const { trace, protocol, scenario } = run;
  const { moments } = explainRun(run);
  const figures = new Set(['timeline', ...(protocol.figures ?? []).map((one) => one.id ?? one)]);
  const times = [moments[moments.length >> 1].at, run.reached];
  return [
    ...moments.flatMap(({ title, text }) => [title, text]),
    ...Array.from({ length: trace.length }, (_, id) => eventSentence(trace, id, protocol, scenario)),
    ...[...figures].flatMap((figure) => times.map((at) => figureSvg(run, at, { figure }).replace(/<[^>]*>/g, '\n'))),
  ]
    .join('\n')
    .replace(/\n+\(/g, ' (');
}

describe.each(protocols.filter((protocol) => runWith(protocol, 'x')))('$id', (protocol) => {
  const [id] = scenarioOf(protocol.id).scenario.processes;
  it.each([
    [`${id} qz`, /Zed q[z…]/],
    [`qz ${id}`, /qz Zed/],
    [id, /Zed(?! \(| ?…)/],
    ['710.50', /710\.5(?!\d|…| ms)/],
    ['9007199254740993', /40992/],
    ['qZ', /QZ|qz/],
  ])('shows %s as it was typed', (text, changed) => {
    const lines = shownOf(runWith(protocol, text)).split('\n');
    expect(lines.filter((line) => changed.test(line) || line.includes('\u2060'))).toEqual([]);
    expect(lines.some((line) => line.includes(text.slice(0, 2)))).toBe(true);
  });
});

it('tells a record from the process in one sentence, also where it is cut', () => {
  const run = runText('gfs duration=1s\n@20ms C1 record-append text="M1 MacBook"');
  expect(withNames(run, 'M1 has M1 MacBook, or M1 Ma…')).toBe('Master has M1 MacBook, or M1 Ma…');
  expect(figureSvg(run, 900_000)).toContain('M1 MacBook');
});

it('gives a process both name and id where the id is a word to count', () => {
  const run = runText('mapreduce\nset input="M1 fox"');
  expect([nameOf(run, 'M1'), withNames(run, 'W1 counts M1:1')]).toEqual(['Master (M1)', 'Worker 1 counts M1:1']);
});

it.each(protocols)('leaves every process in the gallery of $id its plain name', ({ gallery }) => {
  for (const run of gallery.map(({ text }) => scenarioOf(text)))
    for (const id of [...run.scenario.processes, ...run.scenario.clients])
      expect(nameOf(run, id)).toBe(displayName(run.protocol, run.scenario, id));
});
