import { describe, expect, it } from 'vitest';
import { EXERCISES } from '../../src/app/document/catalog/exercises/exercises.ts';
import { TEMPLATES } from '../../src/app/document/catalog/templates/templates.ts';
import { FIRST_LESSON } from '../../src/app/pages/layout/places.ts';
import { parseUnrepaired } from '../../src/core/scenario/text/text.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { protocolIds } from '../../src/protocols/registry.ts';
import { parseTopic } from '../../src/protocols/topic-file.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { contents } from '../../src/teach/contents.ts';
import { runText } from '../support/gallery-run.ts';
import { events } from '../support/run-queries.ts';

const missing = (named: readonly string[], known: readonly string[]) => named.filter((one) => !known.includes(one));

describe('every topic', () => {
  it('belongs to a protocol', () => {
    expect(missing([...topicFiles.keys()], protocolIds), 'name a topic file ID.topic').toEqual([]);
  });

  it.each(contents.topics)('$id names only what exists', ({ id, scene, wrong, before, exercises, templates }) => {
    const paths = contents.protocols.find((one) => one.id === id)?.runs.map(({ path }) => path) ?? [];
    expect(missing([scene, ...wrong.map(({ path }) => path)], paths)).toEqual([]);
    expect(missing(before, protocolIds)).toEqual([]);
    expect(missing(exercises, Object.keys(EXERCISES))).toEqual([]);
    expect(missing(templates, Object.keys(TEMPLATES))).toEqual([]);
  });

  it.each(contents.protocols)('$id lists every run that an unlisted one repeats', ({ runs }) => {
    const listed = runs.filter(({ repeats }) => !repeats).map(({ path }) => path);
    expect(
      missing(
        runs.flatMap(({ repeats }) => repeats ?? []),
        listed,
      ),
    ).toEqual([]);
  });

  it('shows fault maps only of runs that exist', () => {
    const named = contents.topics.flatMap(({ maps }) => maps.map(({ protocol, path }) => `${protocol}/${path}`));
    const all = contents.protocols.flatMap(({ id, runs }) => runs.map(({ path }) => `${id}/${path}`));
    expect(named).toContain('two-phase-commit/all-vote-yes');
    expect(missing(named, all)).toEqual([]);
  });

  const examples = contents.topics.flatMap(({ id, example }) => (example === undefined ? [] : [{ id, ...example }]));

  it.each(examples)('$id has an example that runs as it is written', ({ id, scenario }) => {
    const parsed = parseUnrepaired(scenario, catalog, ({ message }) => expect.fail(message));
    expect(parsed.ok ? parsed.value.protocol : parsed.error).toBe(id);
    const simulation = runText(scenario);
    expect(simulation.reached).toBe(simulation.scenario.duration);
    expect(events(simulation, 'send')).not.toEqual([]);
  });

  it('has a short line that fits the overview', () => {
    expect(contents.topics.map(({ short }) => short).filter((short) => short.length > 50)).toEqual([]);
  });

  it('can be reached: no topic must be known before itself', () => {
    const known = new Set<string>();
    for (const _ of contents.topics)
      for (const { id, before } of contents.topics) if (before.every((one) => known.has(one))) known.add(id);
    expect(missing(protocolIds, [...known])).toEqual([]);
  });
});

it('the first screen leads to the lesson with which the path begins', () => {
  expect(FIRST_LESSON).toBe(contents.lessons[0]?.name);
});

describe('a topic file', () => {
  const plain = 'short: A\nidea: B: c.\nbefore: raft lww\nread: One\nread: Two\nwrong: lost | It is lost.\n';

  it('gives its fields, however an editor saved it', () => {
    expect(parseTopic(plain)).toMatchObject({
      value: {
        idea: 'B: c.',
        before: ['raft', 'lww'],
        read: ['One', 'Two'],
        wrong: [{ path: 'lost', text: 'It is lost.' }],
      },
    });
    expect(parseTopic(`\uFEFF# note\r\n${plain.replaceAll('\n', ' \r\n')}`)).toEqual(parseTopic(plain));
  });

  it.each([
    ['ideas: x', 'a line begins with a field'],
    ['idea: again', 'idea: is given twice'],
    ['wrong: no path', 'write wrong: PATH'],
    ['scene:', 'scene: is empty'],
  ])('names the line of the mistake in "%s"', (line, message) => {
    expect(parseTopic(plain + line)).toMatchObject({ error: [{ line: 7, message: expect.stringContaining(message) }] });
  });

  it('has both the text and the scenario of an example, or neither', () => {
    expect(parseTopic(`${plain}example: Type.\nscenario: raft\nscenario: title "A: b"`)).toMatchObject({
      value: { example: { text: 'Type.', scenario: 'raft\ntitle "A: b"' } },
    });
    expect(parseTopic(`${plain}example: Type.`)).toMatchObject({ error: [{ message: 'scenario: is missing' }] });
    expect(parseTopic(`${plain}scenario: raft`)).toMatchObject({ error: [{ message: 'example: is missing' }] });
  });

  it('needs its idea', () => {
    expect(parseTopic('short: A')).toMatchObject({ error: [{ message: 'idea: is missing' }] });
  });
});
