import { describe, expect, it } from 'vitest';
import { lightcone } from './lightcone.ts';

const DIAGRAM =
  '@startuml\nAnn -> Ben : lunch?\nalt hungry\nBen --> Ann : gladly\nelse busy\nBen --> Ann : sorry\nend\n@enduml';

describe('a file of another tool', { timeout: 120_000 }, () => {
  it('is drawn and linked if it is a sequence diagram, also as Windows saves it', () => {
    const linked = lightcone(
      ['link', '-', '--branch', '1=2'],
      Buffer.from(`\ufeff${DIAGRAM.replaceAll('\n', '\r\n')}`, 'utf16le'),
    );
    expect(linked.stdout).toMatch(/label=sorry.*view=diagram/);
    expect(linked.stderr).toContain('--branch 1=1 draws "alt 1/2: hungry"');
    expect(lightcone(['draw', '-'], DIAGRAM).stdout).toMatch(/>\[2 2\]<.*>gladly</s);
    expect(lightcone(['draw', '-', '--branch', '3'], DIAGRAM)).toMatchObject({ status: 2, stdout: '' });
  });

  it.each([
    ['draw', 'sequenceDiagram\nA->>B: se\xf1al', '>se\ufffdal<'],
    ['draw', '10:00:01 S1 became leader\n10:00:02 S2 gr\xfc\xdft\n10:00:03 S1 rests\n', '>S2<'],
    ['link', '\xef\xbb\xbfraft duration=2s\n# Elecci\xc3\xb3n \xc3', 'raft_duration=2s'],
  ])('opens in %s with one warning if it is not UTF-8', (command, bytes, printed) => {
    const { status, stdout, stderr } = lightcone([command, '-'], Buffer.from(bytes, 'latin1'));
    expect([status, stdout]).toEqual([0, expect.stringContaining(printed)]);
    expect(stderr.match(/.*UTF-8.*/g)).toEqual([
      'warning: standard input: line 2 is not UTF-8, so some letters are lost: save the file as UTF-8',
    ]);
  });

  it('is no log if it is a loosely typed scenario', () => {
    const { stdout } = lightcone(['draw', '-', '--at', '50'], 'Raft\n100ms crash S1\n200ms crash S2\n300ms restart S1');
    expect(stdout).toMatch(/^<svg/);
  });

  it.each([
    ['simulate', '10:00:01 S1 votes\n'.repeat(50), /is a log without vector clocks/],
    ['link', 'Who knows what this is\n'.repeat(50), /is not a scenario/],
    ['draw', '{"cells": [], "nbformat": 4}', /is a Jupyter notebook/],
    ['simulate', '<html><p>Orders</p></html>', /seems to be a web page/],
    ['check-history', '[{"traceId":"1","id":"2","localEndpoint":{}}]', /Zipkin spans/],
  ])('gets one short message from %s', (command, text, message) => {
    const { status, stderr } = lightcone([command, '-'], text);
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
    expect(stderr.length).toBeLessThan(300);
  });
});
