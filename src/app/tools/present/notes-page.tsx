/** The speaker notes window: the current and next step, a timer, and remote controls for the presentation. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/presenter.ts';
import { own } from '../../../core/base/own.ts';
import { withNames } from '../../../story/names.ts';
import controls from '../../../views/ui/controls.module.css';
import { useListener } from '../../../views/ui/use-listener.ts';
import { Button } from '../../base/controls/button.tsx';
import { RichText } from '../../base/controls/rich-text.tsx';
import { openChannel } from './channel.ts';
import styles from './notes-page.module.css';
import type { Remote, Slide } from './slides.ts';

const KEYS: Readonly<Record<string, Remote['kind']>> = {
  PageDown: 'next',
  ArrowRight: 'next',
  PageUp: 'back',
  ArrowLeft: 'back',
  b: 'blank',
  '.': 'blank',
  q: 'code',
};

export function NotesPage() {
  const [slide, setSlide] = useState<Slide>();
  const [channel] = useState(openChannel);
  useEffect(() => {
    const send = (kind: Remote['kind']) => channel.postMessage({ kind } satisfies Remote);
    channel.onmessage = ({ data }: MessageEvent<Slide>) => {
      if (data.kind !== 'slide') return;
      setSlide(data);
      send('seen');
    };
    send('hello');
  }, [channel]);
  useListener('keydown', (event: KeyboardEvent) => {
    const kind = event.ctrlKey || event.metaKey || event.altKey ? undefined : own(KEYS, event.key);
    if (kind === undefined) return;
    event.preventDefault();
    send(kind)();
  });
  const send = (kind: Remote['kind']) => () => channel.postMessage({ kind } satisfies Remote);
  return (
    <main className={styles.page}>
      <header className={styles.head}>
        <h1>{slide?.title ?? strings.notes}</h1>
        <ElapsedTime />
      </header>
      {slide === undefined ? (
        <p>{strings.waitingForAPresentation}</p>
      ) : (
        <>
          <Notes title={slide.place} step={slide.steps[0]} />
          <Notes title={strings.next} step={slide.steps[1]} />
          <NotedSentence title={slide.place} text={slide.sentences[0]} />
          <NotedSentence title={strings.next} text={slide.sentences[1]} />
          {slide.at >= 0 && <p className={controls.hint}>{strings.playheadAt((slide.at / 1_000_000).toFixed(3))}</p>}
        </>
      )}
      <div className={styles.ways}>
        <Button onClick={send('back')}>{strings.stepBack}</Button>
        <Button look="primary" onClick={send('next')}>
          {strings.stepOn}
        </Button>
        <Button onClick={send('play')}>{strings.playOrPause}</Button>
        <Button aria-pressed={slide?.blank === true} onClick={send('blank')}>
          {strings.darkScreen}
        </Button>
        <Button onClick={send('code')}>{strings.qrCode}</Button>
      </div>
    </main>
  );
}

function NotedSentence({ title, text }: { readonly title: string; readonly text: string | undefined }) {
  return (
    text && (
      <section className={styles.step}>
        <h2>{title}</h2>
        <p>{text}</p>
      </section>
    )
  );
}

function Notes({ title, step }: { readonly title: string; readonly step: Slide['steps'][number] | undefined }) {
  if (step === undefined) return null;
  const { question, task } = step;
  const named = (text: string) => withNames(step.names, text);
  return (
    <section className={styles.step}>
      <h2>{title}</h2>
      <RichText text={step.text} named={named} />
      {question !== undefined && (
        <p className={styles.aside}>
          <strong>{named(question.question)}</strong> {named(question.reason)}
        </p>
      )}
      {task !== undefined && (
        <p className={styles.aside}>
          <strong>{strings.task}</strong> {named(task.goal)}
        </p>
      )}
    </section>
  );
}

/** How long this window has been open. */
function ElapsedTime() {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const start = performance.now();
    const timer = setInterval(() => setSeconds(Math.floor((performance.now() - start) / 1000)), 500);
    return () => clearInterval(timer);
  }, []);
  const two = (value: number) => String(value).padStart(2, '0');
  return (
    <span className={styles.talk} role="timer" aria-label={strings.timeSinceTheNotesWere}>
      {two(Math.floor(seconds / 60))}:{two(seconds % 60)}
    </span>
  );
}
