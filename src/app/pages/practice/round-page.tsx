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

/** By question, so that Back from a run finds the question answered. The empty answer: it was shown. */
const answers = new Map<string, string>();
/** Questions that were drawn ahead, while the student read the last explanation. */
const drawnAhead = new WeakMap<Drawn, Question>();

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
  const [drawn, setDrawn] = useState(() => first ?? choose());
  const [next, setNext] = useState<Drawn>();
  const draw = (one: Drawn | undefined) => questionOf(topic, one);
  const shown = useTask<Drawn | undefined, Question | undefined>(drawn, draw, { priority: 'urgent' });
  useTask(next, draw);
  const address = questionAddress(id, drawn, only !== undefined);
  useEffect(() => replaceAddress(address), [address]);

  const question = shown?.input === drawn ? shown.value : undefined;
  const key = questionAddress(id, drawn, false);
  const answer = (given: string) => {
    answers.set(key, given);
    noteGrade(id, drawn.kind, question !== undefined && scoreOf(question, given) === 1);
    setNext(choose(drawn.kind));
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
            given={answers.get(key)}
            onAnswer={answer}
            canGiveUp
            next={{ title: strings.anotherOne, go: () => setDrawn(next ?? choose(drawn.kind)) }}
          />
        )}
        <KindList topic={topic} only={only} isShort={!mixed.some(isExam)} />
      </div>
    </PageFrame>
  );
}

function* questionOf({ protocol, kinds }: PracticeTopic, drawn: Drawn | undefined): Pieces<Question | undefined> {
  const kind = kinds.find(({ id }) => id === drawn?.kind);
  if (drawn === undefined || kind === undefined) return undefined;
  const question = drawnAhead.get(drawn) ?? (yield* drawQuestion(protocol, kind, drawn.seed));
  drawnAhead.set(drawn, question);
  return question;
}

/** A mixed round stays among the short kinds if it begins with one, so that a reload does not change its group. */
function mixedKinds({ topic: { kinds }, isShort, first }: RoundProps): readonly QuestionKind[] {
  const beginsShort = isShort || kinds.some((kind) => kind.id === first?.kind && !isExam(kind));
  const short = listedKinds(kinds).filter((kind) => !isExam(kind));
  return beginsShort && short.length > 0 ? short : defaultKinds(kinds);
}
