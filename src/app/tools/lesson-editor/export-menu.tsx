import * as strings from '#strings/lesson-editor.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import { Menu, MenuItem } from '../../base/controls/menu.tsx';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { saveLessonPage, saveLessonText, saveScormPackage } from './export-lesson.ts';

interface ExportMenuProps extends MenuProps {
  readonly lesson: Lesson;
  /** The lesson is complete, so a learner can open it. */
  readonly whole: boolean;
  /** Shows the export's status message. */
  readonly say: (done: Promise<string>) => void;
}

const FORMATS = [
  [strings.lessonFile, strings.itsTextToBeSent, saveLessonText, false],
  [strings.oneHtmlFile, strings.theLabAndTheLesson, saveLessonPage, true],
  [strings.packageForAnLms, strings.scorm12ForMoodle, saveScormPackage, true],
] as const;

export function ExportMenu({ lesson, whole, say, ...menu }: ExportMenuProps) {
  return (
    <Menu name={strings.exportLabel} side="bottom" {...menu}>
      {FORMATS.map(([title, hint, act, needsWhole]) => (
        <MenuItem key={title} {...{ title, hint }} disabled={needsWhole && !whole} onSelect={() => say(act(lesson))} />
      ))}
    </Menu>
  );
}
