import * as strings from '#strings/scenario.ts';
import type { Problem } from '../../../core/base/result.ts';
import { inEnglish, problemText } from '../../../store/in-english.ts';
import controls from '../../../views/ui/controls.module.css';
import styles from './scenario-panel.module.css';

export function WarningList({ warnings }: { readonly warnings: readonly Problem[] }) {
  if (warnings.length === 0) return null;
  return (
    <div role="status">
      <ul className={`${controls.problems} ${styles.problems} ${styles.warnings}`}>
        {[...new Set(warnings.map((one) => (one.line || one.path ? problemText(one) : inEnglish(one.message))))].map(
          (warning) => (
            <li key={warning}>{strings.warning(warning)}</li>
          ),
        )}
      </ul>
    </div>
  );
}
