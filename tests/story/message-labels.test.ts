import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { parseJson } from '../../src/core/scenario/json/from-json.ts';
import { toJson } from '../../src/core/scenario/json/to-json.ts';
import { hasSameText } from '../../src/core/scenario/same-text.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { isWrittenAlike } from '../../src/core/sim/as-written.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { wordsOfHeld } from '../../src/draw/scene/input/messages.ts';
import { mermaidFile } from '../../src/media/mermaid-file.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { switchLabels } from '../../src/store/name-edits.ts';
import { nameOfFault } from '../../src/story/faults/fault-name.ts';
import { messageLabel } from '../../src/story/message-labels.ts';
import { originOf } from '../../src/story/origin.ts';
import { shownMoment } from '../../src/tell/moment-at.ts';
import { eventSentence } from '../../src/views/inspector/event-sentence.ts';
import { scenarioOf } from '../laws/run.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { liveSession } from '../support/live-session.ts';
import { momentTimes } from '../support/scenes.ts';

const typed = ({ scenario, protocol }) => runToEnd({ ...scenario, labels: 'types' }, protocol);
const RAFT = 'raft processes=3 duration=1s\nlabels types';

it.each([
  ['RequestVote', 'vote?', 'RequestVote'],
  ['RequestVoteReply', 'yes', 'RequestVoteReply: yes'],
  ['AppendEntries', 'append 2–4', 'AppendEntries 2–4'],
  ['PrePrepare', 'pre-prepare 1:x=red', 'PrePrepare 1:x=red'],
  ['ACK', 'ack: next is 2', 'ACK: next is 2'],
  ['Stored', 'red', 'Stored: red'],
  ['Request', 'request=1', 'Request: request=1'],
  ['askVote', 'askVote 3', 'askVote 3'],
  ['Message', '', 'Message'],
  ['get(*', 'get(* 3', 'get(* 3'],
])('labels a %s that says "%s" as "%s"', (type, caption, label) => {
  expect(messageLabel({ labels: 'types' }, type, caption)).toBe(label);
  expect(messageLabel({}, type, caption)).toBe(caption);
});

describe('the line `labels types`', () => {
  it('survives text and JSON', () => {
    const { scenario, protocol } = scenarioOf(RAFT);
    expect(printText(scenario, protocol)).toBe(RAFT);
    expect(parseJson(toJson(scenario, protocol), catalog).value.labels).toBe('types');
  });

  it('refuses another word', () => {
    expect(() => scenarioOf('raft\nlabels paper')).toThrow(/line 2: .*can only be "types"/);
  });

  it('is switched without an edit of the run, and the playhead stays', () => {
    const run = galleryRun('raft/start-up');
    const { session, compute } = liveSession(run);
    session.seek(400_000);
    switchLabels(session, 'Labels');
    compute();
    const { simulation, cursor } = session.getState();
    expect([simulation.scenario.labels, cursor, originOf(simulation).isEdited]).toEqual(['types', 400_000, false]);
    expect(isWrittenAlike(simulation.scenario, run.scenario)).toBe(true);
    expect(hasSameText(simulation.scenario, run.scenario)).toBe(false);
    switchLabels(session, 'Labels');
    expect(hasSameText(session.getState().simulation.scenario, run.scenario)).toBe(true);
  });
});

describe('with labels by type', () => {
  const run = runText(RAFT);
  const [first] = eventsOfKind(run.trace, 'send');

  it.each([undefined, 'timeline', 'diagram'])('a picture of the view %s has them', (figure) => {
    const at = run.trace.at(eventsOfKind(run.trace, 'receive')[0]);
    const svg = figureSvg(run, at, { figure });
    expect(svg).toContain('RequestVote');
    expect(svg).not.toContain('vote?');
  });

  it('Mermaid, the list of events, a move by hand and the name of a fault have them', () => {
    expect(mermaidFile(run, { from: 0, to: 400_000 }).value).toContain('S1: RequestVoteReply#58; yes');
    expect(eventSentence(run.trace, first, run.protocol, run.scenario)).toContain('RequestVote');
    expect(wordsOfHeld(run, run, first)).toBe('RequestVote (term 1)');
    const dropped = runText(`${RAFT}\n@0s drop ${run.trace.address(first)}`);
    expect(nameOfFault(dropped, dropped.scenario.faults[0])).toContain('“RequestVote”');
  });

  it('the types head the phases', () => {
    const pbft = typed(galleryRun(`pbft/${catalog('pbft').gallery[0].path}`));
    const at = pbft.trace.at(eventsOfKind(pbft.trace, 'send').find((id) => pbft.trace.word(id) === 'Prepare'));
    expect(figureSvg(pbft, at, { figure: 'phases' })).toContain('>PrePrepare<');
  });

  it('the sentences stay', () => {
    const plain = galleryRun('raft/lossy-network');
    const sentences = (one) => momentTimes(plain).map((at) => String(atOnce(shownMoment(one, at))?.text));
    expect(sentences(typed(plain))).toEqual(sentences(plain));
  });
});
