/** The editor for a rule's expression. The user can pick a common mistake, type, or insert words with buttons. */

import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import * as strings from '#strings/rules.ts';
import { allProcesses, alone, forLabel } from '#strings/scenario.ts';
import { present } from '../../../core/base/assert.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { readRule } from '../../../core/rules/read-rule.ts';
import type { RuleDefinition } from '../../../core/rules/rule.ts';
import { mistakesOf } from '../../../core/sim/changes/rule-changes.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Button } from '../../base/controls/button.tsx';
import { ManualLink } from '../../base/controls/manual-link.tsx';
import suggestions from '../../base/controls/suggestions.module.css';
import { useSimulation } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import styles from './rules.module.css';

interface RuleEditorProps {
  readonly rule: RuleDefinition;
  readonly text: string;
  /** The process for which the rule is changed. undefined: all. */
  readonly process: ProcessId | undefined;
  readonly onChoose: (process: ProcessId | undefined) => void;
  readonly onType: (text: string) => void;
  /** Called with a valid expression to apply it, or without one to cancel. */
  readonly onFinish: (text?: string) => void;
}

const ARITHMETIC = ['+', '-', '1', 'min(', 'max(', ',', ')'];
const OPERATORS = ['=', '!=', '<', '<=', '>', '>=', 'and', 'or', 'not', 'true', 'false'];

export function RuleEditor({ rule, text, process, onChoose, onType, onFinish }: RuleEditorProps) {
  const field = useRef<HTMLTextAreaElement>(null);
  // Chromium forgets the caret of a field that has lost the focus.
  const selection = useRef<readonly [number, number]>([0, text.length]);
  const id = useId();
  const [wasTried, setTried] = useState(false);
  const read = readRule(text, rule);
  const problem = wasTried && !read.ok ? read.error : '';
  // The editor replaces the button that opened it, so it takes over the focus.
  useEffect(() => {
    if (document.activeElement === document.body) field.current?.focus();
    field.current?.setSelectionRange(0, field.current.value.length);
  }, []);
  const apply = () => (read.ok ? onFinish(text.trim().replace(/\s*\n\s*/g, ' ')) : setTried(true));
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return;
    event.preventDefault();
    apply();
  };
  const rememberSelection = ({ selectionStart, selectionEnd }: HTMLTextAreaElement) => {
    selection.current = [selectionStart, selectionEnd];
  };
  const insert = (word: string) => {
    const area = present(field.current, 'field');
    if (document.activeElement === area) rememberSelection(area);
    const [start, end] = selection.current;
    const gap = /[^\s(]$/.test(text.slice(0, start)) ? ' ' : '';
    area.setRangeText(`${gap}${word} `, start, end, 'end');
    const caret = start + gap.length + word.length + 1;
    selection.current = [caret, caret];
    onType(area.value);
  };
  return (
    <>
      <ProcessSelect process={process} onChoose={onChoose} />
      <textarea
        ref={field}
        className={controls.field}
        rows={3}
        aria-label={strings.expression}
        aria-invalid={problem !== ''}
        aria-describedby={id}
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        value={text}
        onChange={({ target }) => onType(target.value)}
        onKeyDown={onKeyDown}
        onBlur={({ target }) => rememberSelection(target)}
      />
      <p id={id} role="alert" lang="en" className={controls.error}>
        {problem}
      </p>
      <div className={styles.buttons}>
        <Button look="primary" onClick={apply}>
          {strings.apply}
        </Button>
        <Button onClick={() => onFinish()}>{strings.cancel}</Button>
        <ManualLink page="changing-rules" />
      </div>
      <Mistakes rule={rule} onPick={onFinish} />
      <WordButtons rule={rule} onPress={insert} />
    </>
  );
}

function ProcessSelect({ process, onChoose }: Pick<RuleEditorProps, 'process' | 'onChoose'>) {
  const { processes, clients } = useSimulation().scenario;
  const named = useNames();
  const everyone = [...processes, ...clients].map((id) => ({ id, title: alone(named(id)) }));
  return (
    <label className={controls.row}>
      {forLabel}
      <Select
        value={process ?? ''}
        choices={[{ id: '', title: allProcesses }, ...everyone]}
        onChoose={(id) => onChoose(id || undefined)}
      />
    </label>
  );
}

function Mistakes({ rule, onPick }: { readonly rule: RuleDefinition; readonly onPick: (text: string) => void }) {
  const mistakes = mistakesOf(rule, useSimulation().protocol);
  return (
    <>
      {mistakes.length > 0 && <p className={controls.hint}>{strings.usualMistakes}</p>}
      {mistakes.map((one) => (
        <button key={one.text} type="button" className={suggestions.offer} onClick={() => onPick(one.text)}>
          {one.title} <code>{one.text}</code>
        </button>
      ))}
    </>
  );
}

function WordButtons({ rule, onPress }: { readonly rule: RuleDefinition; readonly onPress: (word: string) => void }) {
  const word = (text: string) => (
    <button key={text} type="button" className={suggestions.word} onClick={() => onPress(text)}>
      {text}
    </button>
  );
  return (
    <>
      <p className={controls.hint}>{strings.facts}</p>
      {rule.facts.map(({ name, meaning }) => (
        <p key={name}>
          {word(name)} {meaning}
        </p>
      ))}
      <div className={styles.buttons}>
        {(rule.choices
          ? [...rule.choices, 'none', 'if', 'then', 'else']
          : rule.gives === 'condition'
            ? OPERATORS
            : ARITHMETIC
        ).map(word)}
      </div>
    </>
  );
}
