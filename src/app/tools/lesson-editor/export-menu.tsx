/** The lesson editor's Export menu. */
import { DropdownMenu } from 'radix-ui';
import * as strings from '#strings/lesson-editor.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import styles from '../../base/controls/menu.module.css';
import { Menu } from '../../base/controls/menu.tsx';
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
        <DropdownMenu.Item
          key={title}
          className={styles.item}
          disabled={needsWhole && !whole}
          onSelect={() => say(act(lesson))}
        >
          {title}
          <span className={styles.hint}>{hint}</span>
        </DropdownMenu.Item>
      ))}
    </Menu>
  );
}
