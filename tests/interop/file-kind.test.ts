import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ok } from '../../src/core/base/result.ts';
import { kindOf } from '../../src/interop/file-kind.ts';
import { findRuns } from '../../src/interop/find-runs.ts';
import { refusalOf } from '../../src/interop/foreign-formats.ts';
import { linkIn } from '../../src/interop/lab-links.ts';
import { recognizeFile } from '../../src/interop/recognize-file.ts';
import { asEdn, historyTxt } from '../support/jepsen.ts';

const TXT = historyTxt('0 write 1');
const ETCD = '{"ClientId":0,"Input":{"Type":"range"},"Call":30,"Output":{},"Return":40}';
const LINK = 'https://example.org/lab/#v1/raft_seed=4;@1s_crash_S1';

const LOG = Array.from({ length: 12 }, (_, second) => `10:00:${10 + second} S${(second % 3) + 1} votes\n`).join('');
const DIAGRAM = '```mermaid\nsequenceDiagram\nA->>B: ask\n```\n';

describe('a file is told by its content', () => {
  it.each([
    ['scenario', 'raft'],
    ['scenario', '# my run\n```\nRaft Seed = 4\n```'],
    ['scenario', 'title "See #/raft/a {"S1":1}"\nraft'],
    ['scenario', 'custom\n---\nconst a = `\nS1 {"S1":1}\n0 :invoke :read nil`'],
    ['scenario', '{"protocol":"raft","version":1,"faults":[{"process":"S1"}]}'],
    ['lesson', '<!-- draft -->\nLesson: Votes\n\nraft seed=4'],
    ['link', `[InternetShortcut]\r\nURL=${LINK}\r\n`],
    ['link', '#/raft/old-leader-comes-back'],
    ['links', `name,link\nAda,${LINK}\nBo,${LINK}`],
    ['runs', '{\n "format": "lightcone-runs",\n "runs": []}'],
    ['trace', '{"format":"lightcone-trace","scenario":{"protocol":"raft"}}'],
    ['history', '[{"client":"C1","op":"read","invoke":0}]'],
    ['history', '[{"process":0,"type":"invoke","f":"read"}]'],
    ['history', TXT],
    ['history', asEdn(TXT)],
    ['history', ETCD],
    ['history', '2026-01-05 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Command line: --seed=1'],
    ['results', '{:valid? false, :op {:process 0}}'],
    ['log', 'raft seed=4 begins\nA {"A":1}'],
    ['log', '(?<host>\\w+)@(?<clock>{.*})\n\n'],
    ['log', '[INFO] [node2] {"node0" : 9, "node2" : 9} Received'],
    ['log', '{"TracerIdentity":"a","VectorClock":{"a":1}}'],
    ['sequence', '@startuml\ntitle "Votes"\nA -> B : {"term":1}\n@enduml'],
    ['sequence', '---\ntitle: Votes\n---\nsequenceDiagram\nA->>B: ask'],
    ['sequence', '---\ntitle: Design\n---\n# Votes\n```mermaid\nsequenceDiagram\nA->>B: ask\n```'],
    ['scenario', '# @startuml\n# A -> B : ask\n# @enduml\nraft seed=2'],
    ['plain-log', 'web 10:00:01 served duration=5ms\nweb 10:00:02 served duration=7ms'],
    ['plain-log', '{"msg":"up","protocol":"tcp","trace_id":"1","span_id":"2"}\n{"msg":"down","protocol":"tcp"}'],
    ['empty', '\ufeff \n'],
    ['unknown', 'Dear all,\nit broke.'],
  ])('%s: %j', (kind, text) => {
    expect(kindOf(text)).toBe(kind);
  });

  it.each([
    ['Zipkin', '[{"traceId":"1","id":"2","localEndpoint":{"serviceName":"shop"}}]'],
    ['Jaeger', '{"data":[{"spans":[{"spanID":"1","operationName":"get","process":{"tags":[{"type":"bool"}]}}]}]}'],
    ['OpenTelemetry', '\ufeff{\r\n"resourceSpans": []}'],
    ['TLC', 'State 1: <Initial predicate>\n/\\ x = 0'],
    ['Quint', '[State 0] { x: 0 }\n[State 1] { x: 1 }'],
    ['ITF', '{"vars":["x"],"states":[{"#meta":{"index":0},"x":1}]}'],
    ['Jupyter notebook', '{\n "cells": [{"cell_type": "markdown", "source": ["sequenceDiagram"]}]}'],
    ['Mermaid flowchart', 'flowchart LR\nA --> B'],
  ])('and %s is refused by its name', (name, text) => {
    expect(kindOf(text)).toBe('foreign');
    expect(refusalOf('file', text)).toContain(name);
  });

  it.each([
    'see https://example.org/ui/#/orders/create',
    'see https://example.org/docs/#/v1/orders',
    'lesson: ask first',
    '3 :invoke :read nil',
    '@5 retries',
    'worker starts with seed=4',
    'title "x"',
    'raft',
  ])('whatever one line says: %j', (line) => {
    expect([kindOf(`${LOG}${line}`), kindOf(`${LOG}${line}\n${LOG}`)]).toEqual(['plain-log', 'plain-log']);
    expect(kindOf(`Orders are held first.\n${line}\n\n${DIAGRAM}`)).toBe('sequence');
  });

  it.each([
    ['plain-log', `starting\n${LOG}`],
    ['plain-log', `## Report\n${'It broke again.\n'.repeat(40)}\`\`\`\n${LOG}\`\`\`\n`],
    ['plain-log', 'starting\nS1 votes\nS2 votes\nS1 leads\nS2 follows'],
    ['plain-log', `${LOG}10:00:30 S1 replay at ${LINK}`],
    ['plain-log', `${LOG}10:00:30 S1 exports {"resourceSpans": []}`],
    ['plain-log', '{"msg":"up","protocol":"tcp","version":1}\n{"msg":"down"}'],
    ['plain-log', '{"msg":"up","operations":3}\n{"msg":"down"}'],
    ['plain-log', '{"msg":"up","format":"lightcone-runs"}\n{"msg":"down"}'],
    ['link', `10:00:01 Ada: look\n10:00:02 Ada: ${LINK}\n10:00:09 Bo: thanks`],
    ['links', `2031-01-05 10:00:00,Ada,${LINK}\n2031-01-05 10:00:09,Bo,${LINK}`],
    ['link', 'https://example.org/lab/#/rafft/start-up'],
    ['scenario', 'rafft\n@1s crash S1'],
    ['scenario', 'raft\ncrash S1 at 3s\nheal at 4s'],
    ['scenario', 'Homework 3\nraft seed=2\n@1s crash S1'],
    ['scenario', '{"version":1,"seed":4'],
  ])('and by most of its lines, as %s: %j', (kind, text) => {
    expect(kindOf(text)).toBe(kind);
  });

  it.each([
    ['a web page', '<!DOCTYPE html>\n<a href="https://example.org/#/a/b">orders</a>'],
    ['XML data', '<?xml version="1.0"?>\n<project/>'],
    ['JSON data', '{\n"name": "shop",\n"version": 1,\n"server": {"protocol": "tcp"}\n}'],
    ['YAML data', 'services:\n  shop:\n    command: run seed=4'],
    ['a Markdown document', '# Shop\n\nIt sells.\n\n## Use\n\nStart it with seed=4.'],
    ['source code', 'import random\n\ndef draw():\n    vector = shuffle(seed=4)'],
  ])('and %s is said to be one', (type, text) => {
    expect(kindOf(text)).toBe('document');
    expect(refusalOf('file', text)).toContain(`It seems to be ${type}.`);
  });

  it('as are all scenarios and lessons of the lab', () => {
    const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) =>
      /\.(scenario|lesson)$/.test(file),
    );
    expect(files.length).toBeGreaterThan(50);
    expect(files.filter((file) => !file.endsWith(`.${kindOf(readFileSync(`src/${file}`, 'utf8'))}`))).toEqual([]);
  });

  it('and a link is found in it', () => {
    expect(linkIn('See\n> https://a/#v1/raft_se\n> ed=2;@1s_crash_S1\n> Thanks')).toBe('#v1/raft_seed=2;@1s_crash_S1');
    expect(linkIn('From https://a/#/orders/new to https://b/#/raft/start-up')).toBe('#/raft/start-up');
    expect(linkIn('<a href="https://a/#v1/raft">run</a>')).toBe('#v1/raft');
    expect(linkIn(`<string>${LINK}</string>`)).toBe(LINK.slice(LINK.indexOf('#')));
  });
});

