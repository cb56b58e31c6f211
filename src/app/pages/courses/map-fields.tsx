/** The text fields of the map editor. */
import { MAX_NOTES_LENGTH, MAX_TITLE_LENGTH } from '../../../core/scenario/limits.ts';
import controls from '../../../views/ui/controls.module.css';
import styles from './course-editor.module.css';

interface FieldProps {
  readonly id?: string;
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function TitleField({ label, onChange, ...props }: FieldProps) {
  return (
    <label className={styles.labelled}>
      {label}
      <input
        {...props}
        className={controls.field}
        maxLength={MAX_TITLE_LENGTH}
        onChange={(event) => onChange(event.target.value)}
      />
    </label>
  );
}

export function NoteField({ label, onChange, ...props }: FieldProps) {
  return (
    <label className={styles.labelled}>
      {label}
      <textarea
        {...props}
        className={controls.field}
        rows={2}
        maxLength={MAX_NOTES_LENGTH}
        onChange={(event) => onChange(event.target.value)}
      />
    </label>
  );
}
