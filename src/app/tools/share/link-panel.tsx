/** The link as text and as a QR code, beside a preview of what it opens. */
import { useState } from 'react';
import { LANGUAGE } from '#language';
import * as strings from '#strings/share.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { sharedAddress } from '../../document/open/shared-address.ts';
import { useShownFigure } from '../../player/picture/watching.ts';
import { CopyField, KeepLanguage, NoAddress, Select } from './fields.tsx';
import type { TabProps } from './panel-props.ts';
import styles from './share.module.css';
import { useStart } from './use-start.ts';

const RunPreview = lazy(async () => (await import('./previews.tsx')).RunPreview);
const LinkCode = lazy(
  async () => (await import('./link-code.tsx')).LinkCode,
  () => <div className={styles.codeRoom} />,
);
const StepPreview = lazy(async () => (await import('./previews.tsx')).StepPreview);

export function LinkPanel({ lesson, wasPlaying }: TabProps) {
  const figure = useShownFigure();

  const { place, address, select } = useStart(lesson, figure, !wasPlaying);
  const [keepsLanguage, setKeepsLanguage] = useState(false);
  if (!address.ok) return <NoAddress reason={address.error} isRun={lesson === undefined} />;
  const link = sharedAddress(address.value, keepsLanguage ? `?lang=${LANGUAGE}` : '');
  const promise = lesson === undefined ? strings.linkOpensThisRun : strings.linkOpensThisLesson;
  return (
    <div className={styles.panel}>
      <CopyField name={strings.link} action={strings.copyLink} text={link} testId="link" />
      <div className={styles.options}>
        <Select {...select} />
        <KeepLanguage value={keepsLanguage} onChange={setKeepsLanguage} />
      </div>
      <div className={styles.beside}>
        <div className={styles.preview}>
          {lesson === undefined ? <RunPreview at={place} /> : <StepPreview lesson={lesson.lesson} step={place ?? 0} />}
        </div>
        <LinkCode link={link} />
      </div>
      <p className={controls.hint}>{location.protocol === 'file:' ? strings.openedFromDisk : promise}</p>
    </div>
  );
}
