import controls from '../../../views/ui/controls.module.css';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import styles from './front-page.module.css';
import { FOR_NEWCOMERS, unfinishedWork } from './unfinished-work.ts';

export function NextStep() {
  const { value: work = [] } = useLoaded(unfinishedWork);
  return (work.length > 0 ? work : [FOR_NEWCOMERS]).map(({ text, address }, index) => (
    <a key={address} href={address} title={text} className={index === 0 ? styles.first : undefined}>
      <span className={controls.line}>{text}</span>
    </a>
  ));
}
