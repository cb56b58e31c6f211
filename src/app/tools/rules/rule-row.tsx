/** One rule in the list: its sentence and, when open, its expression with the values from one decision. */

import { useRef } from 'react';
import * as strings from '#strings/rules.ts';
import { timeText } from '../../../core/base/words.ts';
import { printValue, tokensOf } from '../../../core/rules/print-rule.ts';
import { type RuleDefinition, versionOf } from '../../../core/rules/rule.ts';
import { ruleWarning } from '../../../core/scenario/hints/rule-warning.ts';
import { isSameRule } from '../../../core/sim/changes/rule-changes.ts';
import { type RuleLine, ruleLines } from '../../../core/sim/changes/rule-lines.ts';
import type { Decision } from '../../../core/sim/engine/decisions.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { nextUse } from '../../../story/next-use.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { InputWarning } from '../../../views/ui/input-warning.tsx';
import { Button } from '../../base/controls/button.tsx';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { chooseRule, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { whenWhole } from '../../document/session/when-whole.ts';
import { RuleEditor } from './rule-editor.tsx';
import styles from './rules.module.css';
import { useRuleEdit } from './use-rule-edit.ts';

interface RuleRowProps {
  readonly rule: RuleDefinition;
  /** The expression that replaces the original, set by a scenario line or a flaw. undefined: the rule is unchanged. */
  readonly changed: string | undefined;
  readonly decision: Decision | undefined;
  readonly isOpen: boolean;
}

export function RuleRow({ rule, changed, decision, isOpen }: RuleRowProps) {
  const named = useNames();
  const { trace, protocol, scenario } = useSimulation();
  const heading = useRef<HTMLButtonElement>(null);
  const { draft, owner, edit, type, finish } = useRuleEdit(rule, () => heading.current?.focus());
  const processLines = ruleLines(scenario).filter(({ id, process }) => id === rule.id && process !== undefined);
  const decidingLine = processLines.find(({ process }) => process === decision?.process);
  return (
    <div className={styles.rule} data-rule={rule.id} data-open={isOpen} data-refuses={decision?.result === false}>
      <button
        ref={heading}
        type="button"
        className={styles.says}
        aria-expanded={isOpen}
        onClick={() => chooseRule(rule.id, !isOpen)}
      >
        <Sentence {...{ rule, changed, decision }} />
      </button>
      {(isOpen || changed !== undefined) && draft === undefined && (
        <Expression rule={rule} changed={changed} decision={decidingLine ? undefined : decision} />
      )}
      {changed !== undefined && <InputWarning text={ruleWarning(changed, rule, protocol)} />}
      {processLines.map((line) => (
        <ProcessOverride
          key={line.process}
          {...{ rule, line }}
          decision={line === decidingLine ? decision : undefined}
          onRestore={isOpen && draft === undefined ? () => finish(line.process, changed ?? rule.is) : undefined}
        />
      ))}
      {isOpen && (
        <>
          {decision && draft === undefined && (
            <p>
              {strings.decidedBy(named(decision.process), timeText(trace.at(decision.event)))}:{' '}
              <b>{answerOf(decision)}</b>
            </p>
          )}
          {changed !== undefined && (
            <p className={controls.hint}>
              {strings.original} <code>{rule.is}</code>
            </p>
          )}
          {draft === undefined ? (
            <Actions
              {...{ rule, changed, decision }}
              onChange={() => edit(changed === undefined ? processLines[0]?.process : undefined)}
              onSet={(text) => finish(undefined, text)}
            />
          ) : (
            <RuleEditor
              {...{ rule, text: draft, process: owner, onChoose: edit }}
              onType={type}
              onFinish={(text) => finish(owner, text)}
            />
          )}
          <p className={controls.hint}>
            {rule.id} · {rule.source}
          </p>
        </>
      )}
    </div>
  );
}

interface ProcessOverrideProps extends Pick<RuleRowProps, 'rule' | 'decision'> {
  readonly line: RuleLine;
  readonly onRestore: (() => void) | undefined;
}

/** The expression of a rule that was changed for one process only. */
function ProcessOverride({ rule, line: { process = '', text }, decision, onRestore }: ProcessOverrideProps) {
  const name = useNames()(process);
  const { protocol } = useSimulation();
  const isAsked = useUi((state) => state.asking !== undefined);
  return (
    <>
      <p className={styles.buttons}>
        <em>{strings.changedFor(name)}</em>
        {onRestore && !isAsked && <Button onClick={onRestore}>{strings.restoreFor(name)}</Button>}
      </p>
      <Expression rule={rule} changed={text} decision={decision} />
      <InputWarning text={ruleWarning(text, rule, protocol)} />
    </>
  );
}

function answerOf({ rule, result }: Decision): string {
  return typeof result === 'boolean' ? (result ? strings.yes : strings.no) : printValue(result, rule.gives);
}

function Sentence({ rule, changed, decision }: Omit<RuleRowProps, 'isOpen'>) {
  const { protocol } = useSimulation();
  const result = decision?.result;
  return (
    <>
      <span aria-hidden="true">
        {decision === undefined ? '›' : result === true ? '✓' : result === false ? '✗' : '='}
      </span>
      <span lang={langOf(`protocol:${protocol.id}`)}>
        {changed === undefined ? (
          rule.says
        ) : (
          <>
            <s>{rule.says}</s> <em>{strings.changed}</em>
          </>
        )}
        {decision && <span className={controls.unseen}> ({answerOf(decision)})</span>}
      </span>
    </>
  );
}

function Expression({ rule, changed, decision }: Omit<RuleRowProps, 'isOpen'>) {
  return (
    <code className={styles.expression}>
      {tokensOf(versionOf(rule, changed).expression, decision?.facts).map(({ text, value, decides }, place) => (
        <span
          // biome-ignore lint/suspicious/noArrayIndexKey: tokens have no id
          key={place}
          data-idle={decision !== undefined && !decides}
          title={rule.facts.find(({ name }) => name === text)?.meaning}
        >
          {text.replace(/^ (or|then|else) $/, '\n$1 ').replace(/^ and $/, '\n  and ')}
          {value !== undefined && (
            <>
              &nbsp;<b>{value}</b>
            </>
          )}
        </span>
      ))}
    </code>
  );
}

interface ActionsProps extends Omit<RuleRowProps, 'isOpen'> {
  readonly onChange: () => void;
  readonly onSet: (text: string) => void;
}

function Actions({ rule, changed, decision, onChange, onSet }: ActionsProps) {
  const isAsked = useUi((state) => state.asking !== undefined);
  const { leftOut } = rule;
  const action = (title: string, onClick: () => void) => <Button onClick={onClick}>{title}</Button>;
  // Another run, or a later time, would give away the answer to a lesson's question.
  if (isAsked) return null;
  return (
    <div className={styles.buttons}>
      {action(strings.change, onChange)}
      {leftOut !== undefined && !isSameRule(rule, leftOut, changed) && action(strings.leaveOut, () => onSet(leftOut))}
      {changed !== undefined && action(strings.restore, () => onSet(rule.is))}
      {action(strings.nextUse, () => whenWhole(() => void goToNextUse(rule.id, decision)))}
    </div>
  );
}

async function goToNextUse(rule: string, shown: Decision | undefined): Promise<void> {
  const { simulation, cursor } = session.getState();
  const after = shown?.event ?? simulation.trace.countAt(cursor) - 1;
  const use = await schedule(nextUse(simulation, rule, after), { priority: 'high' });
  if (!isSameScenario(session.getState().simulation.scenario, simulation.scenario)) return;
  if (use === undefined) return session.tell(strings.neverUsed);
  goToEvent(use.event);
  chooseRule(rule);
}
