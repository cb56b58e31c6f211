/** Shares a map as a link that holds all of it, or as a file. */
import { Dialog } from 'radix-ui';
import { useMemo, useState } from 'react';
import * as strings from '#strings/courses.ts';
import * as shareStrings from '#strings/share.ts';
import { MAX_LINK_BYTES } from '../../../core/scenario/limits.ts';
import { fitsInLink } from '../../../core/scenario/link/link.ts';
import type { Course } from '../../../teach/course/course.ts';
import { packCourse } from '../../../teach/course/course-link.ts';
import controls from '../../../views/ui/controls.module.css';
import { copyText } from '../../base/browser/clipboard.ts';
import { pageAddress } from '../../base/browser/page-address.ts';
import { Button } from '../../base/controls/button.tsx';
import { Modal } from '../../base/controls/modal.tsx';
import { MAX_QR_CHARACTERS, QrCode } from '../../base/controls/qr-code.tsx';
import { useNote } from '../../base/controls/use-note.ts';
import styles from './course.module.css';
import { saveCourseFile } from './course-file.ts';

export function ShareButton({ course }: { readonly course: Course }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button look="primary" onClick={() => setOpen(true)}>
        {strings.shareMap}
      </Button>
      {isOpen && <ShareCourse course={course} onClose={() => setOpen(false)} />}
    </>
  );
}

function ShareCourse({ course, onClose }: { readonly course: Course; readonly onClose: () => void }) {
  const hash = useMemo(() => `#/course/${packCourse(course)}`, [course]);
  const [copied, setCopied] = useNote<boolean>(hash);
  const fits = fitsInLink(hash);
  const link = pageAddress(hash);
  return (
    <Modal
      title={strings.shareMap}
      says={fits ? strings.linkHoldsTheMap : strings.tooLongForALink(MAX_LINK_BYTES / 1024)}
      onClose={onClose}
    >
      <div className={styles.share}>
        {fits && (
          <input
            className={controls.field}
            readOnly
            aria-label={shareStrings.link}
            value={link}
            onFocus={(event) => event.target.select()}
          />
        )}
        <div className={controls.row}>
          {fits && (
            <Button look="primary" onClick={async () => setCopied(await copyText(link))}>
              {copied === undefined
                ? strings.copyLink
                : copied
                  ? shareStrings.copied
                  : shareStrings.copyingIsBlockedSelect}
            </Button>
          )}
          <Button onClick={() => saveCourseFile(course)}>{strings.saveAsFile}</Button>
          <Dialog.Close className={controls.button}>{shareStrings.close}</Dialog.Close>
        </div>
        {link.length <= MAX_QR_CHARACTERS && <QrCode text={link} />}
      </div>
    </Modal>
  );
}
