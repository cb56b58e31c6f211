/** For a teacher: chooses the questions, and makes the link for homework or a worksheet of them. */

import { range } from 'd3';
import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { linkCopied, thisPageMayNotCopy } from '#strings/lessons.ts';
import * as diagramStrings from '#strings/practice-diagram.ts';
import * as strings from '#strings/practice-page.ts';
import { homeworkAndWorksheets } from '#strings/to-practice.ts';
import { present } from '../../../core/base/assert.ts';
import { joined } from '../../../core/base/words.ts';
import { MAX_VARIANTS, worksheet } from '../../../media/practice/worksheet.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { type Homework, homeworkAddress, MAX_HOMEWORK, practiceAddress } from '../../../teach/practice/addresses.ts';
import { askingFor, questionsIn } from '../../../teach/practice/diagram-homework.ts';
import { askedTopics, homeworkName } from '../../../teach/practice/homework.ts';
import { DEFAULT_QUESTIONS, titleOfSet } from '../../../teach/practice/question-set.ts';
import type { PracticeTopic } from '../../../teach/practice/topics.ts';
import controls from '../../../views/ui/controls.module.css';
import { plainOptions, Select } from '../../../views/ui/select.tsx';
import { copyText } from '../../base/browser/clipboard.ts';
import { save } from '../../base/browser/download.ts';
import { pageAddress } from '../../base/browser/page-address.ts';
import { Button } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { useNote } from '../../base/controls/use-note.ts';
import { replaceAddress } from '../../document/open/replace-address.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import styles from './practice.module.css';
import { randomSeed } from './random-seed.ts';
import { type ChosenTopic, TopicChoice, withDefaultKinds } from './topic-choice.tsx';

interface TeachProps {
  /** Those that the page opens with. */
  readonly topics: readonly PracticeTopic[];
  readonly first: Homework | undefined;
}

export function TeachPage({ topics: opened, first: given }: TeachProps) {
  const [first] = useState(given);
  const [chosen, setChosen] = useState<readonly ChosenTopic[]>(() =>
    opened.map((topic, place) => (first?.parts[place] ? { topic, part: first.parts[place] } : withDefaultKinds(topic))),
  );
  const [wanted, setWanted] = useState(first?.count ?? DEFAULT_QUESTIONS);
  const [seed, setSeed] = useState(first?.seed ?? randomSeed);
  const count = Math.max(wanted, chosen.length);
  const homework = useMemo(() => {
    const set = { parts: chosen.map(({ part }) => part), count, seed };
    // A set of an earlier version may have been handed out, so it stays as it is until the teacher changes it.
    return first && homeworkAddress(first) === homeworkAddress(set) ? first : { ...set, coversKinds: true };
  }, [first, chosen, count, seed]);
  const kinds = chosen.flatMap(({ part }) => part.kinds).length;
  const topics = chosen.map(({ topic }) => topic);
  return (
    <TeachFrame title={titleOfSet(topics)} topics={topics} homework={homework}>
      <TopicChoice chosen={chosen} onChange={setChosen} />
      <div className={styles.answers}>
        <CountField
          title={strings.numberOfQuestions}
          min={chosen.length}
          max={MAX_HOMEWORK}
          value={count}
          onChange={setWanted}
        />
        <Button onClick={() => setSeed(randomSeed())}>{strings.otherQuestions}</Button>
        <p role="status" className={styles.note}>
          {joined([count < kinds && strings.fewerQuestionsThanKinds(kinds), strings.aboutSet(String(seed))])}
        </p>
      </div>
    </TeachFrame>
  );
}

/** For a diagram that the teacher has drawn. */
export function TeachDiagram({ topic, first }: { readonly topic: PracticeTopic; readonly first: Homework }) {
  const [homework, setHomework] = useState(first);
  const [questions] = useState(() => questionsIn(first.diagram ?? '', topic.protocol));
  const kinds = homework.parts.flatMap((part) => part.kinds);
  const toggle = (toggled: string) => {
    const chosen = questions.map(({ kind }) => kind).filter((kind) => kinds.includes(kind) !== (kind === toggled));
    setHomework(askingFor(homework, chosen));
  };
  return (
    <TeachFrame title={diagramStrings.title} topics={[topic]} homework={homework}>
      <div className={styles.answers}>
        {questions.map(({ kind, asks }) => (
          <Checkbox
            key={kind}
            className={styles.choice}
            checked={kinds.includes(kind)}
            disabled={kinds.join() === kind}
            onChange={() => toggle(kind)}
          >
            {asks}
          </Checkbox>
        ))}
      </div>
    </TeachFrame>
  );
}

