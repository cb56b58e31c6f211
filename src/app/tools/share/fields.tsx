/** Controls that several tabs of Share have. */

import { languages } from '#language';
import * as strings from '#strings/share.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import type { Choice } from '../../../views/ui/tabs.tsx';
import { copyText } from '../../base/browser/clipboard.ts';
import { Button } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { useNote } from '../../base/controls/use-note.ts';
import { saveScenario } from '../../document/saving/save-scenario.ts';
import styles from './share.module.css';

interface CopyFieldProps {
  readonly name: string;
  readonly action: string;
  readonly text: string;
  readonly testId?: string;
}

export function CopyField({ name, action, text, testId }: CopyFieldProps) {
  const [isCopied, setCopied] = useNote<boolean>(text);
  const outcome = isCopied ? strings.copied : strings.copyingIsBlockedSelect;
  return (
    <div className={styles.copy}>
      <input
        className={controls.field}
        readOnly
        aria-label={name}
        data-testid={testId}
        value={text}
        onFocus={(event) => event.target.select()}
      />
      <Button look="primary" aria-live="polite" onClick={async () => setCopied(await copyText(text))}>
        {isCopied === undefined ? action : outcome}
      </Button>
    </div>
  );
}

interface FieldProps<Value> {
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export interface SelectFieldProps<Id extends string> extends FieldProps<Id> {
  readonly name: string;
  readonly choices: readonly Choice<Id>[];
}

export function SelectField<Id extends string>({ name, choices, value, onChange }: SelectFieldProps<Id>) {
  return (
    <label className={styles.option}>
      {name}
      <Select value={value} choices={choices} onChoose={onChange} />
    </label>
  );
}

export function Switch({ name, value, onChange }: FieldProps<boolean> & { readonly name: string }) {
  return (
    <Checkbox className={styles.option} checked={value} onChange={onChange}>
      {name}
    </Checkbox>
  );
}

export function KeepLanguage(props: FieldProps<boolean>) {
  return languages.length > 1 && <Switch name={strings.keepLanguage} {...props} />;
}

/** Says why there is no link. A run can still be shared as a file. */
export function NoAddress({ reason, isRun }: { readonly reason: string; readonly isRun: boolean }) {
  return (
    <div className={controls.row}>
      <p>{reason}</p>
      {isRun && (
        <Button look="primary" onClick={saveScenario}>
          {strings.saveScenarioFile}
        </Button>
      )}
    </div>
  );
}
