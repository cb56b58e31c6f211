/** After an exam's question: each part's verdict, and its run. The run of the first wrong part opens by itself. */

import { useMemo, useState } from 'react';
import * as strings from '#strings/practice-exam.ts';
import * as pageStrings from '#strings/practice-page.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { stepListOf } from '../../../teach/practice/exam/sheet.ts';
import { toldIn } from '../../../teach/practice/exam/tell-step.ts';
import type { Grader, Review } from '../../../teach/practice/question.ts';
import { useTimeout } from '../../../views/ui/use-timeout.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { usePrefersReducedMotion } from '../../base/browser/use-reduced-motion.ts';
import { Button } from '../../base/controls/button.tsx';
import exam from './exam.module.css';
import styles from './practice.module.css';
import { SheetView } from './sheet-view.tsx';

const STEP_MS = 700;

export function Solution({ grader, given }: { readonly grader: Grader; readonly given: string }) {
  const reviews = useMemo(() => grader.review(given), [grader, given]);
  const [open, setOpen] = useState(() => reviews.find(({ isWrong, run }) => run && (isWrong || given === '')));
  return reviews.map((review) => (
    <div key={review.says} className={exam.review} data-wrong={review.isWrong}>
      <p>
        {review.says}{' '}
        {review.run && (
          <Button aria-expanded={review === open} onClick={() => setOpen(review === open ? undefined : review)}>
            {review === open ? strings.hideTheRun : strings.playTheRun}
          </Button>
        )}
      </p>
      {review === open && review.run && <RunPlayer {...review.run} />}
    </div>
  ));
}

function RunPlayer({ play, from, to }: NonNullable<Review['run']>) {
  const list = useMemo(() => stepListOf(play), [play]);
  const isStill = usePrefersReducedMotion();
  const [{ step, end }, setPlace] = useState({ step: isStill ? to : from, end: to });
  useTimeout(step !== end && STEP_MS, () => setPlace({ step: step + 1, end }), [step, end]);
  const exists = (target: number) => target >= 0 && target <= play.taken.length;
  const button = (target: number, words: string) => (
    <Button aria-disabled={!exists(target)} onClick={() => exists(target) && setPlace({ step: target, end: target })}>
      {words}
    </Button>
  );
  return (
    <>
      <SheetView tables={[]} list={list} current={step} />
      <div className={styles.answers}>
        {button(step - 1, strings.stepBack)}
        {button(step + 1, strings.stepOn)}
        {!EMBEDDED && (
          <a href={encodeLink(play.run.scenario, play.setup.protocol, { at: play.timeAfter(step) })}>
            {pageStrings.openThisRun}
          </a>
        )}
      </div>
      <div className={exam.frame}>
        <SheetView tables={play.tables(step)} before={play.tables(Math.max(step - 1, 0))} />
        <p aria-live={step === end ? 'polite' : 'off'}>
          <strong>{step === 0 ? strings.atTheStart : strings.stepNumber(step)}</strong> {toldIn(play, step)}
        </p>
      </div>
    </>
  );
}
