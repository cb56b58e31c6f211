/** After an answer: the rules with their values, the usual mistakes, and the way to the run. */

import * as strings from '#strings/practice-page.ts';
import { encodeLink } from '../../core/scenario/link.ts';
import type { Mistake, Question } from '../../teach/practice/question.ts';
import { verdictOf } from '../../teach/practice/usual-mistakes.ts';
import { langOf } from '../../views/ui/english-only.tsx';
import { EMBEDDED } from '../routing/embed.ts';
import { useWantsBreakingRun } from '../rules/breaking-search.ts';
import styles from './practice.module.css';

/** Of those that the student did not make. */
const MAX_OTHER_MISTAKES = 2;

export function Explanation({ question, given }: { readonly question: Question; readonly given: string }) {
  const { scenario, protocol, at, reasons, mistakes } = question;
  const own = mistakes.filter(({ answer }) => answer === given);
  return (
    <>
      <Mistakes title={strings.usualMistake} question={question} mistakes={own} />
      <div className={styles.reasons}>
        <h3>{strings.why}</h3>
        {reasons.map((reason) => (
          <p key={`${reason.says} ${reason.working}`}>
            {reason.isMet !== undefined && <strong data-met={reason.isMet}>{verdictOf(reason)} </strong>}
            <span lang={langOf(`protocol:${protocol.id}`)}>{reason.says}</span>
            {reason.working && <code>{reason.working}</code>}
          </p>
        ))}
      </div>
      {own.length === 0 && (
        <Mistakes title={strings.otherMistakes} question={question} mistakes={mistakes.slice(0, MAX_OTHER_MISTAKES)} />
      )}
      {!EMBEDDED && <a href={encodeLink(scenario, protocol, { at })}>{strings.openThisRun}</a>}
    </>
  );
}

interface MistakesProps {
  readonly title: string;
  readonly question: Question;
  readonly mistakes: readonly Mistake[];
}

/** A link opens this run with the mistake, where the search for a breaking run begins by itself. */
function Mistakes({ title, question: { scenario, protocol, at }, mistakes }: MistakesProps) {
  if (mistakes.length === 0) return null;
  return (
    <div className={styles.reasons}>
      <h3>{title}</h3>
      {mistakes.map(({ title, rule, text }) => (
        <p key={`${rule} ${text}`}>
          <strong lang={langOf(`protocol:${protocol.id}`)}>{title}</strong>{' '}
          {!EMBEDDED && (
            <a
              href={encodeLink({ ...scenario, rules: { [rule]: text } }, protocol, { at, view: 'rules' })}
              onClick={() => useWantsBreakingRun.setState(true)}
            >
              {strings.showBreakingRun}
            </a>
          )}
        </p>
      ))}
    </div>
  );
}
