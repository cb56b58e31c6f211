import { indexFrom, type Line } from '../line.ts';

interface Header {
  /** Of the first line after front matter, directives and comments. */
  readonly index: number;
  /** undefined: that line names no type of diagram. */
  readonly type: string | undefined;
}

const TYPES: readonly (readonly [RegExp, string])[] = [
  [/^sequenceDiagram(?:$|[\s;%])/i, 'sequence diagram'],
  [/^(?:flowchart|graph)(?:$|\s+(?:TB|TD|BT|LR|RL)\b)/, 'flowchart'],
  [/^classDiagram\b/, 'class diagram'],
  [/^stateDiagram\b/, 'state diagram'],
  [/^erDiagram\b/, 'entity relationship diagram'],
  [/^gantt$/, 'Gantt chart'],
  [/^pie(?:$| title| showData)/, 'pie chart'],
  [/^gitGraph\b/, 'Git graph'],
  [/^mindmap$/, 'mind map'],
  [/^timeline$/, 'timeline'],
  [/^journey$/, 'user journey'],
  [/^zenuml$/, 'ZenUML diagram'],
  [/^C4(?:Context|Container|Component|Dynamic|Deployment)$/, 'C4 diagram'],
  [/^(?:quadrantChart|requirementDiagram|kanban|(?:xychart|sankey|block|packet|architecture|radar)-beta)$/, 'chart'],
];

export function mermaidHeader(lines: readonly Line[]): Header {
  let index = indexFrom(lines, 0, (text) => text.trim() !== '');
  if (lines[index]?.text.trim() === '---') index = indexFrom(lines, index + 1, (text) => text.trim() === '---') + 1;
  for (; index < lines.length; index += 1) {
    const text = lines[index]?.text.trim() ?? '';
    if (text.startsWith('%%{')) index = indexFrom(lines, index, (later) => later.includes('}%%'));
    else if (text !== '' && !text.startsWith('%%'))
      return { index, type: TYPES.find(([word]) => word.test(text))?.[1] };
  }
  return { index: 0, type: undefined };
}
