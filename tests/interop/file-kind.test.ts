import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ok } from '../../src/core/base/result.ts';
import { kindOf, linkIn } from '../../src/interop/file-kind.ts';
import { findRuns } from '../../src/interop/find-runs.ts';
import { refusalOf } from '../../src/interop/foreign-formats.ts';
import { asEdn, historyTxt } from '../support/jepsen.ts';

const TXT = historyTxt('0 write 1');
const ETCD = '{"ClientId":0,"Input":{"Type":"range"},"Call":30,"Output":{},"Return":40}';
const LINK = 'https://example.org/lab/#v1/raft_seed=4;@1s_crash_S1';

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
    ['Mermaid flowchart', 'flowchart LR\nA --> B'],
  ])('and %s is refused by its name', (name, text) => {
    expect(kindOf(text)).toBe('foreign');
    expect(refusalOf('file', text)).toContain(name);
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
    expect(linkIn('<a href="https://a/#v1/raft">run</a>')).toBe('#v1/raft');
    expect(linkIn(`<string>${LINK}</string>`)).toBe(LINK.slice(LINK.indexOf('#')));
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
