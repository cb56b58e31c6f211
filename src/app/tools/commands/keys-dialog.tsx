/** The dialog that lists the keyboard shortcuts of all commands. */

import { Dialog, Switch } from 'radix-ui';
import * as strings from '#strings/commands.ts';
import styles from '../../../views/ui/controls.module.css';
import { Modal } from '../../base/controls/modal.tsx';
import { openDialog, setLetterKeys, useUi } from '../../document/session/ui.ts';
import { commands } from './commands.ts';
import { showKey } from './keyboard.ts';

export function KeysDialog() {
  const letterKeys = useUi((state) => state.letterKeys);
  return (
    <Modal title={strings.keys} onClose={() => openDialog(undefined)}>
      <div style={{ columns: '240px 2', columnGap: 28 }}>
        {Object.entries(strings.GROUP_TITLES).map(([group, title]) => (
          <section key={group} style={{ breakInside: 'avoid', marginBottom: 14 }}>
            <h3 className={styles.label}>{title}</h3>
            {commands
              .filter((command) => command.group === group && command.keys.length > 0)
              .map(({ id, keys }) => (
                <div key={id} className={styles.row} style={{ justifyContent: 'space-between', flexWrap: 'nowrap' }}>
                  <span>{strings.TITLES[id]}</span>
                  <kbd className={styles.value}>{keys.map(showKey).join(strings.or)}</kbd>
                </div>
              ))}
          </section>
        ))}
      </div>
      <div className={styles.row} style={{ marginTop: 6 }}>
        <Switch.Root
          id="letters"
          className={`${styles.switch} ${styles.harmless}`}
          checked={letterKeys}
          onCheckedChange={setLetterKeys}
        >
          <Switch.Thumb className={styles.switchThumb} />
        </Switch.Root>
        <label htmlFor="letters">{strings.singleLetterKeys}</label>
        <Dialog.Close
          className={styles.button}
          style={{ marginLeft: 'auto' }}
          onClick={() => location.assign('#/manual')}
        >
          {strings.TITLES.manual}
        </Dialog.Close>
        <Dialog.Close className={styles.button}>{strings.close}</Dialog.Close>
      </div>
    </Modal>
  );
}
