/** The edit of one rule: its text so far, and the process that it is for. */

import { useState } from 'react';
import * as strings from '#strings/rules.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { RuleDefinition } from '../../../core/rules/rule.ts';
import { changesIn, isSameRule } from '../../../core/sim/changes/rule-changes.ts';
import { setRule } from '../../../store/rule-edits.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { chooseRule } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { closeEditor, draftKey, openEditor, typeRule, useRuleDrafts } from './drafts.ts';

/** In all of these members, an undefined process means all processes. */
interface RuleEdit {
  /** undefined: the editor is closed. */
  readonly draft: string | undefined;
  readonly owner: ProcessId | undefined;
  /** Opens the editor for this process. A text that has been typed stays. */
  edit(process: ProcessId | undefined): void;
  type(text: string): void;
  /** Closes the editor and applies `text`, which must be valid. Without `text`, it cancels the edit. */
  finish(process: ProcessId | undefined, text?: string): void;
}

export function useRuleEdit(rule: RuleDefinition, onFinished: () => void): RuleEdit {
  const named = useNames();
  const { protocol, scenario } = useSimulation();
  const key = draftKey(protocol, rule.id);
  const draft = useRuleDrafts((drafts) => drafts[key]);
  const [chosen, setChosen] = useState<ProcessId>();
  const owner = [...scenario.processes, ...scenario.clients].find((id) => id === chosen);
  const textOf = (process?: ProcessId) => changesIn(scenario, protocol, process)[rule.id] ?? rule.is;
  return {
    draft,
    owner,
    edit(process) {
      setChosen(process);
      if (draft === undefined || draft === textOf(owner)) openEditor(key, textOf(process));
    },
    type: (text) => typeRule(key, text),
    finish(process, text) {
      closeEditor(key);
      if (text !== undefined && !isSameRule(rule, text, textOf(process))) {
        const title = isSameRule(rule, text, process && textOf()) ? strings.wasRestored : strings.wasChanged;
        const name = process === undefined ? rule.id : `${rule.id} (${named(process)})`;
        session.edit(setRule(protocol, rule.id, text, process), title(name));
      }
      chooseRule(rule.id);
      onFinished();
    },
  };
}