describe('a file is recognized', () => {
  const kindOfFile = async (name: string, text: string) =>
    (await recognizeFile(name, async (count) => Buffer.from(text).subarray(0, count))).value?.kind;
  const PICTURE = '<svg width="4" data-run="lightcone-run:1:0:A."></svg>';
  const TIKZ = '\\begin{tikzpicture}\n\\end{tikzpicture}%\n% lightcone-run:1:0:A.\n';
  const LONG = '<p>Orders are held first.</p>\n'.repeat(10_000);

  it.each([
    ['plain-log', 'a', () => `${'\0'.repeat(300_001)}${LOG}`],
    ['picture', 'a', () => `<?xml version="1.0"?>\n<!-- see <a href="b">b</a> -->\n${PICTURE}`],
    ['picture', 'a', () => `<html>${LONG}${PICTURE}`],
    ['picture', 'a', () => `# Orders\n\n${PICTURE}`],
    ['picture', 'a', () => `Our figure:\n${TIKZ}`],
    ['picture', 'a', () => `# Notes\r\n\r\n\`\`\`latex\r\n${TIKZ.replace(/^/gm, '  ')}\`\`\``],
    ['picture', 'a', () => `${'Orders are held first.\n'.repeat(20_000)}${TIKZ}`],
    ['plain-log', 'a', () => `${LOG}\n10:00:09 S1 is at 5 % lightcone-run:1:0:A.`],
    ['sequence', 'a', () => `<html>${LONG}<pre class="mermaid">\nsequenceDiagram\nA-&gt;&gt;B: ask\n</pre>`],
    ['sequence', 'a', () => `<html><svg class="icon"></svg>\n${DIAGRAM}`],
    ['scenario', 'a', () => 'Raft\n100ms crash S1\n200ms crash S2\n300ms restart S1'],
    ['scenario', 'a.scenario', () => 'Dear all,\nit broke.'],
    ['plain-log', 'a.log', () => '## Start\nalice asks bob'],
    ['sequence', 'a.log', () => DIAGRAM],
  ])('as %s by the name %s and its whole content: %#', async (kind, name, text) => {
    expect(await kindOfFile(name, text())).toBe(kind);
  });
});

