/** Files of other tools that the lab does not read. */

export const spans = (tool: string) => `a file of ${tool} spans`;
export const states = (tool: string) => `a ${tool} trace without vector clocks`;
export const notRead = (name: string, format: string) => `${name} is ${format}, which Lightcone does not read.`;
export const otherDiagram = (name: string, type: string) =>
  `${name} has a ${type}. Lightcone reads only sequence diagrams.`;
