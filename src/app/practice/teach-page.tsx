/** For a teacher: chooses the questions, and makes the link for homework or a worksheet of them. */

import { useMemo, useRef, useState } from 'react';
import { linkCopied, thisPageMayNotCopy } from '#strings/lessons.ts';
import * as strings from '#strings/practice-page.ts';
import { practiceOf } from '#strings/to-practice.ts';
import { present } from '../../core/base/assert.ts';
import { MAX_VARIANTS, worksheet } from '../../media/practice/worksheet.ts';
import { useTask } from '../../scheduling/use-task.ts';
import {
  type Homework,
  homeworkAddress,
  MAX_HOMEWORK,
  practiceAddress,
  SEEDS,
} from '../../teach/practice/addresses.ts';
import { type PracticeTopic, withKinds } from '../../teach/practice/topics.ts';
import controls from '../../views/ui/controls.module.css';
import { langOf } from '../../views/ui/english-only.tsx';
import { copyText } from '../browser/clipboard.ts';
import { save } from '../files/download.ts';
import { pageAddress } from '../routing/page-address.ts';
import { PageFrame } from '../shell/page-frame.tsx';
import styles from './practice.module.css';
import { randomSeed } from './random-seed.ts';

const NUMBERS = {
  count: { title: strings.numberOfQuestions, low: 1, high: MAX_HOMEWORK },
  variants: { title: strings.variants, low: 1, high: MAX_VARIANTS },
  seed: { title: strings.numberOfSet, low: SEEDS[0], high: SEEDS[1] },
} as const;
const NUMBER_NAMES = ['count', 'variants', 'seed'] as const;

export function TeachPage({ topic }: { readonly topic: PracticeTopic }) {
  const { id, title } = topic.protocol;
  const all = topic.kinds.map((kind) => kind.id);
  const [kinds, setKinds] = useState(all);
  const [typed, setTyped] = useState(() => ({ count: '10', variants: '2', seed: String(randomSeed()) }));
  const wrong = NUMBER_NAMES.find((name) => !isWithin(typed[name], NUMBERS[name]));
  const problem = wrong ? strings.fromTo(NUMBERS[wrong].title, NUMBERS[wrong].low, NUMBERS[wrong].high) : '';
  const homework = useMemo(
    () => ({
      topic: id,
      kinds,
      count: Number(typed.count),
      seed: Number(typed.seed),
      variants: Number(typed.variants),
    }),
    [id, kinds, typed],
  );
  const crumbs = [{ title: practiceOf(title), address: practiceAddress(id) }];
  return (
    <PageFrame title={strings.teachTitle(title)} crumbs={crumbs}>
      <div className={styles.page}>
        <h1>{strings.teachTitle(title)}</h1>
        <section className={`${controls.card} ${styles.question}`}>
          <h2>{strings.whatToAsk}</h2>
          <div className={styles.answers} lang={langOf(`protocol:${id}`)}>
            {topic.kinds.map((kind) => (
              <label key={kind.id} className={styles.choice}>
                <input
                  type="checkbox"
                  checked={kinds.includes(kind.id)}
                  onChange={() => setKinds(all.filter((one) => kinds.includes(one) !== (one === kind.id)))}
                />
                {kind.title}
              </label>
            ))}
          </div>
          <div className={styles.answers}>
            {NUMBER_NAMES.map((name) => (
              <label key={name} className={styles.field} data-kind="list">
                {NUMBERS[name].title}
                <input
                  className={controls.field}
                  inputMode="numeric"
                  value={typed[name]}
                  aria-invalid={name === wrong}
                  onChange={({ target }) => setTyped({ ...typed, [name]: target.value })}
                />
              </label>
            ))}
            <p role="status" className={styles.note} data-error={kinds.length === 0 || wrong !== undefined}>
              {kinds.length === 0 ? strings.chooseAKind : problem || strings.aboutSet}
            </p>
          </div>
        </section>
        {kinds.length > 0 && wrong === undefined && (
          <>
            <HomeworkLink title={strings.homeworkOf(title)} homework={homework} />
            <Worksheet topic={topic} options={homework} />
          </>
        )}
      </div>
    </PageFrame>
  );
}

function isWithin(text: string, { low, high }: { readonly low: number; readonly high: number }): boolean {
  return /^\s*\d+\s*$/.test(text) && Number(text) >= low && Number(text) <= high;
}

function HomeworkLink({ title, homework }: { readonly title: string; readonly homework: Homework }) {
  const [said, setSaid] = useState('');
  const address = homeworkAddress(homework);
  const link = pageAddress(address);
  const copy = async () => setSaid((await copyText(link)) ? linkCopied : thisPageMayNotCopy);
  const saveForLms = async () => {
    const saving = await import('../lessons/write/save-for-lms.ts');
    setSaid(await saving.saveForLms(title, `${homework.topic}-${homework.seed}`, address));
  };
  return (
    <section className={`${controls.card} ${styles.question}`}>
      <h2>{strings.homework}</h2>
      <p>
        {strings.aboutLink} <strong>{strings.noExam}</strong>
      </p>
      <input
        className={controls.field}
        aria-label={strings.homeworkLink}
        readOnly
        value={link}
        onFocus={({ target }) => target.select()}
      />
      <div className={styles.answers}>
        <button type="button" className={`${controls.button} ${controls.primary}`} onClick={() => void copy()}>
          {strings.copyLink}
        </button>
        <button type="button" className={controls.button} onClick={() => void saveForLms()}>
          {strings.packageForLms}
        </button>
        <a href={address} target="_blank" rel="noreferrer">
          {strings.tryIt}
        </a>
        <a href="#/grade">{strings.collectAnswers}</a>
        <p role="status" className={styles.note}>
          {said}
        </p>
      </div>
    </section>
  );
}

function Worksheet({
  topic,
  options,
}: {
  readonly topic: PracticeTopic;
  readonly options: Homework & { readonly variants: number };
}) {
  const frame = useRef<HTMLIFrameElement>(null);
  const drawn = useTask(options, (one) => worksheet(present(withKinds(topic, one.kinds), 'kind'), one));
  const page = drawn?.input === options ? drawn.value : undefined;
  const saveIt = () => save(`${options.topic}-${options.seed}.html`, page ?? '', 'text/html');
  return (
    <section className={`${controls.card} ${styles.question}`}>
      <h2>{strings.worksheet}</h2>
      <div className={styles.answers}>
        <button
          type="button"
          className={controls.button}
          disabled={!page}
          onClick={() => frame.current?.contentWindow?.print()}
        >
          {strings.print}
        </button>
        <button type="button" className={controls.button} disabled={!page} onClick={saveIt}>
          {strings.saveAsHtml}
        </button>
        <span role="status">{!page && strings.drawingSheets}</span>
      </div>
      {page && <iframe ref={frame} className={styles.preview} title={strings.worksheet} srcDoc={page} />}
    </section>
  );
}
