/** What the session says about an edit or a file. */
export const recomputed = (edit: string, time: string) => `${edit}. Run recomputed from ${time}`;
export const undone = (edit: string) => `Undone: ${edit}`;
export const redone = (edit: string) => `Done again: ${edit}`;
export const backToOld = 'Back to the old run';
export const rename = 'rename';
export const cannotBeRead = (name: string, reason: string) => `${name} cannot be read: ${reason}`;
export const longestRun = (length: string) => `The run stops here: ${length} is the limit for one run.`;
export const copyOf = (title: string) => `Copy of “${title}”`;
export const preparedRunStays = 'That would change the run that you prepared. End the presentation first.';
export const noMoreMessages = 'No more messages arrive, apart from routine ones such as heartbeats.';
export const nothingAfterLimit = (time: string) =>
  `This run cannot go past ${time}, so nothing more can happen here. Go back to an earlier time, or start again.`;
