/** Puts a test into the page's session. An edit of its faults runs the program again. */
import * as popover from '#strings/popover.ts';
import * as strings from '#strings/tape.ts';
import { printFaults, readFaults } from '../../../analysis/programs/fault-text.ts';
import { fail, ok } from '../../../core/base/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Edit } from '../../../store/edits.ts';
import type { Recording } from '../../../store/recording.ts';
import { clampView } from '../../../story/view/view.ts';
import { openPageRun } from '../../document/open/open.ts';
import { startRun } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { cancelJob, runProgram, type ShownTest, useOpenTest } from './open-test.ts';

export function playTest(test: ShownTest): void {
  const before = session.getState();
  const { pane } = useUi.getState();
  const { simulation } = test;
  const { scenario, protocol } = simulation;
  const recorded = { simulation, recording: recordingOf(test) };
  openPageRun({ scenario, protocol, figure: undefined, at: 0, shows: undefined, recorded });
  if (before.recording !== undefined) useUi.setState({ pane });
  if (before.recording === undefined || test.original === undefined) return startRun();
  const { isTrueTime, isWindowChosen } = before;
  // A playhead on the outcome stays on the outcome.
  const cursor = before.cursor >= before.simulation.reached ? simulation.reached : before.cursor;
  session.setView({ ...clampView(simulation, { ...before, cursor }), isTrueTime, isWindowChosen });
}

function recordingOf(test: ShownTest): Recording {
  return {
    readOnly: test.command === undefined ? strings.readOnly : undefined,
    edit: (edit, settled) => void editFaults(test, edit, settled),
    parseFault(line) {
      const faults = readFaults(line, test.tape.settings);
      if (!faults.ok) return faults;
      const [fault, another] = faults.value;
      return fault === undefined || another !== undefined ? fail(popover.oneFaultOnOneLine) : ok(fault);
    },
  };
}

async function editFaults(test: ShownTest, edit: Edit, settled: boolean): Promise<void> {
  const { command, tape, simulation, original = test } = test;
  if (command === undefined) return settled ? session.tell(strings.readOnly) : undefined;
  const before = session.getState().recording?.draft ?? simulation.scenario;
  // Edits name a fault by its index, and a deletion that is still being run has shifted those.
  if (before.faults.length < tape.faults.length) return session.tell(strings.running);
  const draft = edit(before);
  // The result of an earlier edit would replace the run in the middle of this one.
  if (useOpenTest.getState().job !== undefined) cancelJob();
  showDraft(draft);
  if (!settled) return;
  // Through the text, so that the command on the page repeats exactly this run.
  const text = printFaults(draft.faults);
  const faults = readFaults(text, tape.settings);
  if (!faults.ok) session.tell(faults.error);
  else if (text !== printFaults(tape.faults)) await runProgram({ ...command, faults: faults.value }, original);
  if (session.getState().recording?.draft === draft && useOpenTest.getState().shown === test) showDraft(undefined);
}

function showDraft(draft: Scenario | undefined): void {
  session.draftRecording(draft);
}
