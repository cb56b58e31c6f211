/** The task panel beside the code: the goal, the result of the last check, and the Hand in menu. */

import { ChevronDown } from 'lucide-react';
import { useEffect } from 'react';
import * as strings from '#strings/code.ts';
import { asSentence, listOf } from '../../../core/base/words.ts';
import { encodeSealedLink, fitsInLink } from '../../../core/scenario/link/link.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { type SetTask, taskOf } from '../../../protocols/loading.ts';
import type { Grade } from '../../../teach/grade/grade-answer.ts';
import controls from '../../../views/ui/controls.module.css';
import { English } from '../../../views/ui/english-only.tsx';
import { copyText } from '../../base/browser/clipboard.ts';
import { save } from '../../base/browser/download.ts';
import { pageAddress } from '../../base/browser/page-address.ts';
import { Button } from '../../base/controls/button.tsx';
import { Menu, MenuItem } from '../../base/controls/menu.tsx';
import { LabelledMenu, type MenuProps } from '../../base/controls/menu-button.tsx';
import type { JobState } from '../../base/workers/job.ts';
import { EXERCISES, hasTitle, nextOnLadder } from '../../document/catalog/exercises/exercises.ts';
import { openBuiltIn } from '../../document/navigation/open-text.ts';
import { withTypedCode } from '../../document/open/run-drafts.ts';
import { session, useSession } from '../../document/session/session.ts';
import { PuzzleTask } from '../by-hand/puzzle-task.tsx';
import {
  type Check,
  checkWork,
  currentExercise,
  ownWork,
  setExercise,
  startAgain,
  useCheck,
} from '../exercises/exercise.ts';
import styles from './task-panel.module.css';

const PARTS: Readonly<Record<SetTask['may'][number], string>> = {
  code: strings.theCode,
  faults: strings.theFaults,
  options: strings.theOptions,
  seed: strings.theSeed,
  workload: strings.whatClientsAsk,
};

interface TaskPanelProps {
  /** Collapses the task to one line, to leave more space for the editor. */
  readonly folded: boolean;
  readonly onFold: (folded: boolean) => void;
}

export function TaskPanel({ folded, onFold }: TaskPanelProps) {
  const scenario = useSession((state) => state.simulation.scenario);
  const check = useCheck();
  const written = taskOf(scenario);
  const text = written?.text;
  // Record the original exercise before the learner edits it.
  useEffect(() => {
    if (text !== undefined) currentExercise();
  }, [text]);
  const exercise = written === undefined ? currentExercise() : undefined;
  const task = exercise?.ok ? exercise.value.task : written;
  if (task === undefined) return null;
  if (task.puzzle !== undefined) return <PuzzleTask goal={task.text} />;
  const isBuiltIn = Object.values(EXERCISES).some((one) => hasTitle(one, scenario.title));
  const isSolved = check.graded?.grade.solved === true && isSameScenario(check.graded.of, scenario);
  const next = isSolved ? nextOnLadder(scenario.title) : undefined;
  return (
    <section className={styles.task} aria-label={strings.task} data-folded={folded}>
      <button
        type="button"
        className={styles.fold}
        aria-label={strings.yourTask.replace(':', '')}
        aria-expanded={!folded}
        onClick={() => onFold(!folded)}
      >
        <ChevronDown size={16} aria-hidden="true" />
      </button>
      <p className={styles.text} tabIndex={folded ? undefined : 0}>
        <strong>{strings.yourTask}</strong> {isBuiltIn ? <English>{task.text}</English> : task.text}
      </p>
      <div className={`${controls.row} ${styles.acts}`}>
        <Button look="primary" onClick={() => (check.status === 'running' ? useCheck.reset() : void checkWork())}>
          {check.status === 'running' ? strings.stop : strings.check}
        </Button>
        <LabelledMenu label={strings.handIn} Menu={HandIn} />
        <LabelledMenu label={strings.more} Menu={More} />
        {next !== undefined && (
          <Button className={styles.next} onClick={() => void openBuiltIn(next)}>
            {strings.nextExercise(next.title)}
          </Button>
        )}
        <span className={`${controls.hint} ${styles.may}`}>
          {strings.youMayChange(listOf(task.may.map((part) => PARTS[part])))}
        </span>
      </div>
      <p className={styles.says} role="status" data-solved={isSolved}>
        {checkText(check, check.graded !== undefined && !isSameScenario(check.graded.of, scenario))}
      </p>
    </section>
  );
}

function checkText({ status, error, grading, graded }: JobState<Check>, isStale: boolean): string {
  if (status === 'failed') return strings.thisCannotBeChecked(error);
  if (graded !== undefined) return isStale ? strings.youHaveChangedTheRun : gradeText(graded.grade);
  if (grading === undefined) return '';
  const { states, done, runs } = grading;
  if (states !== undefined) return strings.tryingEveryOrder(states);
  return done === runs ? strings.lookingForTheSmallestFailure : strings.checkingRunOf(done + 1, runs);
}

function gradeText({ solved, held, runs, missing, failures, orders }: Grade): string {
  const counted = runs === 1 ? '' : strings.inOfRuns(held, runs);
  if (orders?.kind === 'stopped') return strings.searchStopped(orders.states, orders.depth);
  if (orders?.kind === 'refused') return strings.ordersCannotBeTried(asSentence(orders.reason));
  if (orders?.kind === 'hold') {
    const searched = orders.depth === undefined ? strings.alsoInEveryOrder : strings.alsoInEveryOrderUpTo(orders.depth);
    return `${strings.solvedAllClaimsHold(counted)} ${searched}`;
  }
  if (solved) return strings.solvedAllClaimsHold(counted);
  const [failure] = failures;
  if (failure === undefined) return strings.notYetThisNeverHappens(missing.join(', '));
  const claim = failure.claim.replace(/\.$/, '');
  if (orders !== undefined)
    return `${strings.oneOrderBreaks(claim, asSentence(failure.message))} ${strings.stepThroughItsMoves}`;
  const says = runs === 1 ? strings.notYet : strings.theClaimsHold(counted);
  return strings.belowIsARun(says, claim, failure.message);
}

function HandIn(props: MenuProps) {
  return (
    <Menu name={strings.handIn} side="bottom" {...props}>
      <MenuItem title={strings.copyALink} hint={strings.itHoldsYourWholeAnswer} onSelect={() => void copyAnswer()} />
      <MenuItem title={strings.saveAFile} hint={strings.giveTheFileYourName} onSelect={saveAnswer} />
    </Menu>
  );
}

function More(props: MenuProps) {
  return (
    <Menu name={strings.more} side="bottom" {...props}>
      <MenuItem title={strings.startAgain} hint={strings.theExerciseAsItWas} onSelect={() => setTimeout(startAgain)} />
      <MenuItem title={strings.useTheClaims} hint={strings.forTeachersWhoWriteAn} onSelect={setExercise} />
      <MenuItem
        title={strings.gradeAnswers}
        hint={strings.forTeachersATable}
        onSelect={() => location.assign('#/grade')}
      />
    </Menu>
  );
}

async function copyAnswer(): Promise<void> {
  const link = encodeSealedLink(withTypedCode(ownWork()), session.getState().simulation.protocol);
  if (!fitsInLink(link)) return session.tell(strings.thisAnswerIsTooLong);
  const copied = await copyText(pageAddress(link));
  session.tell(copied ? strings.theLinkToYourAnswer : strings.theBrowserDoesNotAllow);
}

function saveAnswer(): void {
  save(
    'answer.scenario',
    `${printCommented(withTypedCode(ownWork()), session.getState().simulation.protocol)}\n`,
    'text/plain',
  );
}
