/** What is taken away: every message of the window once, nothing that the other tool's grammar would take for its own. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { MAX_MESSAGES, toMermaid } from '../../../src/interop/exports/to-mermaid.ts';
import { toPerfetto } from '../../../src/interop/exports/to-perfetto.ts';
import { pictureAt, svgOf } from '../../../src/media/picture-file.ts';
import { scenarioOf, whole } from '../../laws/run.ts';
import { slicesOf } from '../../support/crossing-slices.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';

const TEXT = `raft seed=42 duration=4s
title "Cut <off> & back"
@1s..3.5s every=500ms C1 write x
@2s..3s partition S4,S5/S1,S2,S3
@2.2s pause S1`;

function run() {
  const { scenario, protocol } = scenarioOf(TEXT);
  return whole(scenario, protocol);
}

const kindsIn = (from: number, to: number) => {
  const { trace } = run();
  const ids = Array.from(
    { length: trace.countAt(to) - trace.countAt(from - 1) },
    (_, index) => index + trace.countAt(from - 1),
  );
  return (kind: string) => ids.filter((id) => trace.kind(id) === kind).length;
};

describe('Mermaid', () => {
  it('has an arrow for each message that ends in view, and a cross for each lost one', () => {
    const { trace, protocol } = run();
    const text = toMermaid(trace, protocol, 1_950_000, 2_300_000);
    if (!text.ok) throw new Error(text.error);
    const lines = text.value.split('\n');
    const count = kindsIn(1_950_000, 2_300_000);
    expect(lines[0]).toBe('sequenceDiagram');
    expect(lines.filter((line) => line.includes('->>')).length).toBe(count('receive'));
    expect(lines.filter((line) => line.includes('-x')).length).toBe(count('lost'));
    expect(count('lost')).toBeGreaterThan(0);
    for (const line of lines.slice(1).filter((one) => one !== ''))
      expect(line).toMatch(
        /^ {4}(participant \w+|%% m\d+ (is sent|ends) here|\w+(->>|-x)\w+: [^;#:]+|Note over \w+: [^;#:]+)$/,
      );
  });

  it('gives a process that is called like a keyword another id, and shows its name', () => {
    const { trace, protocol } = runText('skeleton processes=end,Note,S1 duration=300ms');
    const text = toMermaid(trace, protocol, 0, 300_000);
    const lines = text.ok ? text.value.split('\n').map((line) => line.trim()) : [];
    expect(lines.slice(1, 4)).toEqual(['participant end_ as end', 'participant Note_ as Note', 'participant S1']);
    const named = lines.flatMap((line) => /^(?:Note over (\w+)|(\w+)->>(\w+)):/.exec(line)?.slice(1) ?? []);
    expect(new Set(named.filter(Boolean))).toEqual(new Set(['end_', 'Note_', 'S1']));
  });

  it.each([
    ['a\r\nb\u2028c\u0007d', 'a b c d'],
    ['wrap: a; #1', 'wrap#58; a#59; #35;1'],
    ['<br> &lt 5% %%{init}%% $$x$$', '#60;br> #38;lt 5% #37;#37;{init}#37;#37; #36;$x#36;$'],
    ['', '#32;'],
  ])('writes the caption %j as text', (caption, written) => {
    const text = toMermaid(run().trace, { caption: () => caption, roles: [] }, 0, 200_000);
    expect(text.ok && /->>\w+: (.*)/.exec(text.value)?.[1]).toBe(written);
  });

  it('refuses more messages than can be read', () => {
    const { trace, protocol } = run();
    expect(toMermaid(trace, protocol, 0, 4_000_000)).toEqual({
      ok: false,
      error: `more than ${MAX_MESSAGES} messages are in view: zoom in until fewer are`,
    });
  });
});

describe('Perfetto', () => {
  it('has a slice for each operation, also where they overlap', () => {
    const overlapping = galleryRun('timeouts/how-long');
    const slices = slicesOf(overlapping).filter(({ cat }) => cat === 'operation');
    expect(slices.map(({ ts }) => ts)).toEqual(overlapping.trace.operations.map(({ invoke }) => invoke));
  });

  it('has a thread for each lane and binds each receipt to its send', () => {
    const { trace, protocol, scenario } = run();
    const { traceEvents } = JSON.parse([...toPerfetto(trace, protocol, 'A run', scenario.duration)].join('')) as {
      traceEvents: { ph: string; id?: number; name: string; ts?: number; dur?: number; args?: { name?: string } }[];
    };
    expect(traceEvents.filter(({ name }) => name === 'thread_name').map(({ args }) => args?.name)).toEqual(trace.lanes);
    const sends = new Set(traceEvents.filter(({ ph }) => ph === 's').map(({ id }) => id));
    const ends = traceEvents.filter(({ ph }) => ph === 'f').map(({ id }) => id);
    expect(ends.length).toBe(kindsIn(0, scenario.duration)('receive'));
    for (const id of ends) expect(sends.has(id)).toBe(true);
    for (const { ph, dur } of traceEvents) if (ph === 'X') expect(dur).toBeGreaterThan(0);
  });
});

describe('the timeline as SVG', () => {
  const svg = (transparent: boolean, of = run(), window = { from: 1_900_000, to: 2_400_000 }) => {
    const picture = atOnce(
      pictureAt(of, window.from, { figure: 'timeline', window, isTrueTime: true, isTransparent: transparent }),
    );
    return svgOf({ ...picture, title: of.scenario.title });
  };

  it('needs nothing from outside and holds words as words', () => {
    const picture = svg(false);
    expect(picture).not.toMatch(/class=|var\(|<style|url\((?!#)|href=|<script/);
    expect(picture).toContain('<title>Cut &lt;off&gt; &amp; back</title>');
    for (const lane of run().trace.lanes) expect(picture).toContain(`>${lane}</text>`);
    expect(picture).toContain('partition, except for C1');
    expect(picture).not.toMatch(/NaN|undefined|Infinity/);
  });

  it('has only characters that XML allows', () => {
    const of = run();
    const picture = svg(false, whole({ ...of.scenario, title: 'a\u0007b\ud83dc\uffffd 😀' }, of.protocol));
    expect(picture).toContain('<title>a\ufffdb\ufffdc\ufffdd 😀</title>');
  });

  it('has a cross for each loss in view', () => {
    const losses = /<path d="([^"]+)" fill="none" stroke="#b54708" stroke-width="2"\/>/.exec(svg(false));
    const strokes = (losses?.[1] ?? '').split('M').length - 1;
    // The picture is a little wider than the window: two strokes each, at least those inside.
    expect(strokes / 2).toBeGreaterThanOrEqual(kindsIn(1_900_000, 2_400_000)('lost'));
  });

  it('sums up tens of thousands of events, and is no larger for twice as many', () => {
    const { scenario, protocol } = scenarioOf('raft duration=120s');
    const long = whole(scenario, protocol);
    const [half = '', all = ''] = [60, 120].map((seconds) => svg(false, long, { from: 0, to: seconds * 1e6 }));
    expect(all).toMatch(/<rect [^>]* opacity="0\.\d\d"/);
    expect(all.length).toBeLessThan(1.5 * half.length);
  });

  it('leaves out its ground where it is to be transparent', () => {
    expect(svg(true)).not.toMatch(/<(?:rect|path) [^>]*fill="#ffffff"/);
    expect(svg(false)).toContain('fill="#ffffff"');
  });
});
