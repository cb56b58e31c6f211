/** The run as files for other tools. */

import * as strings from '#strings/export.ts';
import { toJson } from '../../../core/scenario/json/to-json.ts';
import { scenarioFields } from '../../../core/scenario/plain-scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { traceParts } from '../../../core/sim/trace-json.ts';
import { diagramChoices } from '../../../draw/diagram/space-time/choices.ts';
import { toPerfetto } from '../../../interop/exports/to-perfetto.ts';
import { mermaidFile } from '../../../media/mermaid-file.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { withLabels } from '../../../story/message-labels.ts';
import { runTitle } from '../../../story/title.ts';
import { copyText } from '../../base/browser/clipboard.ts';
import { save } from '../../base/browser/download.ts';
import { shownText, withTypedCode } from '../../document/open/run-drafts.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { copyLater, fileOfRun, isWriting, nameOfRun, type Write } from './whole-run.tsx';

/** A file is made at once from the run so far, or written in parts from the whole run. */
type Content = { readonly make: (run: Simulation) => string } | { readonly write: Write };
type DataFile = Content & { readonly title: string; readonly name: string };

export const DATA_FILES: readonly DataFile[] = [
  {
    title: strings.scenarioAsText,
    name: 'scenario.txt',
    make: shownText,
  },
  {
    title: strings.scenarioAsJson,
    name: 'scenario.json',
    make: ({ scenario, protocol }) => `${JSON.stringify(toJson(withTypedCode(scenario), protocol), null, 2)}\n`,
  },
  {
    title: strings.traceAsJson,
    name: 'trace.json',
    write: (run) => traceParts(run, ...scenarioFields(run)),
  },
  { title: strings.messagesInViewAsMermaid, name: 'messages.mmd', make: mermaidOf },
  {
    title: strings.runForPerfettoOrChrome,
    name: 'perfetto.json',
    write: ({ trace, protocol, scenario }) =>
      toPerfetto(trace, withLabels(protocol, scenario), runTitle(scenario, protocol), scenario.duration),
  },
];

export async function saveFile(file: DataFile): Promise<void> {
  if ('write' in file && isWriting()) return;
  const name = `${nameOfRun()}-${file.name}`;
  const type = name.endsWith('.json') ? 'application/json' : 'text/plain';
  save(name, 'make' in file ? file.make(session.getState().simulation) : await fileOfRun(file.write, type), type);
  session.tell(strings.saved(file.title));
}

export async function copyFile(file: DataFile): Promise<void> {
  if ('write' in file && isWriting()) return;
  const { simulation } = session.getState();
  const copying = 'make' in file ? copyText(file.make(simulation)) : copyLater(fileOfRun(file.write, 'text/plain'));
  if (!(await copying)) throw new Error(strings.copyingNotAllowed);
  session.tell(strings.copied(file.title));
}

function mermaidOf(run: Simulation): string {
  const { figure, shownPane } = useUi.getState();
  const isDiagram = figure === DIAGRAM_FIGURE && shownPane !== 'timeline';
  // A sheet's diagram shows all of its span, whatever the timeline's window.
  const text = mermaidFile(
    run,
    isDiagram && run.protocol.logicalClock ? diagramChoices(run) : session.getState().window,
  );
  if (!text.ok) throw new Error(text.error);
  return text.value;
}
