/** The link as text and as a QR code, beside a preview of what it opens. */
import { useState } from 'react';
import { LANGUAGE } from '#language';
import { rename } from '#strings/notices.ts';
import * as strings from '#strings/share.ts';
import { MAX_TITLE_LENGTH } from '../../../core/scenario/limits.ts';
import { MAX_QUESTION_LENGTH } from '../../../core/scenario/link/link-view.ts';
import { editTitle } from '../../../store/name-edits.ts';
import { listedTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { sharedAddress } from '../../document/open/shared-address.ts';
import { typeQuestion, useLinkQuestion } from '../../document/session/link-question.ts';
import { session, useSession } from '../../document/session/session.ts';
import { AfterPicture } from '../../player/frame/after-picture.tsx';
import { WordsField } from '../../player/marks/words-field.tsx';
import { useShownFigure } from '../../player/picture/watching.ts';
import { CopyField, KeepLanguage, NoAddress, SelectField } from './fields.tsx';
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
  const explanation = lesson === undefined ? strings.linkOpensThisRun : strings.linkOpensThisLesson;
  return (
    <div className={styles.panel}>
      <CopyField name={strings.link} action={strings.copyLink} text={link} testId="link" />
      <div className={styles.options}>
        <SelectField {...select} />
        <KeepLanguage value={keepsLanguage} onChange={setKeepsLanguage} />
      </div>
      {lesson === undefined && <TitleAndQuestion />}
      <div className={styles.beside}>
        <div className={styles.preview}>
          {/* The preview loads every kind of figure, so the link is painted first. */}
          <AfterPicture>
            {lesson === undefined ? (
              <RunPreview at={place} />
            ) : (
              <StepPreview lesson={lesson.lesson} step={place ?? 0} />
            )}
          </AfterPicture>
        </div>
        <LinkCode link={link} />
      </div>
      <p className={controls.hint}>{location.protocol === 'file:' ? strings.openedFromDisk : explanation}</p>
    </div>
  );
}

/** The title is saved with the run. The question is only in the link. */
function TitleAndQuestion() {
  const { question: asked = '', typed: question = asked } = useLinkQuestion();
  const title = useSession(({ simulation }) => listedTitle(simulation.scenario, simulation.protocol));
  return (
    <div className={styles.words}>
      <WordsField
        label={strings.titleOfTheRun}
        value={title}
        maxLength={MAX_TITLE_LENGTH}
        onSave={(text) => editTitle(session, text, rename)}
      />
      <WordsField
        label={strings.questionForThisMoment}
        value={question}
        placeholder={strings.questionHint}
        maxLength={MAX_QUESTION_LENGTH}
        onSave={typeQuestion}
      />
    </div>
  );
}