interface TeachFrameProps extends Pick<TeachProps, 'topics'> {
  readonly title: string;
  readonly homework: Homework;
  /** The choice of questions. */
  readonly children: ReactNode;
}

function TeachFrame({ title, topics, homework, children }: TeachFrameProps) {
  // A reload or Back must not give another set than the one that was handed out.
  useLayoutEffect(() => replaceAddress(homeworkAddress(homework, 'teach')), [homework]);
  const crumbs = [{ title: homeworkAndWorksheets, address: practiceAddress('teach') }];
  return (
    <PageFrame title={strings.teachTitle(title)} crumbs={crumbs}>
      <div className={styles.page}>
        <h1>{strings.teachTitle(title)}</h1>
        <section className={`${controls.card} ${styles.question}`}>
          <h2>{strings.whatToAsk}</h2>
          {children}
        </section>
        <HomeworkLink title={strings.homeworkOf(title)} homework={homework} />
        <Worksheet topics={topics} homework={homework} />
      </div>
    </PageFrame>
  );
}

interface CountFieldProps {
  readonly title: string;
  readonly min?: number;
  readonly max: number;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

function CountField({ title, min = 1, max, value, onChange }: CountFieldProps) {
  return (
    <label className={styles.field}>
      {title}
      <Select value={value} choices={plainOptions(range(min, max + 1))} onChoose={onChange} />
    </label>
  );
}

function HomeworkLink({ title, homework }: { readonly title: string; readonly homework: Homework }) {
  const address = homeworkAddress(homework);
  const [said, setSaid] = useNote(address);
  const link = pageAddress(address);
  const copy = async () => setSaid((await copyText(link)) ? linkCopied : thisPageMayNotCopy);
  const saveForLms = async () => {
    const saving = await import('../../tools/lms/save-for-lms.ts');
    setSaid(await saving.saveForLms(title, homeworkName(homework, '-'), address));
  };
  return (
    <section className={`${controls.card} ${styles.question}`}>
      <h2>{strings.homework}</h2>
      <p>
        {homework.diagram ? diagramStrings.sameForAll : strings.aboutLink} <strong>{strings.noExam}</strong>
      </p>
      <input
        className={controls.field}
        aria-label={strings.homeworkLink}
        readOnly
        value={link}
        onFocus={({ target }) => target.select()}
      />
      <div className={styles.answers}>
        <Button look="primary" onClick={() => void copy()}>
          {strings.copyLink}
        </Button>
        <Button onClick={() => void saveForLms()}>{strings.packageForLms}</Button>
        <a href={address} target="_blank" rel="noreferrer">
          {strings.tryIt}
        </a>
        <a href={practiceAddress('marks')}>{strings.collectAnswers}</a>
        <p role="status" className={styles.note}>
          {said}
        </p>
      </div>
    </section>
  );
}

function Worksheet({ topics, homework }: { readonly topics: readonly PracticeTopic[]; readonly homework: Homework }) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [variants, setVariants] = useState(homework.diagram ? 1 : 2);
  const [hasKey, setHasKey] = useState(true);
  const { value: page, last } = useTask([homework, variants, hasKey], () =>
    worksheet(present(askedTopics(topics, homework), 'kind'), { ...homework, variants, hasKey }),
  );
  const saveIt = () => save(`${homeworkName(homework, '-')}.html`, page ?? '', 'text/html');
  return (
    <section className={`${controls.card} ${styles.question}`}>
      <h2>{strings.worksheet}</h2>
      <div className={styles.answers}>
        {!homework.diagram && (
          <CountField title={strings.variants} max={MAX_VARIANTS} value={variants} onChange={setVariants} />
        )}
        <Checkbox className={styles.choice} checked={hasKey} onChange={setHasKey}>
          {strings.withTheKey}
        </Checkbox>
        <Button disabled={!page} onClick={() => frame.current?.contentWindow?.print()}>
          {strings.print}
        </Button>
        <Button disabled={!page} onClick={saveIt}>
          {strings.saveAsHtml}
        </Button>
        <span role="status">{!page && strings.drawingSheets}</span>
      </div>
      <iframe ref={frame} className={styles.preview} title={strings.worksheet} srcDoc={last?.value} />
    </section>
  );
}
