/** The popover of the sentence: the author's own words, notes and choices for the moment at the playhead. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import * as strings from '#strings/marks.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { MAX_MARK_LENGTHS } from '../../../core/scenario/limits.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { MarkTarget } from '../../../story/marks/placed-marks.ts';
import { focusOf } from '../../../story/moments/focus.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { withNames } from '../../../story/names.ts';
import { shownMoment } from '../../../tell/moment-at.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { useOpen } from '../../document/open/open.ts';
import { LESSON_EDITOR_ADDRESS } from '../../document/open/writing.ts';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { session, useSession, useWithPlayhead } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { type MarkedMoment, setWords } from './mark-actions.ts';
import { LostMarks, PinnedMarks } from './mark-lists.tsx';
import styles from './marks.module.css';
import { NoteForm } from './note-form.tsx';
import { PictureChoices } from './picture-choices.tsx';
import { StopChoices } from './stop-choices.tsx';
import { WordsField } from './words-field.tsx';

export function MomentEditor({ about }: { readonly about: MarkTarget | undefined }) {
  const run = useSession((state) => state.simulation);
  const [at] = useState(() => session.getState().cursor);
  const moment = useMemo(() => atOnce(shownMoment(run, at)), [run, at]);
  const isLeft = useWithPlayhead(({ cursor }) => cursor !== at);
  useEffect(() => {
    if (isLeft) closePopover();
  }, [isLeft]);
  if (about !== undefined)
    return (
      <NoteForm run={run} moment={momentFor(run, moment, at)} targets={[about]} takesFocus onDone={closePopover} />
    );

  const { event, process } = moment ?? {};
  const sends = focusOf(run, moment).messages.map(({ send }) => send);
  const targets = new Set([process ?? [], run.trace.lanes, event ?? [], sends].flat());
  return (
    <>
      <WordsField
        label={strings.yourSentence}
        value={moment?.ownText ?? withNames(run, moment?.text ?? run.protocol.summary)}
        rows={3}
        maxLength={MAX_MARK_LENGTHS.say}
        onSave={(text) => setWords(moment, 'say', text)}
        onEnter={closePopover}
      />
      <WordsField
        label={strings.shortTitle}
        value={withNames(run, moment?.title ?? '')}
        maxLength={MAX_MARK_LENGTHS.title}
        onSave={(text) => setWords(moment, 'title', text)}
        onEnter={closePopover}
      />
      <LostMarks {...{ run, moment }} />
      <PinnedMarks {...{ run, moment }} />
      <NoteForm {...{ run, moment }} targets={[...targets]} />
      <Section title={strings.hideOrBringIn}>
        <PictureChoices {...{ run, moment }} />
      </Section>
      <Section title={strings.skipOrAdd}>
        <StopChoices {...{ run, at }} />
      </Section>
      <Actions event={event} />
    </>
  );
}

/** A note that is pinned between two moments adds one, because it is about the picture at the playhead. */
function momentFor({ trace }: Simulation, moment: Moment | undefined, at: TrueTime): MarkedMoment {
  const event = trace.countAt(at) - 1;
  return event < 0 || trace.at(event) <= (moment?.at ?? 0) ? moment : { at: trace.at(event), event };
}

/** Its content is computed only while it is open. */
function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles.section} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && children}
    </details>
  );
}

function Actions({ event }: { readonly event: EventId | undefined }) {
  const isBusy = useOpen(({ isWriting, isPresenting }) => isWriting || isPresenting);
  const hasMarks = useSession(({ simulation }) => simulation.scenario.marks !== undefined);
  return (
    <div className={classes(controls.row, styles.actions)}>
      <Button look="primary" onClick={closePopover}>
        {strings.done}
      </Button>
      {event !== undefined && (
        <Button
          look="plain"
          onClick={() => {
            closePopover();
            goToEvent(event);
          }}
        >
          {strings.showTheEvent}
        </Button>
      )}
      {hasMarks && !isBusy && (
        <a className={classes(controls.button, controls.plain)} href={LESSON_EDITOR_ADDRESS} onClick={closePopover}>
          {strings.continueAsLesson}
        </a>
      )}
    </div>
  );
}
