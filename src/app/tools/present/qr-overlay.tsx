/** The link of the run or step as a QR code that fills the screen. */

import { X } from 'lucide-react';
import * as strings from '#strings/presenter.ts';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { MAX_QR_CHARACTERS, QrCode } from '../../base/controls/qr-code.tsx';
import { audienceLink } from './audience-link.ts';
import styles from './presenter.module.css';
import { handleRemote } from './slides.ts';

const ON_DISK = strings.thisPageWasOpened;
const TOO_LONG = strings.thisRunIsTooLong;

export function QrOverlay() {
  const { value: link = '' } = useLoaded(audienceLink);
  const wrong = location.protocol === 'file:' ? ON_DISK : link.length > MAX_QR_CHARACTERS ? TOO_LONG : undefined;
  return (
    <div className={styles.code} role="dialog" aria-label={strings.qrCodeTitle}>
      {wrong === undefined && link !== '' && <QrCode text={link} />}
      <p>{wrong ?? (link.length > 90 ? `${link.slice(0, 87)}…` : link)}</p>
      <button
        type="button"
        className={styles.close}
        // biome-ignore lint/a11y/noAutofocus: a dialog takes the focus
        autoFocus
        aria-label={strings.closeTheQrCode}
        onClick={() => handleRemote({ kind: 'code' })}
      >
        <X aria-hidden="true" />
      </button>
    </div>
  );
}
