/** Practice without end in one topic: a question, and the progress beside it. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/practice-page.ts';
import { practice, practiceOf } from '#strings/to-practice.ts';
import { present } from '../../../core/base/assert.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { isExam, type QuestionKind } from '../../../core/questions/practice.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { type Drawn, practiceAddress, questionAddress } from '../../../teach/practice/addresses.ts';
import { scoreOf } from '../../../teach/practice/answers.ts';
import { drawQuestion } from '../../../teach/practice/draw.ts';
import { nextKind } from '../../../teach/practice/mastery.ts';
import type { Question } from '../../../teach/practice/question.ts';
import type { PracticeTopic } from '../../../teach/practice/topics.ts';
import { defaultKinds, listedKinds } from '../../../teach/practice/topics.ts';
import { EnglishOnly } from '../../../views/ui/english-only.tsx';
import { replaceAddress } from '../../document/open/replace-address.ts';
import { topicAddress } from '../../document/open/trail.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import { KindList } from './kind-list.tsx';
import styles from './practice.module.css';
import { gradesOf, noteGrade } from './progress.ts';
import { QuestionView } from './question-view.tsx';
import { randomSeed } from './random-seed.ts';

interface RoundProps {
  readonly topic: PracticeTopic;
  /** The one kind that is practised. */
  readonly only: string | undefined;
  readonly isShort: boolean;
  readonly first: Drawn | undefined;
}

/** The history entry keeps it, so that a reload or Back finds the question answered. */
interface Answered {
  /** The question's address. */
  readonly question: string;
  /** Empty if the student asked for the answer. */
  readonly given: string;
}

interface Draw extends Drawn {
  readonly goOn: () => Pieces<Question | undefined>;
}

export function RoundPage(props: RoundProps) {
  const { topic, only, first } = props;
  const mixed = mixedKinds(props);
  const { id, title } = topic.protocol;
  const choose = (last?: string): Drawn => {
    const seed = randomSeed();
    const kinds = mixed.map((kind) => kind.id);
    return {
      kind:
        only ??
        present(
          nextKind(kinds, (kind) => gradesOf(id, kind), last, seed),
          'kind',
        ),
      seed,
    };
  };
  const [drawn, setDrawn] = useState(() => beginDraw(topic, first ?? choose()));
  // It is drawn while the student reads the explanation. "Another one" goes on from there, urgently.
  const [next, setNext] = useState<Draw>();
  const question = useTask([drawn], drawn.goOn, { priority: 'urgent' }).value;
  useTask(next !== undefined && next !== drawn && [next], (one) => one.goOn());
  const address = questionAddress(id, drawn, only !== undefined);
  const [answered, setAnswered] = useState<Answered | undefined>(history.state?.answered);
  useEffect(() => replaceAddress(address, answered && { answered }), [address, answered]);

  const key = questionAddress(id, drawn, false);
  const answer = (given: string) => {
    setAnswered({ question: key, given });
    noteGrade(id, drawn.kind, question !== undefined && scoreOf(question, given) === 1);
    setNext(beginDraw(topic, choose(drawn.kind)));
  };
  const crumbs = [
    { title: practice, address: practiceAddress() },
    { title, address: topicAddress(id) },
  ];
  return (
    <PageFrame title={practiceOf(title)} crumbs={crumbs}>
      <div className={`${styles.page} ${styles.columns}`}>
        <h1>
          {practiceOf(title)} <EnglishOnly of={`protocol:${id}`} />
        </h1>
        {question === undefined ? (
          <p role="status" className={styles.waiting}>
            {strings.drawing}
          </p>
        ) : (
          <QuestionView
            key={key}
            draftKey={key}
            question={question}
            given={answered?.question === key ? answered.given : undefined}
            onAnswer={answer}
            canGiveUp
            next={{ title: strings.anotherOne, go: () => setDrawn(next ?? beginDraw(topic, choose(drawn.kind))) }}
          />
        )}
        <KindList topic={topic} only={only} isShort={!mixed.some(isExam)} />
      </div>
    </PageFrame>
  );
}

function beginDraw({ protocol, kinds }: PracticeTopic, drawn: Drawn): Draw {
  const kind = kinds.find(({ id }) => id === drawn.kind);
  const work = kind && drawQuestion(protocol, kind, drawn.seed);
  let step: IteratorResult<unknown, Question> | undefined;
  function* goOn(): Pieces<Question | undefined> {
    if (work === undefined) return undefined;
    while (step?.done !== true) {
      step = work.next();
      if (step.done !== true) yield;
    }
    return step.value;
  }
  return { ...drawn, goOn };
}

/** A mixed round stays among the short kinds if it begins with one, so that a reload does not change its group. */
function mixedKinds({ topic: { kinds }, isShort, first }: RoundProps): readonly QuestionKind[] {
  const beginsShort = isShort || kinds.some((kind) => kind.id === first?.kind && !isExam(kind));
  const short = listedKinds(kinds).filter((kind) => !isExam(kind));
  return beginsShort && short.length > 0 ? short : defaultKinds(kinds);
}
