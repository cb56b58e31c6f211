/** What the cards of the workbench say, rendered as text. */
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Simulation } from '../../../../src/core/sim/engine/simulation.ts';
import { createTab, FakeStorage, lookAt } from '../../../support/fake-tab.ts';
import { galleryRun, mended, runText } from '../../../support/gallery-run.ts';

/** The page's code with that run in hand. */
async function deskWith(run: Simulation) {
  vi.resetModules();
  const { session } = await import('../../../../src/app/document/session/session.ts');
  const { useUi } = await import('../../../../src/app/document/session/ui.ts');
  session.open(run.scenario, run.protocol);
  session.compute(run.scenario.duration, Number.POSITIVE_INFINITY);
  // Rendered as text, a store is read as it began.
  return { session, ui: Object.assign(useUi.getInitialState(), { tab: 'claims' }) };
}

beforeEach(() => {
  lookAt(createTab(new Set()));
  vi.stubGlobal('localStorage', new FakeStorage());
});
afterEach(() => void vi.unstubAllGlobals());

const LOST_WRITE = 'lww/wall-clock-stamps';

describe.each([
  ['a question waits', { asking: 'choice' }],
  ['a run is presented', { isStepwise: true }],
])('while %s', (_when, veiled) => {
  it('neither the claims nor what is read aloud tell of what comes after the playhead', async () => {
    const { ui } = await deskWith(galleryRun(LOST_WRITE));
    const { ClaimsPanel, InspectorCard } = await import('../../../../src/app/tools/inspector/inspector-card.tsx');
    await ClaimsPanel.preload();
    const { Notices } = await import('../../../../src/app/shell/notices.tsx');
    const said = () => renderToStaticMarkup([<InspectorCard key="claims" />, <Notices key="aloud" />]);
    expect(said()).toContain('1 claim broken in the whole run');
    Object.assign(ui, veiled);
    expect(said()).toContain('holds so far');
    expect(said()).not.toMatch(/whole run|✗|is broken/);
  });

  it('the timeline has no diamonds and no flags after the playhead', async () => {
    const { ui } = await deskWith(galleryRun('raft/stale-leader-reads'));
    // It draws nothing before it has a size.
    const Timeline = vi.fn((_: Pick<Simulation, 'matches' | 'verdicts'>) => null);
    vi.doMock('../../../../src/views/timeline/timeline.tsx', () => ({ Timeline }));
    const { RunTimeline } = await import('../../../../src/app/player/picture/run-timeline.tsx');
    vi.doUnmock('../../../../src/views/timeline/timeline.tsx');
    const marks = () => {
      renderToStaticMarkup(<RunTimeline />);
      const { matches = [], verdicts = [] } = Timeline.mock.lastCall?.[0] ?? {};
      return { diamonds: matches.length > 0, flags: verdicts.some(({ holds }) => holds === false) };
    };
    expect(marks()).toEqual({ diamonds: true, flags: true });
    Object.assign(ui, veiled);
    expect(marks()).toEqual({ diamonds: false, flags: false });
  });
});

describe('with a question', () => {
  it('the future is veiled as soon as its step is open, before any card is drawn', async () => {
    await deskWith(runText('raft duration=100ms'));
    const { useUi } = await import('../../../../src/app/document/session/ui.ts');
    const { lessonRoute } = await import('../../../../src/app/shell/routes/lesson-route.ts');
    const open = await lessonRoute('#/lesson/two-phase-commit/all-or-nothing/6');
    open();
    expect(useUi.getState().asking).toBe('choice');
  });
});

describe('a run that a limit has stopped', () => {
  it('says up to when its claims hold', async () => {
    const { session } = await deskWith(mended(LOST_WRITE));
    session.show(Object.assign(session.getState().simulation, { status: 'exhausted', reached: 1_500_000 }), 0);
    const { ClaimsPanel, InspectorCard } = await import('../../../../src/app/tools/inspector/inspector-card.tsx');
    await ClaimsPanel.preload();
    const said = renderToStaticMarkup(<InspectorCard />);
    expect(said).toContain('holds up to 1.500 s, where the run stops');
    expect(said).not.toContain('whole run');
  });
});

