/** Props and attributes shared by the editors for short and long scenarios. */
import * as strings from '#strings/scenario.ts';
import type { Problem } from '../../../core/base/result.ts';

export interface TextFieldProps {
  readonly text: string;
  readonly problems: readonly Problem[];
  readonly onChange: (text: string) => void;
  /** Called on Ctrl+Enter or ⌘+Enter. */
  readonly onApply: () => void;
}

export interface Caret {
  readonly field: HTMLElement;
  readonly at: number;
  /** Edits as typing does: the field gets the focus, and can undo it. */
  readonly replace: (from: number, to: number, text: string) => void;
}

export interface FieldProps extends TextFieldProps {
  readonly onCaret: (caret: Caret) => void;
}

export function attributesOf(problems: readonly Problem[]): Readonly<Record<string, string>> {
  const wrong = { 'aria-invalid': 'true', 'aria-describedby': 'scenario-problems' };
  return { 'aria-label': strings.scenarioAsText, ...(problems.length > 0 ? wrong : { 'aria-invalid': 'false' }) };
}
