/** The dialog that saves the part of the log that is in view. */
import { Dialog } from 'radix-ui';
import { close } from '#strings/import.ts';
import * as strings from '#strings/log.ts';
import { present } from '../../../core/base/assert.ts';
import { clockedLogPicture, plainLogPicture } from '../../../media/log/log-picture.ts';
import type { PictureFile } from '../../../media/picture-file.ts';
import controls from '../../../views/ui/controls.module.css';
import { Modal } from '../../base/controls/modal.tsx';
import { usePageTheme } from '../../document/session/ui.ts';
import { Downloads } from '../../tools/share/downloads.tsx';
import { CopyImage, fileOf } from '../../tools/share/picture-downloads.tsx';
import { logStore, plainStore } from './current-log.ts';
import styles from './import-dialog.module.css';

const FORMATS = ['svg', 'png', 'pdf'] as const;

export function SavePicture({ title, onClose }: { readonly title: string; readonly onClose: () => void }) {
  const theme = usePageTheme() === 'dark' ? 'dark' : 'light';
  const maker = (format: (typeof FORMATS)[number]) => () => fileOf(pictureInView(title, theme), format, undefined);
  const downloads = FORMATS.map((format) => ({ label: format.toUpperCase(), make: maker(format) }));
  return (
    <Modal title={strings.savePicture} says={strings.pictureShowsTheView} onClose={onClose}>
      <div className={styles.source}>
        <Downloads title={title} downloads={downloads} mainButton={<CopyImage subject={theme} make={maker('png')} />} />
      </div>
      <Dialog.Close className={controls.button}>{close}</Dialog.Close>
    </Modal>
  );
}

function pictureInView(title: string, theme: PictureFile['theme']): PictureFile {
  const plain = plainStore.getState().open;
  if (plain) return plainLogPicture(plain.shown, { title, theme, window: plain.window });
  const { log, view } = present(logStore.getState().open, 'log');
  return clockedLogPicture(log, view.execution, { title, theme, window: view.window });
}
