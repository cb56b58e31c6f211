import type { ProcessId } from '../../../core/model/scenario.ts';
import controls from '../../../views/ui/controls.module.css';
import { useNames } from '../../document/session/use-names.ts';
import styles from './target-popover.module.css';

interface MemberChoiceProps {
  readonly legend: string;
  readonly type: 'radio' | 'checkbox';
  readonly among: readonly ProcessId[];
  readonly chosen: readonly ProcessId[];
  readonly onChange: (chosen: readonly ProcessId[]) => void;
}

/** Chooses one side of a partition, or one end of a link. */
export function MemberChoice({ legend, type, among, chosen, onChange }: MemberChoiceProps) {
  const named = useNames();
  const toggled = (id: ProcessId) => among.filter((one) => chosen.includes(one) !== (one === id));
  return (
    <fieldset className={controls.row}>
      <legend className={controls.label}>{legend}</legend>
      {among.map((id) => (
        <label key={id} className={styles.member}>
          <input
            type={type}
            name="first-side"
            checked={chosen.includes(id)}
            onChange={() => onChange(type === 'radio' ? [id] : toggled(id))}
          />
          {named(id)}
        </label>
      ))}
    </fieldset>
  );
}