describe('the runs of a folder', () => {
  const runsOf = async (files: Record<string, string>) => {
    const inputs = Object.entries(files).map(([path, source]) => ({ path, size: source.length, source }));
    return (await findRuns(inputs, (source) => ok(source))).map((run) => run.files.map(({ path }) => path).join(' '));
  };

  it('are each found once, in their most exact form', async () => {
    const run = (folder: string) => ({
      [`${folder}/history.txt`]: TXT,
      [`${folder}/history.edn`]: asEdn(TXT),
      [`${folder}/independent/0/history.edn`]: asEdn(TXT),
      [`${folder}/n1/server.log`]: TXT,
    });
    const crashed = { 'store/b/2/history.txt': '', 'store/b/2/jepsen.log': TXT };
    expect(await runsOf({ ...run('store/a/1'), ...run('store/latest'), ...run('store/a/latest'), ...crashed })).toEqual(
      ['store/a/1/history.edn', 'store/b/2/jepsen.log'],
    );
    expect(await runsOf(run('latest'))).toEqual(['latest/history.edn']);
  });

  it('hold all clients of an etcd report, and files of any name', async () => {
    const report = {
      'r/client-1/operations.json': ETCD,
      'r/client-2/operations.json': ETCD,
      'r/client-2/watch.json': '{}',
    };
    expect(await runsOf({ ...report, 'x/good.out': TXT, 'x/notes.md': 'Dear all' })).toEqual([
      'r/client-1/operations.json r/client-2/operations.json',
      'x/good.out',
    ]);
  });
});