describe('Share', () => {
  it('shows the link before the hash is there', async () => {
    await deskWith(runText('raft seed=7 duration=100ms'));
    // Without a document a portal draws nothing.
    vi.doMock('radix-ui', async (original) => {
      const radix = await original<typeof import('radix-ui')>();
      return { ...radix, Dialog: { ...radix.Dialog, Portal: ({ children }: { children: unknown }) => children } };
    });
    vi.stubGlobal('location', new URL('http://localhost/'));
    const { ShareTabs } = await import('../../../../src/app/tools/share/share-tabs.tsx');
    vi.doUnmock('radix-ui');
    const said = renderToStaticMarkup(<ShareTabs />);
    expect(said).toMatch(/value="http:\/\/localhost\/#v1\/%23check=\w+;raft_seed=7/);
    const { TraceDigest } = await import('../../../../src/app/tools/share/more-panel.tsx');
    expect(renderToStaticMarkup(<TraceDigest />)).toContain('data-testid="hash">Computing…');
  });
});

describe('a rule that is left out and breaks nothing here', () => {
  it('offers the run that shows it', async () => {
    const run = runText('raft duration=100ms\nbreak commit-without-majority');
    await deskWith(run);
    const { RulesPanel } = await import('../../../../src/app/tools/rules/rules-panel.tsx');
    const flaw = run.protocol.flaws.find(({ id }) => id === 'commit-without-majority');
    expect(renderToStaticMarkup(<RulesPanel />)).toMatch(
      new RegExp(
        `href="#/raft/${flaw?.exposedBy}">Open the run that shows it</a></p><p[^>]*>Without the rule, no claim`,
      ),
    );
  });
});

describe('a typed text with a wrong line', () => {
  const TEXT = 'raft duration=100ms\n@10ms crash S1\n@20ms explode';

  async function typed() {
    const { session } = await deskWith(runText('raft duration=100ms'));
    const { applyTyped, typeText } = await import('../../../../src/app/tools/scenario/typed-text.ts');
    typeText(TEXT, 'raft duration=100ms');
    await applyTyped();
    return session;
  }

  /** Made anew, as after another tab was looked at. */
  async function panel() {
    const { useTyped } = await import('../../../../src/app/tools/scenario/typed-text.ts');
    Object.assign(useTyped.getInitialState(), useTyped.getState());
    const { ScenarioPanel } = await import('../../../../src/app/tools/scenario/scenario-panel.tsx');
    return renderToStaticMarkup(<ScenarioPanel />);
  }

  it('stays in its field with its problem, and says so when the run is edited elsewhere', async () => {
    const session = await typed();
    expect(await panel()).toMatch(/@20ms explode<\/textarea>.*line 3/s);
    session.edit((scenario) => ({ ...scenario, seed: 9 }), 'seed');
    expect(await panel()).toMatch(/@20ms explode<\/textarea>.*The run has changed/s);
  });

  it('is offered after a reload', async () => {
    await typed();
    await deskWith(runText('raft duration=200ms'));
    expect(await panel()).toMatch(/duration=200ms<\/textarea>.*Show that text/s);
  });

  it('outlasts typing in another run, and is not applied to that by itself', async () => {
    await typed();
    await deskWith(runText('raft duration=200ms'));
    const { earlierDraft, showDraft, typeText } = await import('../../../../src/app/tools/scenario/typed-text.ts');
    const { allDrafts } = await import('../../../../src/app/base/browser/drafts.ts');
    const restoreEarlierDraft = () => showDraft(earlierDraft(allDrafts('text')));
    typeText('raft duration=201ms', 'raft duration=200ms');
    restoreEarlierDraft();
    expect(await panel()).toMatch(/@20ms explode<\/textarea>.*The run has changed.*Show that text/s);
    restoreEarlierDraft();
    expect(await panel()).toContain('duration=201ms</textarea>');
  });
});
