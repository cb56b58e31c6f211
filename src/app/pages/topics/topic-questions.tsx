/** A topic's "Can …?" questions, as links to their scenarios. */

import { canThisHappen } from '#strings/question.ts';
import { addressOf, questionsOf } from '../../../protocols/questions.ts';
import { Card, Cards } from '../layout/cards.tsx';

export function TopicQuestions({ id }: { readonly id: string }) {
  return (
    <Cards title={canThisHappen}>
      {questionsOf(id).map((one) => (
        <Card key={one.id} of={`code:${one.title}`} title={one.title} text="" opens={addressOf(one)} />
      ))}
    </Cards>
  );
}
