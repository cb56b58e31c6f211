/** The steps of the lessons. A step is named by the terms that it introduces in *emphasis*. */

import { namedRun, withNames } from '../../../story/names.ts';
import { contents } from '../../../teach/contents.ts';
import { plainText } from '../../../teach/lesson/markup.ts';
import type { OurLesson } from '../../../teach/lesson/our-lessons.ts';
import { idOfStep } from '../../../teach/lesson/step-ids.ts';
import type { Entry } from './entry.ts';

export function stepEntries({ name, protocol, lesson }: OurLesson): readonly Entry[] {
  const of = contents.topics.find(({ id }) => id === protocol)?.title ?? '';
  const namesOfSteps = contents.lessons.find((one) => one.name === name)?.names;
  return lesson.steps.map(({ text, question, task }, place) => {
    const paragraphs = text.split('\n\n');
    const shown = paragraphs.find((paragraph) => paragraph.includes('*')) ?? paragraphs[0] ?? '';
    const path = `${name}/${idOfStep(lesson, place)}`;
    const names = namesOfSteps?.[place] ?? {};
    return {
      id: `step ${path}`,
      kind: 'step',
      title: lesson.title,
      of,
      about: withNames(namedRun({}, Object.keys(names), { names }), plainText(shown)),
      words: text.match(/\*[^*]+\*/g)?.join(', ') ?? '',
      related: [text, question?.question, question?.reason, task?.goal].join('\n'),
      target: `#/lesson/${path}`,
      topic: protocol,
      partOf: `lesson ${name}`,
    };
  });
}
