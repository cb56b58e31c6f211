/** The header above a run: the breadcrumbs, and the actions on the whole run. */

import { Presentation, Redo2, Share2, Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { rename } from '#strings/notices.ts';
import * as strings from '#strings/shell.ts';
import { toolsMenu } from '#strings/shell.ts';
import { present } from '#strings/workbench.ts';
import { editTitle } from '../../../store/name-edits.ts';
import { listedTitle, shownTitle } from '../../../story/title.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { LabelledMenu } from '../../base/controls/menu-button.tsx';
import { showsRun, useOpen } from '../../document/open/open.ts';
import { useSaveOnLeave } from '../../document/saving/open-fields.ts';
import { session, useSession } from '../../document/session/session.ts';
import { openShare } from '../../document/session/ui.ts';
import { presentWork } from '../../tools/commands/commands.ts';
import styles from './header.module.css';
import { Header } from './header.tsx';

const Tools = lazy(async () => (await import('../../tools/commands/tools.tsx')).Tools);

/** `children`: the breadcrumbs. Without them, the header lists the lab's main pages. */
export function RunHeader({ children }: { readonly children?: ReactNode }) {
  const isOpen = useOpen(showsRun);
  const undo = useSession((state) => state.past.at(-1)?.label);
  const redo = useSession((state) => state.future.at(-1)?.label);
  const historyButton = (name: string, edit: string | undefined, Icon: typeof Undo2, onClick: () => void) => (
    <IconButton
      {...{ Icon, name, onClick }}
      size={17}
      disabled={edit === undefined}
      title={`${name}: ${edit ?? strings.nothing}`}
    />
  );
  return (
    <Header title={children} isOfRun>
      {isOpen && (
        <>
          {(undo ?? redo) !== undefined && (
            <>
              {historyButton(strings.undo, undo, Undo2, session.undo)}
              {historyButton(strings.redo, redo, Redo2, session.redo)}
            </>
          )}
          <LabelledMenu label={toolsMenu} Menu={Tools} />
          {!EMBEDDED && (
            <Button className={styles.present} onClick={presentWork}>
              <Presentation size={16} aria-hidden="true" />
              {present}
            </Button>
          )}
          <Button look="primary" className={styles.share} aria-label={strings.share} onClick={() => openShare()}>
            <Share2 size={16} aria-hidden="true" />
            <span className={styles.long}>{strings.share}</span>
          </Button>
        </>
      )}
    </Header>
  );
}

/** The run's title, which can be typed over. */
export function RunTitle() {
  const title = useSession(({ simulation }) => shownTitle(simulation.scenario, simulation.protocol));
  return <Title key={title} title={title} />;
}

function Title({ title }: { readonly title: string }) {
  const [text, setText] = useState(title);
  const saveTitle = () => text !== title && editTitle(session, text, rename);
  useSaveOnLeave(saveTitle);
  const listed = listedTitle(
    useSession(({ simulation }) => simulation.scenario),
    useSession(({ simulation }) => simulation.protocol),
  );
  return (
    <input
      className={styles.title}
      aria-label={strings.titleOfTheScenario}
      placeholder={listed}
      title={text === '' ? undefined : text}
      value={text}
      onChange={(event) => setText(event.target.value)}
      onBlur={saveTitle}
      onKeyDown={(event) => event.key === 'Enter' && event.currentTarget.blur()}
    />
  );
}
