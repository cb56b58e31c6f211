/** Share → Picture: one view of the run, to copy or to save. */

import { useState } from 'react';
import { title } from '#strings/diagram.ts';
import { rename } from '#strings/notices.ts';
import * as strings from '#strings/picture.ts';
import { preview } from '#strings/share.ts';
import { MAX_TITLE_LENGTH } from '../../../core/scenario/limits.ts';
import { colorsOf } from '../../../draw/palette.ts';
import { isExercise } from '../../../media/is-exercise.ts';
import { editTitle } from '../../../store/name-edits.ts';
import { groupedDepartures } from '../../../story/departures.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { plainTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { Alert } from '../../base/controls/alert.tsx';
import { session, useSimulation } from '../../document/session/session.ts';
import { WordsField } from '../../player/marks/words-field.tsx';
import { useView } from '../../player/picture/use-view.ts';
import { Switch } from './fields.tsx';
import { PictureDownloads } from './picture-downloads.tsx';
import { PicturePreview } from './previews.tsx';
import styles from './share.module.css';
import { FigureField, ThemeField, useStyle } from './style-fields.tsx';
import { type PictureSwitches, usePicture } from './use-picture.ts';

export function PicturePanel() {
  const run = useSimulation();
  const [style, setStyle] = useStyle({ run, figure: useView(undefined, false).figure?.id });
  const [switches, setSwitches] = useState({ hasCaption: true, hasFlawNote: true, isTransparent: false });
  const [hasAnswer, setHasAnswer] = useState(false);
  const shared = usePicture(style, switches);
  const { figure = 'scene', theme } = style;
  const { warning, isNotice } = shared?.picture ?? {};
  const isBlank = isExercise(run, style);
  const hasRun = !isBlank || hasAnswer;
  const isTold = figure !== DIAGRAM_FIGURE;
  const checkbox = (key: keyof PictureSwitches, name: string) => (
    <Switch name={name} value={switches[key]} onChange={(value) => setSwitches({ ...switches, [key]: value })} />
  );
  return (
    <div className={styles.panel}>
      <div className={styles.options}>
        <FigureField protocol={run.protocol} style={style} onChange={setStyle} />
        {isTold && checkbox('hasCaption', strings.sentence)}
        {isTold &&
          figure !== PLOT_FIGURE &&
          groupedDepartures(run).length > 0 &&
          checkbox('hasFlawNote', strings.changedRules)}
        <ThemeField style={style} onChange={setStyle} />
        {checkbox('isTransparent', strings.transparent)}
        {isBlank && <Switch name={strings.includeRun} value={hasAnswer} onChange={setHasAnswer} />}
      </div>
      {!isTold && (
        <WordsField
          label={title}
          value={plainTitle(run)}
          maxLength={MAX_TITLE_LENGTH}
          onSave={(text) => editTitle(session, text, rename)}
        />
      )}
      <Alert>{warning}</Alert>
      {!isNotice && (
        <>
          <PictureDownloads
            key={JSON.stringify([style, switches, hasRun])}
            shared={shared}
            figure={figure}
            isBlank={isBlank}
            hasRun={hasRun}
          />
          <div className={styles.preview} style={shared && { background: colorsOf(theme).surface }}>
            <PicturePreview key={figure} picture={shared?.picture} name={preview} />
          </div>
          {hasRun && <p className={controls.hint}>{strings.opensAgain}</p>}
        </>
      )}
    </div>
  );
}
