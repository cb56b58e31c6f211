/** The HTML of a frame for another page, and that very frame as its preview. */
import { useState } from 'react';
import { LANGUAGE } from '#language';
import * as exportStrings from '#strings/export.ts';
import * as strings from '#strings/share.ts';
import * as playerStrings from '#strings/workbench.ts';
import { runTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { type Choice, RadioButtons } from '../../../views/ui/tabs.tsx';
import type { EmbeddedView } from '../../base/browser/embed.ts';
import { pageAddress } from '../../base/browser/page-address.ts';
import type { ThemeChoice } from '../../base/browser/theme.ts';
import { useSession } from '../../document/session/session.ts';
import { useView } from '../../player/picture/use-view.ts';
import { useShownFigure } from '../../player/picture/watching.ts';
import { frameHtml } from './addresses.ts';
import { CopyField, KeepLanguage, NoAddress, SelectField, Switch } from './fields.tsx';
import type { TabProps } from './panel-props.ts';
import styles from './share.module.css';
import { useStart } from './use-start.ts';

const VIEWS: readonly Choice<EmbeddedView>[] = [
  { id: 'figure', title: playerStrings.figure },
  { id: 'timeline', title: playerStrings.timeline },
  { id: 'both', title: playerStrings.both },
];

const THEMES: readonly Choice<ThemeChoice>[] = [
  { id: 'system', title: strings.readersTheme },
  { id: 'light', title: exportStrings.light },
  { id: 'dark', title: exportStrings.dark },
];

/** A frame cannot resize itself, so each height must also do for a column of 320 px. */
const HEIGHTS = { figure: 540, timeline: 540, both: 820, lesson: 720 } as const;

export function EmbedPanel({ lesson }: TabProps) {
  const { pane } = useView(undefined, false);
  const [view, setView] = useState<EmbeddedView>(pane === 'stage' ? 'figure' : pane);
  const [theme, setTheme] = useState<ThemeChoice>('system');
  const [keepsLanguage, setKeepsLanguage] = useState(false);
  const [reportsScore, setReportsScore] = useState(false);
  const figure = useShownFigure();
  const { address, select } = useStart(lesson, figure, false);
  const title = useSession(({ simulation: run }) => lesson?.lesson.title ?? runTitle(run.scenario, run.protocol));
  const isRun = lesson === undefined;
  if (!address.ok) return <NoAddress reason={address.error} isRun={isRun} />;
  const content = isRun ? view : 'lesson';
  const query = [
    reportsScore ? 'embed' : `embed=${content}`,
    ...(theme === 'system' ? [] : [`theme=${theme}`]),
    ...(keepsLanguage ? [`lang=${LANGUAGE}`] : []),
  ];
  const url = pageAddress(`?${query.join('&')}${address.value}`);
  const height = HEIGHTS[content];
  const isOnDisk = location.protocol === 'file:';
  return (
    <div className={styles.panel}>
      <CopyField name={strings.htmlCode} action={strings.copyCode} text={frameHtml(url, title, height)} />
      <p className={controls.hint}>{isOnDisk ? strings.openedFromDisk : strings.pasteTheCode}</p>
      <div className={styles.options}>
        {isRun && <RadioButtons name={strings.frameShows} choices={VIEWS} value={view} onChoose={setView} />}
        <SelectField {...select} />
        <SelectField name={exportStrings.theme} choices={THEMES} value={theme} onChange={setTheme} />
        {!isRun && <Switch name={strings.reportScore} value={reportsScore} onChange={setReportsScore} />}
        <KeepLanguage value={keepsLanguage} onChange={setKeepsLanguage} />
      </div>
      {!isOnDisk && <iframe key={url} className={styles.frame} src={url} title={strings.preview} height={height} />}
    </div>
  );
}
