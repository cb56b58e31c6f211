/** A homework link that a teacher has given out keeps its questions and keys (docs/rules.md). */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { drawHomework } from '../../src/teach/practice/homework.ts';
import { loadPractice } from '../../src/teach/practice/topics.ts';
import { studentsQuestions } from '../support/homework.ts';
import { isTested } from '../support/tested-protocols.ts';
import { released } from './released.ts';

/** By topic: `kind id key`, three of each kind. */
const PINNED: Record<string, string[]> = JSON.parse(released('efd0287b/all-questions.json'));
const kindsOf = (topic: string) => [...new Set(PINNED[topic].map((one) => one.split(' ')[0]))];

it('every released topic still has its kinds', async () => {
  for (const topic of Object.keys(PINNED))
    expect((await loadPractice(topic)).kinds.map(({ id }) => id)).toEqual(expect.arrayContaining(kindsOf(topic)));
});

it.each(Object.keys(PINNED).filter(isTested))('homework on %s has the questions of efd0287b', async (topic) => {
  expect(await studentsQuestions(topic, kindsOf(topic))).toEqual(PINNED[topic]);
});

const { homework, questions } = JSON.parse(released('efd0287b/names.json'));

it.each(Object.keys(questions))('%s gets the same questions', async (name) => {
  expect(atOnce(drawHomework(await loadPractice(homework.topic), homework, name))).toMatchObject(questions[name]);
});
